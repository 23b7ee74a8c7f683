using Paxos.Primitives.Encoding;

namespace Paxos.Store.Engine;

/// <summary>
/// Turns a store that was loaded from a restore source (the origin, such as a backup) into the initial state of a new cluster, identically
/// on every learner (a node that holds a replica of the store).
/// </summary>
/// <remarks>
/// Leases expire by cluster time, a replicated clock, and the new cluster's clock is unrelated to the old one's. So there are two steps.
/// <c>Prepare</c> runs after loading, and replaces each lease's expiry time (<c>EndsAt</c>) by its remaining milliseconds. <c>Begin</c>
/// runs when the restore command is applied from the log, and turns those into expiry times on the new clock.
/// </remarks>
public static class OriginStep
{
    // Leases cannot be renewed until a learner's first snapshot is durable, so they are extended by one second per 10 MB.
    private const long BytesPerMillisecond = 10_000;

    /// <summary>
    /// The slow part of a restore, which may run on any thread. It clears the alarms, because they name the old cluster's members, and
    /// resets cluster time to 0. The backup of a replica becomes a cluster that accepts writes.
    /// </summary>
    /// <param name="nextRevision">If above the store's revision, the store is bumped to this revision and compacted.</param>
    /// <param name="keepsTimeLeft">Whether leases keep their remaining time; otherwise each restarts with its full time to live.</param>
    public static void Prepare(KeyValueStore store, long nextRevision, bool keepsTimeLeft)
    {
        var loaded = store.Current();
        store.Restore(loaded.Metadata with { ClusterTime = 0, Alarms = [], Replica = ReplicaState.Initial, StagedChanges = [] });

        // Nobody could use such a store, and its keys are from the time when its source was open.
        if (loaded.Metadata.Replica.IsReplica && store.Access.LacksRoot)
        {
            store.Restore(store.Access with { State = AccessState.Initial with { Revision = store.Access.State.Revision + 1 } });
        }

        foreach (var lease in loaded.Leases)
        {
            var millisecondsLeft = keepsTimeLeft ? lease.EndsAt - loaded.Metadata.ClusterTime : lease.TimeToLiveSeconds * 1_000;
            store.Restore(lease with { EndsAt = millisecondsLeft });
        }

        // A restore command applies only to a blank (never written) store. So even an empty store is compacted, which makes it non-blank;
        // otherwise a duplicate command would restore it again.
        if (nextRevision > store.Revision || store.IsBlank)
        {
            store.KeySpace.Advance(Math.Max(nextRevision, store.Revision));
        }

        // Free all compacted versions now instead of incrementally.
        while (store.IsSweeping)
        {
            store.Sweep();
        }

        // Whether large values go to value files is decided from the content alone, because learners may have reached this state from
        // different backups.
        store.SeparatesValues = store.Values.Bytes > ValueLimits.SeparationThresholdBytesDefault;
    }

    /// <summary>Replaces the revision to which a store was bumped. It has no history, so nothing else depends on that.</summary>
    public static void MoveTo(KeyValueStore store, long nextRevision)
    {
        if (nextRevision > KeyValueStore.FirstRevision && nextRevision != store.Revision && store.CompactRevision == store.Revision)
        {
            store.Restore(store.Current().Metadata with { Revision = nextRevision, CompactRevision = nextRevision });
        }
    }

    /// <summary>Completes the restore with the cluster time, token signing key and cluster version of the restore command's slot.</summary>
    public static void Begin(KeyValueStore store, long clusterTime, ReadOnlyMemory<byte> tokenKey, ClusterVersion version)
    {
        var prepared = store.Current();
        var authState = store.Access.State;
        var access = store.Access with { State = authState.IsEnabled ? authState with { TokenKey = tokenKey } : authState };
        store.Restore(prepared.Metadata with { ClusterTime = clusterTime, Access = access, Version = version });
        var leaseStart = clusterTime + (store.Bytes / BytesPerMillisecond);
        foreach (var lease in prepared.Leases)
        {
            store.Restore(lease with { EndsAt = leaseStart + lease.EndsAt });
        }
    }
}
