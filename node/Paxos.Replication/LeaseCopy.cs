using Paxos.Primitives;
using Paxos.Store;

namespace Paxos.Replication;

/// <summary>
/// Copies the leases, for one feeder. etcd needs a call for each lease's time to live, so that is read only where it may be new: if the
/// lease is, or if a key was put with it, because its id may have been used again.
/// </summary>
internal sealed class LeaseCopy(FeederContext context)
{
    private const int LeaseBytes = 64;
    private const int UsedMax = 100_000;

    // Every copy lists all leases, so copies between the polls are limited to this rate.
    private const int ListedPerMillisecond = 10;

    // The leases with which keys were put since their times were read, each with the last such revision.
    private Dictionary<long, long> used = [];
    private HashSet<long> timed = [];
    private bool hasUntimed;
    private Instant copiedAt;

    /// <summary>Whether a key has a lease that a failover would give the wrong time, and the source may be asked again.</summary>
    public bool IsDue => hasUntimed && context.Now.Since(copiedAt) >= timed.Count / ListedPerMillisecond;

    /// <summary>Whether all times can be read in one round trip.</summary>
    public bool AreFew => timed.Count <= context.Options.LeasesPerRound;

    /// <summary>Reads the replica's leases with their seconds, which are 0 where they are not known.</summary>
    public static IEnumerable<FeederCall> ReadOwn(SortedDictionary<long, long> leases)
    {
        for (long? from = long.MinValue; from is not null;)
        {
            var page = new StoreCall(new ReadLeaseGrants(from.Value));
            yield return page;
            foreach (var lease in page.Result.Leases)
            {
                leases[lease.Id] = lease.Seconds;
            }

            from = page.Result.Leases.Count == ReadLeaseGrants.CountMax ? page.Result.Leases[^1].Id : null;
        }
    }

    public void Observe(IReadOnlyList<KeyValue> changes)
    {
        foreach (var change in changes.Where(it => it.Lease != 0))
        {
            hasUntimed |= !timed.Contains(change.Lease);
            if (used.Count < UsedMax)
            {
                used[change.Lease] = change.ModRevision;
            }
        }
    }

    public IEnumerable<FeederCall> Run(FeederWorker worker, bool readsAll = false)
    {
        var own = new SortedDictionary<long, long>();
        foreach (var call in ReadOwn(own))
        {
            yield return call;
        }

        var revision = context.Revision;
        readsAll |= used.Count == UsedMax;
        var read = new ReadSourceLeases(own.Keys.Where(id => !readsAll && own[id] > 0 && !used.ContainsKey(id)).ToHashSet());
        yield return read;
        var changes = read.Result
            .Where(it => it.Seconds > 0 && Math.Max(it.Seconds, StoreLimits.LeaseSecondsMin) != own.GetValueOrDefault(it.Id))
            .Concat(own.Keys.Except(read.Result.Select(it => it.Id)).Select(id => new LeaseGrant(id, Seconds: 0)));
        foreach (var part in Entries.Split(changes, _ => LeaseBytes, context.Options.CommandBytes))
        {
            yield return worker.Write(new CopyLeases(part, IsFinal: context.State.Stage == ReplicaStage.Fencing));
        }

        // A list that has filled up meanwhile stays full, so that the next copy reads all.
        used = used.Count == UsedMax && !readsAll ? used : used.Where(it => it.Value > revision).ToDictionary();
        timed = [.. read.Result.Where(it => it.Seconds > 0 || own.GetValueOrDefault(it.Id) > 0).Select(it => it.Id)];
        hasUntimed = timed.Count < read.Result.Count || used.Any(it => !timed.Contains(it.Key));
        copiedAt = context.Now;
    }
}
