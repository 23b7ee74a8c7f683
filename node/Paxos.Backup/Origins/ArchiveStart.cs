using Paxos.Backup.Format;
using Paxos.Backup.Reading;
using Paxos.Backup.Storage;
using Paxos.Consensus.Log;
using Paxos.Consensus.Starting;
using Paxos.Serving.Messages;
using Paxos.Store;
using Paxos.Store.Engine;

namespace Paxos.Backup.Origins;

/// <summary>Reads from open archives what <see cref="StartRule"/> needs to know, and loads the state that it allows.</summary>
internal static class ArchiveStart
{
    /// <summary>Whether the settings for automatic recovery find nothing to restore: no history, or only abandoned ones.</summary>
    /// <inheritdoc cref="EmptyArchive.IsEmpty" path="/exception"/>
    public static bool HasNothing(Archive archive, ArchiveLocation location, ulong clusterId) =>
        EmptyArchive.IsEmpty(archive, location, clusterId)
        || (new HistoryCatalog(archive).All.Where(it => it.Id.ClusterId != clusterId).ToList() is var others
            && HistoryCatalog.FindCurrent(others) is [{ IsAbandoned: true, Bases.Count: > 0 }, ..]);

    /// <exception cref="BackupException">The archive has no such state, or the cluster must not start from it.</exception>
    public static (KeyValueStore Store, Origin Origin) Load(
        Archive archive, OriginSource source, LoadOrigin request, DateTimeOffset now, WorkProgress progress, Action<string> warn)
    {
        var plan = RestorePlan.Make(archive, request.Decided is { } agreed ? RestorePoint.Of(agreed) : source.Point, now);
        var state = Replay.Run(plan, progress, warn, request.Spill).State;
        var store = state.Store;
        var finding = store.Replica.IsReplica || store.Replica.IsRetired ? ArchiveFinding.Standby : ArchiveFinding.Primary;
        var decision = StartRule.Decide(new StartFacts(source.Setting, Archive: finding));
        if (request.Decided is null && decision != StartDecision.Restore)
        {
            throw new StartWaitException(decision, DescribeWait(archive, store.Replica));
        }

        if (store.Access.LacksRoot || (!store.Access.State.IsEnabled && state.AppliedTo < plan.History.End))
        {
            warn($"Authentication was disabled at revision {store.Revision}, so the restored store is open to every client. "
                + "If it was enabled later, add the users again, and run 'paxosctl auth enable'.");
        }

        var nextRevision = source.Bump == 0 ? store.Revision : source.JumpFrom(Math.Max(store.Revision, plan.HighestRevision), now);
        return (store, new Origin(plan.History.Id.ClusterId, state.AppliedTo, store.Revision, state.Hash.Value, nextRevision));
    }

    private static string DescribeWait(Archive archive, ReplicaState last) => last.IsRetired
        ? $"The cluster in {archive.Url} was retired for etcd, so restoring it could make a second primary. Remove this cluster. If that "
            + "etcd is lost, remove begin-allow-empty (allowEmpty) to restore."
        : $"The cluster in {archive.Url} was last a standby of {last.Source}, so restoring it could make a second primary. "
            + "To be a standby again, set replica-of on all nodes (replicaOf in a PaxosCluster). If that primary is lost, remove "
            + "begin-allow-empty (allowEmpty) to restore.";
}

/// <summary>The settings and the archives contradict each other, so the cluster waits for its owner.</summary>
public sealed class StartWaitException(StartDecision decision, string message) : BackupException(message)
{
    public StartDecision Decision => decision;

    /// <summary>The state that was loaded and refused; null if there is none.</summary>
    public Origin? Refused { get; init; }
}
