using Paxos.Backup.Format;
using Paxos.Backup.Reading;
using Paxos.Backup.Storage;
using Paxos.Protocol.Lifecycle;
using Paxos.Protocol.Log;
using Paxos.Protocol.Messages;
using Paxos.Protocol.Store.Engine;

namespace Paxos.Backup.Origins;

/// <summary>Reads from open archives what <see cref="StartRule"/> needs to know, and loads the state that it allows.</summary>
internal static class ArchiveStart
{
    private const int HistoriesNamedMax = 3;

    /// <summary>For a cluster whose restore source is empty.</summary>
    /// <param name="own">The archive to which the cluster will write.</param>
    /// <exception cref="BackupException">The cluster must not start blank, or its archive cannot be listed.</exception>
    public static void CheckBlank(string restoreUrl, Archive own, ulong clusterId)
    {
        var others = new HistoryCatalog(own).All
            .Where(history => history.Id.ClusterId != clusterId && history is { Bases.Count: > 0, IsAbandoned: false }).ToList();
        var facts = new StartFacts(RestoreSetting.OrBlank, Archive: ArchiveFinding.Empty, HasOtherBackups: others.Count > 0);
        if (StartRule.Decide(facts) is not StartDecision.Blank and var decision)
        {
            var newest = others.OrderByDescending(history => history.LastWrite).Take(HistoriesNamedMax);
            throw new StartWaitException(
                decision,
                $"The restore source {restoreUrl} is empty, but this cluster's archive {own.Url} has backups of "
                + $"{string.Join(", and ", newest.Select(history => history.Describe()))}. To restore them, make that archive the restore "
                + "source. To start with an empty store, give the cluster an archive of its own.");
        }
    }

    /// <exception cref="BackupException">The archive has no such state, or the cluster must not start from it.</exception>
    public static (KeyValueStore Store, Origin Origin) Load(
        Archive archive, OriginSource source, LoadOrigin request, DateTimeOffset now, WorkProgress progress, Action<string> warn)
    {
        var plan = RestorePlan.Make(archive, request.Decided is { } agreed ? RestorePoint.Of(agreed) : source.Point, now);
        var state = Replay.Run(plan, progress, warn, request.Spill).State;
        var store = state.Store;
        var finding = store.Replica.IsReplica ? ArchiveFinding.Standby : ArchiveFinding.Primary;
        var decision = StartRule.Decide(new StartFacts(source.Setting, Archive: finding));
        if (request.Decided is null && decision != StartDecision.Restore)
        {
            throw new StartWaitException(
                decision,
                $"The cluster in {archive.Url} was last a standby of {store.Replica.Source}, so restoring it could make a second primary. "
                + "To be a standby again, set replica-of on all nodes (replicaOf in a PaxosCluster). If that primary is lost, remove "
                + "begin-allow-empty (allowEmpty) to restore.");
        }

        if (store.Access.LacksRoot || (!store.Access.State.IsEnabled && state.AppliedTo < plan.History.End))
        {
            warn($"Authentication was disabled at revision {store.Revision}, so the restored store is open to every client. "
                + "If it was enabled later, add the users again, and run 'paxosctl auth enable'.");
        }

        var nextRevision = source.Bump == 0 ? store.Revision : source.JumpFrom(Math.Max(store.Revision, plan.HighestRevision), now);
        return (store, new Origin(plan.History.Id.ClusterId, state.AppliedTo, store.Revision, state.Hash.Value, nextRevision));
    }
}

/// <summary>The settings and the archives contradict each other, so the cluster waits for its owner.</summary>
internal sealed class StartWaitException(StartDecision decision, string message) : BackupException(message)
{
    public StartDecision Decision => decision;
}
