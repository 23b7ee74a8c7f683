using Paxos.Primitives.Modes;
using Paxos.Store;
using Paxos.Store.Engine;

namespace Paxos.Replication;

/// <summary>Decides whether a replica that a compaction has stopped is resynchronized (rule Y11 in protocol.md).</summary>
internal static class ResyncRules
{
    private const string Resync = "run 'paxosctl replica resync'";

    // A jump that no history records, as by a restore. Writes would need weeks for it.
    private const long JumpMin = RevisionJump.Fixed / 2;

    /// <summary>Whether the feeder should try, as far as the replicated state tells.</summary>
    public static bool IsWanted(FeederContext context) =>
        context.State is { MayResynchronize: true, Fault.Condition: ReplicaCondition.SourceCompacted }
        && FindDoubt(context, source: null) is null;

    /// <summary>Whether the replica will stream again without an administrator, if its source can be read.</summary>
    public static bool IsRunning(FeederContext context) =>
        IsWanted(context) && context.State.Report.Problem?.Condition != ReplicaCondition.SourceCompacted;

    /// <summary>Why the replica may have the better data, so that an administrator must decide; null if there is no such reason.</summary>
    /// <param name="source">A fresh probe; null to rely on the feeder's report.</param>
    public static string? FindDoubt(FeederContext context, SourceProbe? source)
    {
        var approved = context.State.Fault!.ApprovedRevision;
        var needsProof = approved == 0 && !context.Options.ResyncsWithoutProof;
        if ((source?.Kind ?? context.State.Report.Kind) == SourceKind.Etcd)
        {
            return needsProof ? "A restored etcd can look the same" : null;
        }

        var trusted = Math.Max(context.Revision, approved);
        if ((source?.Revision ?? context.State.Report.SourceRevision) - trusted >= JumpMin
            || source?.Replica.History.Entries.Any(it => it.Jump > 0 && it.FirstRevision - 1 > trusted) == true)
        {
            return "The source's revision has jumped, as after a forced promotion, so it may lack writes that the replica has";
        }

        if (source?.Replica is { IsResynchronized: false } state && state.BaseRevision > trusted)
        {
            return "The source has discarded its data for a new copy, so it may lack writes that the replica has";
        }

        var hasProof = context.State.Report.Witness is { } witness && source?.Learners.Contains(witness) != false;
        return needsProof && !hasProof ? "The source may have been restarted from older disks, which would look the same" : null;
    }

    /// <summary>Whether the source's revision alone shows a restore: it has gone back, or an etcd's was bumped.</summary>
    /// <param name="highestSeen">The source's highest revision before the probe.</param>
    public static bool ShowsRestore(SourceProbe source, long revision, long highestSeen) =>
        source.Revision < Math.Max(revision + 2, highestSeen) || (source.Kind == SourceKind.Etcd && source.Revision - revision >= JumpMin);

    /// <summary>Why a difference cannot be staged beside the store; null if it can.</summary>
    public static string? FindStagingLimit(FeederContext context, SummaryPage own, long stagedBytes) => context.Capacity switch
    {
        { Memory: { } memory } when own.IndexBytes + stagedBytes > memory.Bytes =>
            $"it needs memory for at least {Entries.Mebibytes(own.IndexBytes + stagedBytes)} MiB, and {memory.Describe()}",
        { Disk: { } disk } when own.StoreBytes + stagedBytes > disk.Bytes => disk.Describe(),
        _ => stagedBytes > ReplicaResync.StagedBytesMax ? $"it exceeds the fixed limit of {ReplicaResync.StagedBytesMax >> 20} MiB" : null,
    };

    /// <summary>Plans <c>paxosctl replica resync</c>.</summary>
    /// <param name="probe">A completed probe of the source.</param>
    public static ReplicaPlan Plan(FeederContext context, ProbeSource probe) => context.State switch
    {
        { IsReplica: false } => new(null, "this cluster is not a replica: run the command at the replica"),
        { Mode: ClusterMode.Standby, Fault: null } => new(Command: null),
        { MayResynchronize: false } =>
            new(null, "only a replica in the state SourceCompacted with a complete copy is resynchronized: see 'paxosctl replica status'"),
        _ when probe.Failure is { } failure => new(null, $"the source cannot be read ({failure.Detail}): make it available first"),
        _ when IsRunning(context) && FindDoubt(context, probe.Result) is null => new(Command: null),
        _ => new(new RequestResync(context.Revision, probe.Result.Revision)),
    };

    /// <summary>The status of a replica that <see cref="ReplicaState.MayResynchronize"/>.</summary>
    public static string Describe(FeederContext context)
    {
        var problem = context.State.Report.Problem;
        var finding = "the source has compacted changes that the replica lacks";
        var kept = $"The replica keeps its data at revision {context.Revision}, and its users are frozen";
        if (IsRunning(context))
        {
            var failure = problem is null ? "" : $" (last problem: {problem.Detail})";
            return $"{finding}, so the keys that differ are copied: {context.State.Report.ComparingKeys} of {context.Known!.Keys} are "
                + $"compared{failure}. {kept} until then; if the source is lost, run {ReplicaHealth.Failover}";
        }

        var detail = problem?.Condition == context.State.Fault!.Condition ? problem.Detail : null;
        var (reason, step) = context switch
        {
            { State.Fault.Condition: ReplicaCondition.NoSpace } => (
                $"The difference does not fit: {detail ?? "it exceeds the replica's quota, memory or disk"}", $"make room and {Resync}"),
            _ => (FindDoubt(context, source: null) ?? detail, $"{Resync} to copy the keys that differ"),
        };
        return $"{finding}. {reason}. {kept}: {step}, or 'paxosctl replica reinit' to copy the source again, "
            + $"or {ReplicaHealth.Failover} if the replica's data is the better";
    }
}
