using Paxos.Primitives;

namespace Paxos.Simulator.Lifecycle.Owning;

/// <summary>
/// The checker <c>recovery</c>: while an archive is healthy, a restore with its cluster's settings gives a true state of the stated time.
/// </summary>
internal sealed class RecoveryChecker(IDeployment deployment, WriteChecker writes, Prng random)
{
    private const string Name = "recovery";

    // A standby that keeps up is behind by its probe's interval and its heartbeat's.
    private static readonly TimeSpan Precision = TimeSpan.FromSeconds(3);

    private readonly Dictionary<string, DateTimeOffset> changedAt = [];
    private readonly Dictionary<string, Write?> promised = [];

    /// <summary>How many restored states were judged.</summary>
    public int Restores { get; private set; }

    /// <summary>The newest write that an archive had when it was last healthy.</summary>
    public Write? FindPromise(string? archive) => archive is null ? null : promised.GetValueOrDefault(archive);

    /// <summary>The owner has put another history in the place of the archive's present one.</summary>
    public void ForgetPromise(string? archive) => promised.Remove(archive ?? "");

    /// <summary>Something has changed that learners notice only at their next audit.</summary>
    public void AllowAudit(string archive) => changedAt[archive] = deployment.Now;

    public void Check(KnownCluster cluster)
    {
        if (cluster is not { Manifest.Archive: { } archive, Status: { } status }
            || deployment.Now - changedAt.GetValueOrDefault(archive) < deployment.Times.Audit)
        {
            return;
        }

        var due = cluster.Sightings.FindLastIndex(it => it.At <= status.At - deployment.Times.RecoveryPoint);
        if (due >= 0 && status.IsArchiveHealthy)
        {
            CheckNewest(cluster, archive, cluster.Sightings[due].Held);
            CheckPointInTime(cluster, archive, cluster.Sightings[(int)random.Next(0, due)], cluster.Sightings[due].At);
        }
        else if (status.IsArchiveHealthy && cluster.Sightings.Exists(it => it.At < status.At - Precision))
        {
            Restore(cluster, archive, "is healthy");
        }
        else if ((status.IsCopying || random.Chance(0.2)) && deployment.Verify(archive, cluster.Manifest.Keys))
        {
            Restore(cluster, archive, "passes its verification");
        }
    }

    /// <summary>A time at which the other cluster of the pair was the primary must be refused, or have that cluster's write.</summary>
    public void CheckTimeOfOther(KnownCluster cluster, Write? written, DateTimeOffset at)
    {
        var source = new RestoreSource(cluster.Manifest.Archive!, At: at, ClusterId: cluster.Id);
        if (deployment.TryRestore(source, cluster.Manifest.Keys).Keys is { } keys
            && !Write.Includes(writes.Identify(keys, Name, $"the archive of {cluster.Site}"), written))
        {
            throw new ViolationException(Name, $"the archive of {cluster} gives a state without {written} for a time after it");
        }
    }

    private Write? Restore(KnownCluster cluster, string archive, string claim)
    {
        var run = deployment.TryRestore(new RestoreSource(archive), cluster.Manifest.Keys);
        Restores++;
        return run.Keys is { } keys
            ? writes.Identify(keys, Name, $"the archive of {cluster.Site}")
            : throw new ViolationException(Name, $"the archive of {cluster} {claim}, but the restore says: {run.Text}");
    }

    private void CheckNewest(KnownCluster cluster, string archive, Write? due)
    {
        var state = Restore(cluster, archive, "is healthy");
        if (!Write.Includes(state, due))
        {
            throw new ViolationException(Name, $"the archive of {cluster} is healthy, but restores {Write.Describe(state)} without {due}");
        }

        promised[archive] = due;
    }

    private void CheckPointInTime(KnownCluster cluster, string archive, Sighting before, DateTimeOffset archivedTo)
    {
        var time = before.At + Precision;
        var source = new RestoreSource(archive, At: time, ClusterId: cluster.Id);
        if (time > archivedTo || deployment.TryRestore(source, cluster.Manifest.Keys) is not { Keys: { } keys, IsBeyondEnd: false })
        {
            return;
        }

        Restores++;
        var state = writes.Identify(keys, Name, $"the archive of {cluster.Site} at {time:HH:mm:ss.f}");
        var around = cluster.Sightings.Where(it => it.At >= before.At && it.At <= time + Precision);
        var isGivenUp = around.Any(it => !Write.Includes(it.Current, before.Current));
        if (state?.SentAt > time + Precision || !(isGivenUp || Write.Includes(state, before.Current)))
        {
            throw new ViolationException(
                Name, $"the archive of {cluster} gives {Write.Describe(state)} for {time:HH:mm:ss.f}, shortly after {before.Current}");
        }
    }
}
