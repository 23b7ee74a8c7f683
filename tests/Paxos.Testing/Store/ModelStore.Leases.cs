using System.Diagnostics;
using Paxos.Store;

namespace Paxos.Testing.Store;

// Leases, which end by cluster time, and what happened to a range, for watches.
public sealed partial class ModelStore
{
    // Those that end in one batch at most; the rest ends with the next one.
    private const int EndsMax = 1_000;

    private readonly SortedDictionary<long, (long Seconds, long EndsAt)> leases = [];
    private long time;

    /// <summary>The ids of the leases, in order.</summary>
    public IEnumerable<long> Leases => leases.Keys;

    private IEnumerable<long> LeasesByEnd => leases.OrderBy(lease => (lease.Value.EndsAt, lease.Key)).Select(lease => lease.Key);

    /// <summary>Cluster time moves on, in milliseconds.</summary>
    /// <returns>How many leases have ended.</returns>
    public int PassTime(long to) => Pass(to).Count();

    /// <summary>Cluster time moves on, in milliseconds.</summary>
    /// <returns>After each lease that ends by it: its keys are gone, at one revision.</returns>
    public IEnumerable<long> Pass(long to)
    {
        time = Math.Max(time, to);
        foreach (var name in LeasesByEnd.Where(name => leases[name].EndsAt <= time).Take(EndsMax).ToArray())
        {
            End(name);
            EndRevision();
            yield return name;
        }
    }

    /// <summary>
    /// What is wrong with an answer to a watch, given while the store stood at its revision: it must have everything that happened in the
    /// range from the revision asked for up to the one it names as next, in that order, and nothing else.
    /// </summary>
    /// <param name="asked">The watch's question.</param>
    /// <param name="reported">The answer.</param>
    /// <param name="compactions">The revisions that are known to be compacted to, at some time.</param>
    /// <returns>Null when nothing is.</returns>
    public string? Complaint(ChangesOperation asked, ChangesResult reported, IReadOnlySet<long> compactions)
    {
        if (reported.Next < asked.From || reported.Next > Math.Max(asked.From, reported.Revision + 1) || reported.NextOrder != 0)
        {
            return $"it goes on at revision {reported.Next}";
        }

        var expected = Happened(asked, reported.Next).ToArray();

        // While an answer waits for values from the disk, the store may be compacted up to its first change.
        asked = expected is [{ Current.ModRevision: var first }, ..] && compactions.Contains(first) ? asked with { From = first } : asked;
        for (var index = 0; index < Math.Max(expected.Length, reported.Changes.Count); index++)
        {
            if (index == expected.Length || index == reported.Changes.Count || !Matches(expected[index], reported.Changes[index], asked))
            {
                return index == expected.Length
                    ? $"there should be no change {index + 1}"
                    : $"change {index + 1} should be {Text(expected[index].Current.Key)}@{expected[index].Current.ModRevision}";
            }
        }

        return null;
    }

    /// <summary>The keys of a lease.</summary>
    public IEnumerable<string> NamesOf(long lease) => KeysOf(lease).Select(key => key.Name);

    /// <summary>What a revision has changed, in its order.</summary>
    public IEnumerable<Change> ChangesAt(long revision) => KeysChangedAt(revision).Select(key => ChangeOf(key, revision));

    /// <summary>Whether two versions of a key are equal, or both missing.</summary>
    public static bool AreSame(KeyValue? one, KeyValue? other) => one is null || other is null
        ? one is null && other is null
        : (Text(one.Key), Text(one.Value), one.CreateRevision, one.ModRevision, one.Version, one.Lease)
            == (Text(other.Key), Text(other.Value), other.CreateRevision, other.ModRevision, other.Version, other.Lease);

    private static Change ChangeOf(ModelKey key, long revision) =>
        new(key.At(revision)!, key.At(revision - 1) is { IsTombstone: false } before ? before : null);

    private static bool Matches(Change expected, Change reported, ChangesOperation asked) =>
        AreSame(expected.Current, reported.Current)
        && (asked.ReturnsPrevious ? AreSame(expected.Previous, reported.Previous) || MayLack(reported, asked) : reported.Previous is null);

    // What was before the compacted revision is given up, and that is never above the revision asked for.
    private static bool MayLack(Change reported, ChangesOperation asked) =>
        reported.Previous is null && reported.Current.ModRevision == asked.From;

    private ChangesResult TellChanges(ChangesOperation asked) => new(
        Revision,
        Math.Max(asked.From, Revision + 1),
        [
            .. Happened(asked, Revision + 1).Select(change =>
                asked.ReturnsPrevious && change.Current.ModRevision > CompactRevision ? change : change with { Previous = null }),
        ]);

    private IEnumerable<Change> Happened(ChangesOperation asked, long next)
    {
        var range = keys.Between(asked.Key, asked.RangeEnd).ToHashSet();
        for (var revision = Math.Max(asked.From, FirstRevision + 1); revision < Math.Min(next, Revision + 1); revision++)
        {
            foreach (var key in KeysChangedAt(revision).Where(range.Contains))
            {
                var change = ChangeOf(key, revision);
                if (!(change.Current.IsTombstone ? asked.SkipsDeletions : asked.SkipsPuts))
                {
                    yield return change;
                }
            }
        }
    }

    private OperationResult RunLeaseOperation(Operation operation)
    {
        switch (operation)
        {
            case GrantLeaseOperation grant:
                return leases.ContainsKey(grant.Lease)
                    ? Failed(StoreError.LeaseExists)
                    : Renew(grant.Lease, Math.Max(grant.TimeToLiveSeconds, StoreLimits.LeaseSecondsMin));
            case RenewLeaseOperation renew:
                return leases.TryGetValue(renew.Lease, out var lease) && lease.EndsAt > time
                    ? Renew(renew.Lease, lease.Seconds)
                    : new LeaseResult(Revision, renew.Lease, 0);
            case RevokeLeaseOperation revoke when !leases.ContainsKey(revoke.Lease):
                return Failed(StoreError.LeaseNotFound);
            case RevokeLeaseOperation revoke:
                End(revoke.Lease);
                return new RevokedResult(Revision);
            case TimeToLiveOperation asked:
                return leases.TryGetValue(asked.Lease, out var found)
                    ? new TimeToLiveResult(
                        Revision,
                        asked.Lease,
                        Math.Max(found.EndsAt - time, 0) / 1_000,
                        found.Seconds,
                        asked.HasKeys ? [.. KeysOf(asked.Lease).Select(key => (ReadOnlyMemory<byte>)key.Bytes)] : [])
                    : new TimeToLiveResult(Revision, asked.Lease, -1, 0, []);
            case LeasesOperation:
                return new LeasesResult(Revision, [.. LeasesByEnd]);
            default:
                throw new UnreachableException($"An operation of an unknown type: {operation.GetType().Name}.");
        }
    }

    private LeaseResult Renew(long name, long seconds)
    {
        leases[name] = (seconds, time + (seconds * 1_000));
        return new LeaseResult(Revision, name, seconds);
    }

    private void End(long name)
    {
        Delete(KeysOf(name).ToArray());
        leases.Remove(name);
    }

    private IEnumerable<ModelKey> KeysOf(long lease) => keys.All.Where(key => key.Living?.Lease == lease);
}
