using System.Diagnostics;
using Paxos.Protocol.Store.Work;

namespace Paxos.Protocol.Store.Engine;

/// <summary>
/// Executes a <see cref="ReplicaOperation"/>, and owns the <see cref="ReplicaState"/>. A command that does not fit the state is ignored, so
/// every one may be late or repeated. Each method returns the next state, or null to ignore its command.
/// </summary>
internal sealed class ReplicaEditor
{
    private readonly KeyValueStore store;
    private readonly KeySpace keys;
    private readonly ReplicaLeases leases;
    private readonly ReplicaResync resync;

    public ReplicaEditor(KeyValueStore store, LeaseTable leaseTable)
    {
        this.store = store;
        keys = store.KeySpace;
        leases = new ReplicaLeases(leaseTable, keys.Budget);
        Changes = new ReplicaChanges(keys, leases);
        resync = new ReplicaResync(store, Changes, leases);
    }

    public ReplicaState State { get; set; } = ReplicaState.Initial;

    public ReplicaChanges Changes { get; }

    /// <summary>While a copy or a resynchronization replaces keys: the store's size before, which it goes on reporting.</summary>
    public (long Bytes, long IndexBytes)? SizeBefore { get; private set; }

    /// <param name="untilRevision">For a restore: later revisions are left out.</param>
    public async Resumable<OperationResult> Run(ReplicaOperation operation, bool hasAlarm, long untilRevision)
    {
        var replacesKeys = operation is BeginCopy or ApplyDifference;
        SizeBefore = replacesKeys ? (store.Bytes, store.IndexBytes) : SizeBefore;
        var isAccepted = operation is ReplicaQuery;
        if (!isAccepted && (State.IsReplica ? await RunAsReplica(operation, untilRevision) : RunAsPrimary(operation)) is { } next)
        {
            Changes.Staged = next.Epoch == State.Epoch && next.Fault == State.Fault ? Changes.Staged : [];
            State = next with { Sequence = State.Sequence + 1 };
            isAccepted = true;
        }

        if (replacesKeys)
        {
            // The replaced versions must not count against the quota.
            keys.EndOperation();
            while (isAccepted && store.IsSweeping)
            {
                await store.SweepInSteps();
            }

            SizeBefore = null;
        }

        return new ReplicaResult(store.Revision, store.KeyCount, State, isAccepted, store.IsBlank, hasAlarm)
        {
            Version = store.Version,
            CompactRevision = store.CompactRevision,
            Leases = operation is ReadLeaseGrants page ? leases.List(page.From) : [],
            Digest = operation is ReadKeyDigest query ? KeyDigests.Read(keys.Keys, query) : null,
            Summaries = operation is SummaryQuery summaries ? KeySummaries.Read(store, summaries) : null,
        };
    }

    private static ReplicaState AbandonFence(ReplicaState state, string failure) => state.Stage switch
    {
        ReplicaStage.Checking => state with { Stage = ReplicaStage.Streaming, FenceFailure = failure },
        ReplicaStage.Fencing or ReplicaStage.Fenced => state with { Stage = ReplicaStage.Unfencing, FenceFailure = failure },
        _ => state,
    };

    private ReplicaState? RunAsPrimary(ReplicaOperation operation) => operation switch
    {
        StartReplica it when store.IsBlank => Enter(ReplicaStage.Copying) with { Source = it.Source },
        DemoteSource it when it.Term > State.Term => Enter(ReplicaStage.Streaming) with
        {
            Source = it.SuccessorUrls,
            SourceId = it.SuccessorId,
            Term = it.Term,
            DemotedTerm = it.Term,
            IsDemotedByFailover = it.IsFailover,
            Report = new() { Kind = SourceKind.Paxos, AwaitsPromotion = true },
        },
        ResumeSource it when it.Term > State.Term => State with { Term = it.Term },
        _ => null,
    };

    private async Resumable<ReplicaState?> RunAsReplica(ReplicaOperation operation, long untilRevision) => operation switch
    {
        FeederCommand it when it.Epoch == State.Epoch => await Run(it, untilRevision),
        ClaimFeeder it when it.Epoch == State.Epoch => Claim(it.Name),
        RequestFence it when State is { Stage: ReplicaStage.Streaming, Fault: null } =>
            State with { Stage = ReplicaStage.Checking, OwnUrls = it.OwnUrls, FenceOptions = it.Options, FenceFailure = "" },
        RequestResync it => resync.Request(it),
        RequestUnfence => AbandonFence(State, "it was undone"),

        // A revision is skipped, so that every watch learns that its history is compacted.
        ReinitializeReplica it when it.Term == State.Term && !State.HoldsFence => Enter(ReplicaStage.Copying) with
        {
            SourceId = 0,
            DemotedTerm = 0,
            IsDemotedByFailover = false,
            BaseRevision = store.Revision + 2,
        },
        PromoteReplica it when it.Term == State.Term && State.Stage == ReplicaStage.Fenced => await Promote(),
        ForcePromotion it when State.Rules.IsRestorable && it.Revision > store.Revision => await Force(it.Revision),
        ResumeSource it when it.SuccessorId == State.SourceId && it.Term == State.DemotedTerm => await Promote(),
        _ => null,
    };

