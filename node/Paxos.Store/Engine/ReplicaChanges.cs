using Paxos.Primitives.Encoding;
using Paxos.Primitives.Modes;
using Paxos.Store.Work;

namespace Paxos.Store.Engine;

/// <summary>
/// Applies the source's changes to a replica: each revision as a whole, only on the one before it, and only if every change fits the key
/// that it changes (rule Y3 in protocol.md).
/// </summary>
public sealed class ReplicaChanges(KeySpace keys, ReplicaLeases leases)
{
    /// <summary>The cost of decoding a staged change.</summary>
    public const int VisitsPerChange = 2;

    // A revision deletes at most all keys, and writes at most one request. No source accepts a request of this size.
    private const long WrittenBytesMax = 64 << 20;

    /// <summary>The parts of an incomplete revision or difference. They stay encoded, because they may have millions of keys.</summary>
    public IReadOnlyList<ReadOnlyMemory<byte>> Staged { get; set; } = [];

    /// <exception cref="EncodingException">The bytes are not a staged part.</exception>
    public static IReadOnlyList<KeyValue> Decode(ReadOnlyMemory<byte> part) => new ByteReader(part).List(static (ref reader) =>
        new KeyValue(reader.Bytes(), reader.Bytes(), reader.SignedVarint(), reader.SignedVarint(), reader.SignedVarint())
        {
            Lease = reader.SignedVarint(),
        });

    /// <param name="untilRevision">For a restore: later revisions are left out.</param>
    /// <returns>The first difference; the revisions before it are applied.</returns>
    public async Resumable<ReplicaFault?> Apply(ApplyChanges command, long untilRevision)
    {
        Staged = command.Continues ? Staged : [];
        keys.BeginOperation(Staged.Count > 0 ? int.MaxValue : command.Changes.Count);
        var group = new List<KeyValue>();
        foreach (var (index, change) in command.Changes.Index().TakeWhile(it => it.Item.ModRevision <= untilRevision))
        {
            group.Add(change);
            var isLast = index == command.Changes.Count - 1;
            if (isLast || command.Changes[index + 1].ModRevision != change.ModRevision)
            {
                if (await ApplyRevision(change.ModRevision, group, !isLast || command.IsComplete) is { } fault)
                {
                    return fault;
                }

                group.Clear();
            }
        }

        return null;
    }

    public static byte[] Encode(IReadOnlyList<KeyValue> part) => new ByteWriter()
        .List(part, static (writer, it) => writer.Bytes(it.Key.Span).Bytes(it.Value.Span)
            .SignedVarint(it.CreateRevision).SignedVarint(it.ModRevision).SignedVarint(it.Version).SignedVarint(it.Lease))
        .Finish();

    // etcd lets a transaction put and delete the same key. This store keeps one change per key and revision (rule M1): the last.
    private static IEnumerable<KeyValue> KeepLast(IEnumerable<KeyValue> changes, SortedDictionary<ReadOnlyMemory<byte>, int> lastIndexes) =>
        changes.Where((change, index) => lastIndexes.GetValueOrDefault(change.Key, index) == index);

    private static bool Follows(KeyValue change, long version, long createRevision) => change.IsTombstone
        ? version > 0
        : change.Version == version + 1 && (version == 0 || change.CreateRevision == createRevision);

    // Only a key that is put can change twice, so a huge deletion needs no index.
    private async Resumable<SortedDictionary<ReadOnlyMemory<byte>, int>> IndexLastChanges(IEnumerable<KeyValue> changes)
    {
        var lastIndexes = new SortedDictionary<ReadOnlyMemory<byte>, int>(KeyComparer.Instance);
        foreach (var (index, change) in changes.Index())
        {
            await keys.Budget.PauseIfSpent(VisitsPerChange);
            if (!change.IsTombstone || lastIndexes.ContainsKey(change.Key))
            {
                lastIndexes[change.Key] = index;
            }
        }

        return lastIndexes;
    }

    private async Resumable<ReplicaFault?> ApplyRevision(long revision, List<KeyValue> group, bool isComplete)
    {
        if (revision <= keys.Revision)
        {
            // Only the last part of a revision is certain to have each key's last change.
            var isEqual = !isComplete || revision < keys.CompactRevision || KeepLast(group, await IndexLastChanges(group)).All(IsInHistory);
            return isEqual ? null : new(ReplicaCondition.SourceRestored, revision);
        }

        if (revision > keys.Revision + 1 || Staged.Sum(part => (long)part.Length) > keys.LiveBytes + WrittenBytesMax)
        {
            return new(ReplicaCondition.Diverged, keys.Revision + 1);
        }

        if (!isComplete)
        {
            Staged = [.. Staged, Encode(group)];
            return null;
        }

        var isSingle = Staged.Count == 0 && group.Count == 1;
        var changes = isSingle ? group : Staged.SelectMany(Decode).Concat(group);
        Staged = [];
        var lastIndexes = isSingle ? null : await IndexLastChanges(changes);
        if (!(isSingle ? FollowsStore(group[0]) : await AllFollow(changes, revision, lastIndexes!)))
        {
            return new(ReplicaCondition.Diverged, revision);
        }

        foreach (var change in isSingle ? changes : KeepLast(changes, lastIndexes!).Where(change => !IsChangedAt(change.Key, revision)))
        {
            await keys.Budget.PauseIfSpent(VisitsPerChange);
            leases.Ensure(change.Lease);
            keys.Repeat(change);
        }

        keys.EndRevision();
        return null;
    }

    private async Resumable<bool> AllFollow(IEnumerable<KeyValue> changes, long revision, SortedDictionary<ReadOnlyMemory<byte>, int> puts)
    {
        var earlier = new SortedDictionary<ReadOnlyMemory<byte>, KeyValue>(KeyComparer.Instance);
        foreach (var change in changes)
        {
            await keys.Budget.PauseIfSpent(VisitsPerChange);
            var before = earlier.GetValueOrDefault(change.Key);
            var follows = before is null ? FollowsStore(change) : Follows(change, before.Version, before.CreateRevision);
            if (!follows || change.ModRevision != revision)
            {
                return false;
            }

            if (puts.ContainsKey(change.Key))
            {
                earlier[change.Key] = change;
            }
        }

        return true;
    }

    private bool FollowsStore(KeyValue change)
    {
        var current = keys.Keys.Find(change.Key.Span)?.Newest ?? default;
        return Follows(change, current.Version, current.CreateRevision);
    }

    // A source that deletes a key twice in one revision must not break rule M1.
    private bool IsChangedAt(ReadOnlyMemory<byte> key, long revision) => keys.Keys.Find(key.Span)?.Newest.ModRevision == revision;

    private bool IsInHistory(KeyValue change)
    {
        if (keys.Keys.Find(change.Key.Span) is not { } history || history.IndexAt(change.ModRevision) is not (>= 0 and var index))
        {
            // The initial copy lacks the deletions of its own revision.
            return change.IsTombstone && change.ModRevision == keys.CompactRevision;
        }

        var own = default(StoreHash);
        own.Add(change.Key.Span, history[index]);
        return own.Value == KeyDigests.HashOf([change]);
    }
}
