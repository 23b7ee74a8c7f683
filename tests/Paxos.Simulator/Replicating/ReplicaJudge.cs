using Paxos.Protocol.Store;

namespace Paxos.Simulator.Replicating;

/// <summary>Follows the right to write from cluster to cluster, and holds every store against the one history of its owners.</summary>
internal sealed class ReplicaJudge(ReplicaWorld world)
{
    private readonly Dictionary<long, (string Keys, string Changes)> history = [];
    private readonly Dictionary<StoreCluster, long> checkedTo = [];

    // Until when the holder of each lease may rely on it.
    private readonly SortedDictionary<long, long> promises = [];

    /// <summary>The cluster that accepts writes, or did so last.</summary>
    public StoreCluster Owner { get => field ?? world.Clusters[0]; private set; }

    /// <summary>Whether a bad day has made the history ambiguous, and judges its outcome itself.</summary>
    public bool IsSuspended { get; set; }

    public void OnCommand(StoreCluster cluster, Operation operation, ReplicaState before, OperationResult result)
    {
        if (operation is ReplicaOperation)
        {
            CheckTransition(cluster, operation, before);
        }
        else if (result is not FailedResult && operation is not (CompactOperation or AlarmOperation))
        {
            Expect(cluster == Owner && !before.IsReplica, "replica-writers", () => $"Y1: {cluster.Name} accepts {operation}.");
        }

        if (result is LeaseResult { TimeToLiveSeconds: > 0 } lease)
        {
            promises[lease.Lease] = world.Agenda.Now + (1_000 * lease.TimeToLiveSeconds);
        }
        else if (operation is RevokeLeaseOperation revoke && result is RevokedResult)
        {
            promises.Remove(revoke.Lease);
        }

        Check(cluster);
    }

    public void Check(StoreCluster cluster)
    {
        Expect(!cluster.AcceptsWrites || cluster == Owner, "replica-writers", () => $"Y5: {cluster.Name} and {Owner.Name} accept writes.");
        var store = cluster.Store;
        if (cluster.State.IsCopying)
        {
            Expect(cluster.Run(StoreContent.AllKeys(0)) is FailedResult, "replica-history", () => "Y1: an incomplete copy is served.");
            return;
        }

        var first = Math.Max(checkedTo.GetValueOrDefault(cluster, 1) + 1, store.CompactRevision);
        for (var revision = first; revision <= store.Revision && !IsSuspended; revision++)
        {
            CheckRevision(cluster, revision);
        }

        checkedTo[cluster] = store.Revision;
        foreach (var (id, until) in promises.Where(promise => cluster == Owner && promise.Value > world.Agenda.Now))
        {
            Expect(store.Current().Leases.Any(lease => lease.Id == id), "replica-lease", () => $"Y6: lease {id} ends before {until}.");
        }
    }

    private void CheckRevision(StoreCluster cluster, long revision)
    {
        var found = (Keys: StoreContent.Keys(cluster.Store, revision), Changes: StoreContent.Changes(cluster.Store, revision));
        if (cluster.AcceptsWrites)
        {
            history.TryAdd(revision, found);
        }

        // A copy of a source that is compacted at its newest revision cannot have the events of that revision.
        var expected = history.GetValueOrDefault(revision);
        var hasEvents = revision != cluster.State.BaseRevision || revision < cluster.Store.Revision;
        world.Counters.ReplicatedRevisions += cluster.State.IsReplica ? 1 : 0;
        Expect(
            found.Keys == expected.Keys && (found.Changes == expected.Changes || !hasEvents),
            "replica-history",
            () => $"Y3: revision {revision} of {cluster.Name} is {found}, and should be {expected}.");
    }

    private void CheckTransition(StoreCluster cluster, Operation operation, ReplicaState before)
    {
        if (before.Fault is null && cluster.State.Fault is { } fault)
        {
            var source = world.At(before.Source);
            var isTrue = fault == ReplicaFault.UsersChangedUnderFence
                ? source.IsEtcd && before.Stage == ReplicaStage.Unfencing
                    && StoreContent.Users(source.Store, withPasswords: true) != StoreContent.Users(cluster.Store, withPasswords: true)
                : fault.Condition == ReplicaCondition.SourceCompacted && source.Store.CompactRevision > cluster.Store.Revision + 1;
            Expect(isTrue, "replica-alarm", () => $"false alarm: {fault}.");
        }

        if (operation is PromoteReplica && before.IsReplica && !cluster.State.IsReplica)
        {
            var own = StoreContent.All(cluster.Store, isExact: true);
            var wanted = StoreContent.All(Owner.Store, isExact: true);
            ReplicaWorld.Expect(!Owner.AcceptsWrites, "replica-writers", () => $"Y5: {cluster.Name} is promoted beside {Owner}.");
            ReplicaWorld.Expect(own == wanted, "replica-promotion", () => $"Y6: {cluster.Name} has {own}, but its source {wanted}.");
            Owner.IsStopped = Owner.IsEtcd;
            Owner = cluster;
            world.Counters.Switchovers++;
        }
    }

    private void Expect(bool holds, string checker, Func<string> otherwise) =>
        ReplicaWorld.Expect(holds || IsSuspended, checker, otherwise);
}