    private async Resumable<ReplicaState?> Run(FeederCommand command, long untilRevision) => command switch
    {
        ReportProgress it => State with { Source = it.Source, Report = it.Report },
        ChangeStage it => it.From == State.Stage && it.Term == State.Term ? Change(it) : null,
        StageDifference it => resync.Stage(it),
        ApplyDifference it => await resync.Apply(it),
        _ when State.Fault is not null && !(resync.IsStaging && command is CopyUsers or StopReplication) => null,
        StopReplication it => Stop(it.Fault),
        BeginCopy it => await Begin(it),
        CopyKeys it => await Copy(it),
        ApplyChanges it => State.Stage == ReplicaStage.Copying ? null : await Apply(it, untilRevision),
        CopyLeases it => Copy(it),
        CopyUsers it => Copy(it),
        CopyQuotas it => Copy(it),
        CopyCompaction it => store.Compact(it.Revision) is CompactedResult ? State : null,
        _ => throw new UnreachableException($"Unknown operation type: {command.GetType().Name}."),
    };

    // The new epoch deposes the feeder.
    private ReplicaState Enter(ReplicaStage stage) => new()
    {
        Stage = stage,
        Source = State.Source,
        SourceId = State.SourceId,
        Term = State.Term,
        DemotedTerm = State.DemotedTerm,
        IsDemotedByFailover = State.IsDemotedByFailover,
        Epoch = State.Epoch + 1,
    };

    // Interrupted checks are not resumed, or the source could be fenced hours after anybody asked for it.
    private ReplicaState Claim(string name)
    {
        var isInterrupted = State.Stage == ReplicaStage.Checking && State.Feeder.Length > 0;
        var next = State with { Feeder = name, Epoch = State.Epoch + 1 };
        return isInterrupted ? AbandonFence(next, "its checks were interrupted") : next;
    }

    private async Resumable<ReplicaState> Promote()
    {
        await leases.Restart(store.ClusterTime);
        return Enter(ReplicaStage.Primary) with { Report = new() { Kind = State.Report.Kind } };
    }

    private async Resumable<ReplicaState> Force(long revision)
    {
        var promoted = await Promote();
        keys.Advance(revision);
        return promoted;
    }

    private ReplicaState? Change(ChangeStage change)
    {
        if (State.IsCopying && State.BaseRevision > store.Revision)
        {
            return null;
        }

        // The copy lacks the deletions of its own revision, so no watch may start there.
        if (change.From == ReplicaStage.Replaying && keys.CompactRevision == State.BaseRevision && store.Revision > State.BaseRevision)
        {
            keys.Compact(State.BaseRevision + 1);
        }

        var failure = change.Failure.Length > 0 ? change.Failure : State.FenceFailure;
        return State with { Stage = change.To, Term = change.NextTerm, FenceFailure = failure, Report = change.Report };
    }

    private ReplicaState Stop(ReplicaFault fault) => State.IsCopying
        ? Enter(ReplicaStage.Copying) with
        {
            BaseRevision = Math.Max(State.BaseRevision, store.Revision + 2),
            CopyRestarts = State.CopyRestarts + 1,
        }
        : AbandonFence(State with { Fault = fault }, "the replication has stopped");

    private async Resumable<ReplicaState?> Begin(BeginCopy copy)
    {
        // The old keys are deleted at the next revision, which must be below the copy's to be compacted away.
        var isEmpty = store.Revision == KeyValueStore.FirstRevision;
        if (State.Stage != ReplicaStage.Copying || copy.Revision < store.Revision + (isEmpty ? 0 : 2))
        {
            return null;
        }

        keys.BeginOperation(keys.Keys.Root.AllKeys);
        await keys.Delete(KeyRange.OfPrefix(default), onDeleting: null);
        if (copy.Revision > KeyValueStore.FirstRevision)
        {
            keys.Advance(copy.Revision);
        }

        return State with { SourceId = copy.SourceId, BaseRevision = copy.Revision };
    }

    private async Resumable<ReplicaState?> Copy(CopyKeys page)
    {
        if (State.Stage != ReplicaStage.Copying || page.Keys.Any(entry => entry.ModRevision > store.Revision))
        {
            return null;
        }

        keys.BeginOperation(page.Keys.Count);
        foreach (var entry in page.Keys.Where(entry => keys.Keys.Find(entry.Key.Span) is null))
        {
            await keys.Budget.PauseIfSpent();
            leases.Ensure(entry.Lease);
            keys.Load(entry);
        }

        return State;
    }

    private async Resumable<ReplicaState> Apply(ApplyChanges command, long untilRevision)
    {
        var breaksFence = State.Stage == ReplicaStage.Fenced && command.Changes.Any(change => change.ModRevision > store.Revision);
        if (await Changes.Apply(command, untilRevision) is { } fault)
        {
            return Stop(fault);
        }

        return breaksFence ? AbandonFence(State, "the source has changed since") : State;
    }

    private ReplicaState Copy(CopyLeases command)
    {
        leases.Copy(command);
        return State;
    }

    private ReplicaState Copy(CopyUsers command)
    {
        store.Restore(ReplicaUsers.Copy(store.Access, command));
        return State with { Users = command.IsLast ? command.Copied : default, IsLocked = command.Locks };
    }

    private ReplicaState Copy(CopyQuotas command)
    {
        foreach (var quota in keys.Quotas.Quotas.Select(old => old with { BytesMax = 0 }).Concat(command.Quotas))
        {
            keys.Quotas.Set(quota, keys.Keys);
        }

        return State;
    }
}
