using Paxos.Protocol.Encoding;

namespace Paxos.Protocol.Store.Engine;

/// <summary>
/// Applies the source's changes to a replica: each revision as a whole, only on the one before it, and only if every change fits the key
/// that it changes (rule Y3 in protocol.md).
/// </summary>
internal sealed class ReplicaChanges(KeySpace keys, ReplicaLeases leases)
{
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
    public ReplicaFault? Apply(ApplyChanges command, long untilRevision)
    {
        Staged = command.Continues ? Staged : [];
        var group = new List<KeyValue>();
        foreach (var (index, change) in command.Changes.Index().TakeWhile(it => it.Item.ModRevision <= untilRevision))
        {
            group.Add(change);
            var isLast = index == command.Changes.Count - 1;
            if (isLast || command.Changes[index + 1].ModRevision != change.ModRevision)
            {
                if (ApplyRevision(change.ModRevision, group, !isLast || command.IsComplete) is { } fault)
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
    private static IEnumerable<KeyValue> KeepLast(IEnumerable<KeyValue> changes)
    {
        var lastIndexes = IndexPuts(changes, 0);
        foreach (var (index, change) in changes.Index().Where(it => lastIndexes.ContainsKey(it.Item.Key)))
        {
            lastIndexes[change.Key] = index;
        }

        return changes.Where((change, index) => lastIndexes.GetValueOrDefault(change.Key, index) == index);
    }

    // Only a key that is put can change twice, so a huge deletion needs no index.
    private static SortedDictionary<ReadOnlyMemory<byte>, T> IndexPuts<T>(IEnumerable<KeyValue> changes, T initial)
    {
        var index = new SortedDictionary<ReadOnlyMemory<byte>, T>(KeyComparer.Instance);
        foreach (var put in changes.Where(change => !change.IsTombstone))
        {
            index[put.Key] = initial;
        }

        return index;
    }

    private static bool Follows(KeyValue change, long version, long createRevision) => change.IsTombstone
        ? version > 0
        : change.Version == version + 1 && (version == 0 || change.CreateRevision == createRevision);

    private ReplicaFault? ApplyRevision(long revision, List<KeyValue> group, bool isComplete)
    {
        if (revision <= keys.Revision)
        {
            // Only the last part of a revision is certain to have each key's last change.
            var isEqual = !isComplete || revision < keys.CompactRevision || KeepLast(group).All(IsInHistory);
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
        if (!(isSingle ? FollowsStore(group[0]) : AllFollow(changes, revision)))
        {
            return new(ReplicaCondition.Diverged, revision);
        }

        foreach (var change in isSingle ? changes : KeepLast(changes).Where(change => !IsChangedAt(change.Key, revision)))
        {
            leases.Ensure(change.Lease);
            keys.Repeat(change);
        }

        keys.EndRevision();
        return null;
    }

    private bool AllFollow(IEnumerable<KeyValue> changes, long revision)
    {
        var earlier = IndexPuts<KeyValue?>(changes, null);
        foreach (var change in changes)
        {
            var isPut = earlier.TryGetValue(change.Key, out var before);
            var follows = before is null ? FollowsStore(change) : Follows(change, before.Version, before.CreateRevision);
            if (!follows || change.ModRevision != revision)
            {
                return false;
            }

            if (isPut)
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
