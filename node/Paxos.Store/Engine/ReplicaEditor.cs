using System.Diagnostics;
using Paxos.Primitives.Encoding;
using Paxos.Store.Work;

namespace Paxos.Store.Engine;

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

    private bool NamesPartner => store.Version >= ClusterVersion.NamedPartner;

    /// <param name="untilRevision">For a restore: later revisions are left out.</param>
    public async Resumable<OperationResult> Run(ReplicaOperation operation, bool hasAlarm, long untilRevision)
    {
        var replacesKeys = operation is BeginCopy or ApplyDifference or ReinitializeReplica { Rewinds: true };
        SizeBefore = replacesKeys ? (store.Bytes, store.IndexBytes) : SizeBefore;
        var isAccepted = operation is ReplicaQuery;
        if (!isAccepted && await (State.IsReplica ? RunAsReplica(operation, untilRevision) : RunAsPrimary(operation)) is { } next)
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

            if (isAccepted && operation is ReinitializeReplica)
            {
                keys.Restore(new StoreMetadata(KeyValueStore.FirstRevision, CompactRevision: 0));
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

    private async Resumable<ReplicaState?> RunAsPrimary(ReplicaOperation operation) => operation switch
    {
        EndRetirement it when it.Sequence == State.Sequence && State.IsRetired && it.Revision > store.Revision => await Resume(it),
        _ when State.IsRetired => null,
        RetireStore it when it.Sequence == State.Sequence && NamesPartner && State is { Partner: null, AwaitsPartner: false } =>
            State with { IsRetired = true },
        StartReplica it when store.IsBlank => Enter(ReplicaStage.Copying) with { Source = it.Source },
        DemoteSource { Supersession: { } ended } it when ended.EndedTerm == State.History.Last?.Term => Demote(it),
        DemoteSource { Supersession: null } it when it.Term > State.Term => Demote(it),
        ResumeSource it when it.Term > State.Term => State with { Term = it.Term },
        RecordStandby it when !store.IsBlank && (State.History.Last ?? it.Term) == it.Term => Record(it),
        SetPartnerWait { Waits: true } it when it.Sequence == State.Sequence && !store.IsBlank => State with { AwaitsPartner = true },
        SetPartnerWait it when it.Sequence == State.Sequence && State.AwaitsPartner => await EndPartnerWait(),
        SetPartner it when it.Sequence == State.Sequence && NamesPartner => await Pair(it),
        RaiseRevision it when it.Sequence == State.Sequence && NamesPartner && it.Revision > store.Revision => Raise(it),
        ForcePromotion { Promotion: not null } it when (State.AwaitsPartner || State.IsDetached) && it.Revision > store.Revision =>
            await Force(it),
        ReinitializeReplica it when it.Term == State.Term && (State.AwaitsPartner ? NamesPartner : State.IsDetached) =>
            await Reinitialize(it),
        _ => null,
    };

    private async Resumable<ReplicaState?> RunAsReplica(ReplicaOperation operation, long untilRevision) => operation switch
    {
        FeederCommand it when it.Epoch == State.Epoch => await Run(it, untilRevision),
        ClaimFeeder it when it.Epoch == State.Epoch => Claim(it.Name),
        RequestFence it when State is { Stage: ReplicaStage.Streaming, Fault: null } =>
            State with { Stage = ReplicaStage.Checking, OwnUrls = it.OwnUrls, FenceOptions = it.Options, FenceFailure = "" },
        SetPartner it when it.Partner?.ClusterId == State.SourceId && NamesPartner => State with { Partner = it.Partner },
        RequestResync it => resync.Request(it),
        RequestUnfence => AbandonFence(State, "it was undone"),
        ReinitializeReplica it when it.Term == State.Term && !State.HoldsFence => await Reinitialize(it),
        PromoteReplica it when it.Term == State.Term && State.Stage == ReplicaStage.Fenced => await Promote(it.Promotion, store.Revision),
        ForcePromotion it when State.Rules.IsRestorable && it.Revision > store.Revision => await Force(it),
        ResumeSource it when it.SuccessorId == State.SourceId && it.Term == State.DemotedTerm && !State.IsDemotedByFailover =>
            await Promote(request: null, store.Revision),
        _ => null,
    };

    private async Resumable<ReplicaState?> Run(FeederCommand command, long untilRevision) => command switch
    {
        ReportProgress it => State with { Source = it.Source, Report = it.Report },
        ChangeStage it => it.From == State.Stage && it.Term == State.Term ? Change(it) : null,
        StageDifference it => resync.Stage(it),
        ApplyDifference it => await resync.Apply(it),
        CopyUsers { Locks: true } it when store.Version >= ClusterVersion.LockWhileStopped => Copy(it),
        _ when State.Fault is not null && !(resync.IsStaging && command is CopyUsers or StopReplication) => null,
        StopReplication it => Stop(it.Fault),
        BeginCopy it => await Begin(it),
        CopyKeys it => await Copy(it),
        ApplyChanges it => State.Stage == ReplicaStage.Copying ? null : await Apply(it, untilRevision),
        CopyLeases it => Copy(it),
        CopyUsers it => Copy(it),
        CopyQuotas it => Copy(it),
        CopyHistory it => State with { History = it.History },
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
        History = State.History,
        Partner = State.Partner,
        Standbys = State.Standbys,
        Supersession = State.Supersession,
        Rewinds = State.Rewinds,
    };

    // The revision of the last copy still lacks its deletions. A log of the initial cluster version forgets which one that is.
    private ReplicaState ChangeRole(ReplicaStage stage) => store.Version < ClusterVersion.NumberedFields
        ? Enter(stage)
        : Enter(stage) with { BaseRevision = State.BaseRevision, IsResynchronized = State.IsResynchronized };

    private ReplicaState Demote(DemoteSource demotion) => ChangeRole(ReplicaStage.Streaming) with
    {
        Source = demotion.SuccessorUrls,
        SourceId = demotion.SuccessorId,
        Term = Math.Max(demotion.Term, State.Term),
        DemotedTerm = demotion.Term,
        IsDemotedByFailover = demotion.IsFailover,
        Supersession = demotion.Supersession ?? State.Supersession,
        SharedRevision = NamesPartner ? demotion.SharedRevision : null,
        Report = new() { Kind = SourceKind.Paxos, AwaitsPromotion = true },
    };

    private async Resumable<ReplicaState> Reinitialize(ReinitializeReplica command)
    {
        var next = Enter(ReplicaStage.Copying) with
        {
            SourceId = 0,
            DemotedTerm = 0,
            IsDemotedByFailover = false,
            History = default,
            Partner = null,
            Standbys = default,
        };
        if (!command.Rewinds)
        {
            // A revision is skipped, so that every watch learns that its history is compacted.
            return next with { BaseRevision = store.Revision + 2 };
        }

        var compacted = store.Revision + 2;
        await DeleteAllKeys();
        keys.Advance(compacted);
        return next with { Rewinds = State.Rewinds + 1 };
    }

    private Resumable<long> DeleteAllKeys()
    {
        keys.BeginOperation(keys.Keys.Root.AllKeys);
        return keys.Delete(KeyRange.OfPrefix(default), onDeleting: null);
    }

    private ReplicaState Record(RecordStandby record)
    {
        var others = State.Standbys.Where(it => record.Standby.Url.Length == 0 ? it != record.Standby : it.Url != record.Standby.Url);
        return State with
        {
            History = State.History.Last is null ? State.History.With(record.Term) : State.History,
            Standbys = new(others.TakeLast(KnownStandby.CountMax - 1).Append(record.Standby)),
        };
    }

    private async Resumable<ReplicaState> Pair(SetPartner command)
    {
        var next = command.Partner is null && State.AwaitsPartner ? await EndPartnerWait() : State;
        var history = command.Term is { } term ? State.History.With(Begin(term, store.Revision)) : State.History;
        return next with { Partner = command.Partner, Standbys = default, History = history };
    }

    // The entry repeats the term, because only the owner chooses the primary.
    private ReplicaState? Raise(RaiseRevision command)
    {
        if (State.History.Last is not { } last)
        {
            return null;
        }

        var entry = Begin(last with { Kind = PromotionKind.Failover, Date = command.Date }, command.Revision);
        keys.Advance(command.Revision);
        return State with { History = State.History.With(entry) };
    }

    // Nobody could renew a lease meanwhile. A store without a history gets none, because with one it would not yield to another primary.
    private async Resumable<ReplicaState> Resume(EndRetirement command)
    {
        await leases.Restart(store.ClusterTime);
        if (Raise(new(command.Sequence, command.Revision, command.Date)) is not { } next)
        {
            keys.Advance(command.Revision);
            next = State;
        }

        return next with { IsRetired = false };
    }

    private Promotion Begin(Promotion term, long revision) => term with { PreviousRevision = store.Revision, FirstRevision = revision + 1 };

    // Nobody could renew a lease meanwhile.
    private async Resumable<ReplicaState> EndPartnerWait()
    {
        await leases.Restart(store.ClusterTime);
        return State with { AwaitsPartner = false };
    }

    // Interrupted checks are not resumed, or the source could be fenced hours after anybody asked for it.
    private ReplicaState Claim(string name)
    {
        var isInterrupted = State.Stage == ReplicaStage.Checking && State.Feeder.Length > 0;
        var next = State with { Feeder = name, Epoch = State.Epoch + 1 };
        return isInterrupted ? AbandonFence(next, "its checks were interrupted") : next;
    }

    private async Resumable<ReplicaState> Promote(Promotion? request, long revision)
    {
        await leases.Restart(store.ClusterTime);
        var next = ChangeRole(ReplicaStage.Primary) with { Report = new() { Kind = State.Report.Kind } };
        if (request is null)
        {
            return next;
        }

        var followsOurs = State is { IsReplica: true, Report.Kind: SourceKind.Paxos };
        var swapsRoles = request.Kind == PromotionKind.Switchover && State.Report.Kind == SourceKind.Paxos;
        return next with
        {
            History = State.History.Promote(Begin(request, revision), State.Supersession?.KnownTerm ?? 0, State.SourceId),
            Partner = State.Partner ?? (followsOurs && NamesPartner ? new(Name: "", State.SourceId) : null),
            Standbys = swapsRoles && !NamesPartner ? new([new KnownStandby(Url: "", State.SourceId)]) : default,
            IsDemotedByFailover = false,
        };
    }

    private async Resumable<ReplicaState> Force(ForcePromotion promotion)
    {
        var promoted = await Promote(promotion.Promotion, promotion.Revision);
        keys.Advance(promotion.Revision);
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

        await DeleteAllKeys();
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
