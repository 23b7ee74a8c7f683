using System.Diagnostics;
using Paxos.Primitives.Encoding;
using Paxos.Primitives.Modes;
using Paxos.Store.Formats;
using static Paxos.Primitives.Encoding.ByteReader;

namespace Paxos.Store.Codecs;

/// <summary>Encodes the operations, results and state of replica clusters.</summary>
public static class ReplicaFields
{
    public static ByteWriter ReplicaOperation(this ByteWriter writer, ReplicaOperation operation) =>
        operation.HasFacts ? writer.FixedFields(operation).Facts(operation) : writer.FixedFields(operation);

    public static ReplicaOperation ReplicaOperation(this ref ByteReader reader, ClusterVersion version) => HasFacts(version)
        ? reader.FixedOperation().With(NumberedFields.Read(ref reader))
        : InitialReplica.Unpack(reader.FixedOperation());

    public static ByteWriter ReplicaResult(this ByteWriter writer, ReplicaResult result)
    {
        writer.SignedVarint(result.Revision).SignedVarint(result.Keys).ReplicaState(result.State, result.Version);
        writer.Boolean(result.IsAccepted).Boolean(result.IsBlank).Boolean(result.HasAlarm);
        writer.SignedVarint(result.CompactRevision).Grants(result.Leases);
        return result.Digest is { } digest
            ? writer.Boolean(true).Bytes(digest.Next.Span).SignedVarint(digest.Keys).SignedVarint(digest.Bytes).Fixed32(digest.Hash)
            : writer.Boolean(false);
    }

    public static ReplicaResult ReplicaResult(this ref ByteReader reader, ClusterVersion version) =>
        new(
            reader.SignedVarint(),
            reader.SignedVarint(),
            reader.ReplicaState(version),
            reader.Boolean(),
            reader.Boolean(),
            reader.Boolean())
        {
            Version = version,
            CompactRevision = reader.SignedVarint(),
            Leases = reader.Grants(),
            Digest = reader.Boolean() ? new(reader.Bytes(), reader.SignedVarint(), reader.SignedVarint(), reader.Fixed32()) : null,
        };

    public static ByteWriter Summaries(this ByteWriter writer, SummaryPage page) => writer
        .List(page.Keys, static (writer, it) => writer.KeyValue(it.Entry).SignedVarint(it.Bytes).Fixed32(it.Hash))
        .Bytes(page.Next.Span).SignedVarint(page.StoreBytes).SignedVarint(page.IndexBytes).SignedVarint(page.LiveBytes);

    public static SummaryPage Summaries(this ref ByteReader reader) =>
        new(reader.List(static (ref reader) => new KeySummary(reader.KeyValue(), reader.SignedVarint(), reader.Fixed32())), reader.Bytes())
        {
            StoreBytes = reader.SignedVarint(),
            IndexBytes = reader.SignedVarint(),
            LiveBytes = reader.SignedVarint(),
        };

    public static ByteWriter ReplicaState(this ByteWriter writer, ReplicaState state, ClusterVersion version) =>
        HasFacts(version) ? writer.FixedFields(state).Facts(state) : writer.FixedFields(Pack(state));

    public static ReplicaState ReplicaState(this ref ByteReader reader, ClusterVersion version) =>
        HasFacts(version) ? reader.FixedState().With(NumberedFields.Read(ref reader)) : InitialReplica.Unpack(reader.FixedState());

    private static bool HasFacts(ClusterVersion version) => version >= ClusterVersion.NumberedFields;

    // Sessions record results, and snapshots are compared by their hashes. So while a learner applies slots of the initial cluster
    // version, it must write the bytes of every other learner that has applied them. This is the exact reverse of InitialReplica.Unpack.
    private static ReplicaState Pack(ReplicaState state) => state with
    {
        CopyRestarts = state.IsResynchronized ? InitialReplica.ResynchronizedMark : state.CopyRestarts,
        Users = state.IsLocked ? InitialReplica.LockedMark : state.Users,
        OwnUrls = state.FenceOptions is var it && it != FenceOptions.Default
            ? Join(state.OwnUrls, it.TimeoutMilliseconds, it.Promotes ? 1 : 0, it.AllowsUnreachable ? 1 : 0)
            : state.OwnUrls,
        Report = state.Report is { FenceDeadline: { } deadline } report
            ? report with { Members = Join(report.Members, deadline) }
            : state.Report,
        Fault = state.Fault is { ApprovedRevision: > 0 } fault ? fault with { Revision = -fault.ApprovedRevision } : state.Fault,
    };

    private static string Join(string urls, params long[] numbers) => urls + InitialReplica.NumbersSeparator + string.Join(' ', numbers);

    private static ByteWriter FixedFields(this ByteWriter writer, ReplicaOperation operation) => operation switch
    {
        ReadReplicaState => writer.Kind(ReplicaOperationKind.ReadReplicaState),
        ReadLeaseGrants it => writer.Kind(ReplicaOperationKind.ReadLeaseGrants).SignedVarint(it.From),
        ReadKeyDigest it => writer.Kind(ReplicaOperationKind.ReadKeyDigest).Bytes(it.From.Span).SignedVarint(it.KeysMax),
        StartReplica it => writer.Kind(ReplicaOperationKind.StartReplica).Text(it.Source),
        ClaimFeeder it => writer.Kind(ReplicaOperationKind.ClaimFeeder).Text(it.Name).SignedVarint(it.Epoch),
        RequestFence it => writer.Kind(ReplicaOperationKind.RequestFence).Text(it.OwnUrls),
        RequestUnfence => writer.Kind(ReplicaOperationKind.RequestUnfence),
        ReinitializeReplica it => writer.Kind(ReplicaOperationKind.ReinitializeReplica).SignedVarint(it.Term),
        PromoteReplica it => writer.Kind(ReplicaOperationKind.PromoteReplica).SignedVarint(it.Term),
        ForcePromotion it => writer.Kind(ReplicaOperationKind.ForcePromotion).SignedVarint(it.Revision),
        DemoteSource it =>
            writer.Kind(ReplicaOperationKind.DemoteSource).Fixed64(it.SuccessorId).Text(it.SuccessorUrls).SignedVarint(it.Term),
        ResumeSource it => writer.Kind(ReplicaOperationKind.ResumeSource).Fixed64(it.SuccessorId).SignedVarint(it.Term),
        ReadKeySummaries it => writer.Kind(ReplicaOperationKind.ReadKeySummaries).Bytes(it.From.Span).SignedVarint(it.KeysMax),
        ReadRecentKeys => writer.Kind(ReplicaOperationKind.ReadRecentKeys),
        ReadExistingKeys it =>
            writer.Kind(ReplicaOperationKind.ReadExistingKeys).List(it.Keys, static (writer, key) => writer.Bytes(key.Span)),
        RequestResync it => writer.Kind(ReplicaOperationKind.RequestResync).SignedVarint(it.Revision).SignedVarint(it.SourceRevision),
        RecordStandby it => writer.Kind(ReplicaOperationKind.RecordStandby).Promotion(it.Term).Standby(it.Standby),
        SetPartnerWait it => writer.Kind(ReplicaOperationKind.SetPartnerWait).SignedVarint(it.Sequence).Boolean(it.Waits),
        SetPartner it => writer.Kind(ReplicaOperationKind.SetPartner).SignedVarint(it.Sequence),
        RaiseRevision it =>
            writer.Kind(ReplicaOperationKind.RaiseRevision).SignedVarint(it.Sequence).SignedVarint(it.Revision).SignedVarint(it.Date),
        RetireStore it => writer.Kind(ReplicaOperationKind.RetireStore).SignedVarint(it.Sequence),
        EndRetirement it =>
            writer.Kind(ReplicaOperationKind.EndRetirement).SignedVarint(it.Sequence).SignedVarint(it.Revision).SignedVarint(it.Date),
        FeederCommand it => writer.Kind(ReplicaOperationKind.FeederCommand).FeederCommand(it).SignedVarint(it.Epoch),
        _ => throw new UnreachableException($"Unknown operation type: {operation.GetType().Name}."),
    };

    private static ReplicaOperation FixedOperation(this ref ByteReader reader) => (ReplicaOperationKind)reader.Byte() switch
    {
        ReplicaOperationKind.ReadReplicaState => new ReadReplicaState(),
        ReplicaOperationKind.ReadLeaseGrants => new ReadLeaseGrants(reader.SignedVarint()),
        ReplicaOperationKind.ReadKeyDigest => new ReadKeyDigest(reader.Bytes(), reader.SignedVarint()),
        ReplicaOperationKind.StartReplica => new StartReplica(reader.Text()),
        ReplicaOperationKind.ClaimFeeder => new ClaimFeeder(reader.Text(), reader.SignedVarint()),
        ReplicaOperationKind.RequestFence => new RequestFence(reader.Text()),
        ReplicaOperationKind.RequestUnfence => new RequestUnfence(),
        ReplicaOperationKind.ReinitializeReplica => new ReinitializeReplica(reader.SignedVarint()),
        ReplicaOperationKind.PromoteReplica => new PromoteReplica(reader.SignedVarint()),
        ReplicaOperationKind.ForcePromotion => new ForcePromotion(reader.SignedVarint()),
        ReplicaOperationKind.DemoteSource => new DemoteSource(reader.Fixed64(), reader.Text(), reader.SignedVarint()),
        ReplicaOperationKind.ResumeSource => new ResumeSource(reader.Fixed64(), reader.SignedVarint()),
        ReplicaOperationKind.ReadKeySummaries => new ReadKeySummaries(reader.Bytes(), reader.SignedVarint()),
        ReplicaOperationKind.ReadRecentKeys => new ReadRecentKeys(),
        ReplicaOperationKind.ReadExistingKeys => new ReadExistingKeys(reader.List(static (ref reader) => reader.Bytes())),
        ReplicaOperationKind.RequestResync => new RequestResync(reader.SignedVarint(), reader.SignedVarint()),
        ReplicaOperationKind.RecordStandby => new RecordStandby(reader.Promotion(), reader.Standby()),
        ReplicaOperationKind.SetPartnerWait => new SetPartnerWait(reader.SignedVarint(), reader.Boolean()),
        ReplicaOperationKind.SetPartner => new SetPartner(reader.SignedVarint(), Partner: null),
        ReplicaOperationKind.RaiseRevision => new RaiseRevision(reader.SignedVarint(), reader.SignedVarint(), reader.SignedVarint()),
        ReplicaOperationKind.RetireStore => new RetireStore(reader.SignedVarint()),
        ReplicaOperationKind.EndRetirement => new EndRetirement(reader.SignedVarint(), reader.SignedVarint(), reader.SignedVarint()),
        ReplicaOperationKind.FeederCommand => reader.FeederCommand() with { Epoch = reader.SignedVarint() },
        var kind => throw new UnsupportedFormatException($"The kind of a replica's operation must be 1 to 23. It is {kind:D}."),
    };

    private static ByteWriter FixedFields(this ByteWriter writer, ReplicaState state)
    {
        writer.SignedVarint(state.Sequence).Byte((byte)state.Stage).Text(state.Source).Fixed64(state.SourceId);
        writer.SignedVarint(state.BaseRevision).SignedVarint(state.CopyRestarts).Copied(state.Users);
        writer.SignedVarint(state.Term).SignedVarint(state.DemotedTerm).Text(state.OwnUrls).Text(state.FenceFailure);
        writer.Text(state.Feeder).SignedVarint(state.Epoch).Report(state.Report);
        return state.Fault is { } fault ? writer.Boolean(true).Fault(fault) : writer.Boolean(false);
    }

    private static ReplicaState FixedState(this ref ByteReader reader) => new()
    {
        Sequence = reader.SignedVarint(),
        Stage = reader.Stage(),
        Source = reader.Text(),
        SourceId = reader.Fixed64(),
        BaseRevision = reader.SignedVarint(),
        CopyRestarts = reader.SignedVarint(),
        Users = reader.Copied(),
        Term = reader.SignedVarint(),
        DemotedTerm = reader.SignedVarint(),
        OwnUrls = reader.Text(),
        FenceFailure = reader.Text(),
        Feeder = reader.Text(),
        Epoch = reader.SignedVarint(),
        Report = reader.Report(),
        Fault = reader.Boolean() ? reader.Fault() : null,
    };

    private static ByteWriter FeederCommand(this ByteWriter writer, FeederCommand command) => command switch
    {
        ReportProgress it => writer.Kind(FeederCommandKind.ReportProgress).Text(it.Source).Report(it.Report),
        ChangeStage it =>
            writer.Kind(FeederCommandKind.ChangeStage).Byte((byte)it.From).SignedVarint(it.Term).Byte((byte)it.To).SignedVarint(it.NextTerm)
                .Text(it.Failure).Report(it.Report),
        StopReplication it => writer.Kind(FeederCommandKind.StopReplication).Fault(it.Fault),
        BeginCopy it => writer.Kind(FeederCommandKind.BeginCopy).Fixed64(it.SourceId).SignedVarint(it.Revision),
        CopyKeys it => writer.Kind(FeederCommandKind.CopyKeys).KeyValues(it.Keys),
        ApplyChanges it => writer.Kind(FeederCommandKind.ApplyChanges).KeyValues(it.Changes).Boolean(it.Continues).Boolean(it.IsComplete),
        CopyLeases it => writer.Kind(FeederCommandKind.CopyLeases).Grants(it.Leases).Boolean(it.IsFinal),
        CopyUsers it =>
            writer.Kind(FeederCommandKind.CopyUsers).BackupAccess(it.Page).Text(it.AfterRole).Text(it.AfterUser)
                .Boolean(it.IsLast).Copied(it.Copied),
        CopyQuotas it => writer.Kind(FeederCommandKind.CopyQuotas).List(it.Quotas, static (writer, quota) => writer.Quota(quota)),
        StageDifference it => writer.Kind(FeederCommandKind.StageDifference).SignedVarint(it.Part).KeyValues(it.Changes),
        ApplyDifference it => writer.Kind(FeederCommandKind.ApplyDifference).SignedVarint(it.Parts).SignedVarint(it.Revision),
        CopyCompaction it => writer.Kind(FeederCommandKind.CopyCompaction).SignedVarint(it.Revision),
        CopyHistory it => writer.Kind(FeederCommandKind.CopyHistory).History(it.History),
        _ => throw new UnreachableException($"Unknown operation type: {command.GetType().Name}."),
    };

    private static FeederCommand FeederCommand(this ref ByteReader reader) => (FeederCommandKind)reader.Byte() switch
    {
        FeederCommandKind.ReportProgress => new ReportProgress(reader.Text(), reader.Report()),
        FeederCommandKind.ChangeStage =>
            new ChangeStage(reader.Stage(), reader.SignedVarint(), reader.Stage(), reader.SignedVarint(), reader.Text(), reader.Report()),
        FeederCommandKind.StopReplication => new StopReplication(reader.Fault()),
        FeederCommandKind.BeginCopy => new BeginCopy(reader.Fixed64(), reader.SignedVarint()),
        FeederCommandKind.CopyKeys => new CopyKeys(reader.KeyValues()),
        FeederCommandKind.ApplyChanges => new ApplyChanges(reader.KeyValues(), reader.Boolean(), reader.Boolean()),
        FeederCommandKind.CopyLeases => new CopyLeases(reader.Grants(), reader.Boolean()),
        FeederCommandKind.CopyUsers =>
            new CopyUsers(reader.BackupAccess(), reader.Text(), reader.Text(), reader.Boolean(), reader.Copied()),
        FeederCommandKind.CopyQuotas => new CopyQuotas(reader.List(static (ref reader) => reader.Quota())),
        FeederCommandKind.StageDifference => new StageDifference(reader.SignedVarint(), reader.KeyValues()),
        FeederCommandKind.ApplyDifference => new ApplyDifference(reader.SignedVarint(), reader.SignedVarint()),
        FeederCommandKind.CopyCompaction => new CopyCompaction(reader.SignedVarint()),
        FeederCommandKind.CopyHistory => new CopyHistory(reader.History()),
        var kind => throw new UnsupportedFormatException($"The kind of a feeder's command must be 1 to 13. It is {kind:D}."),
    };

    private static ByteWriter Report(this ByteWriter writer, FeederReport report)
    {
        writer.Byte((byte)report.Kind).SignedVarint(report.SourceRevision);
        writer.SignedVarint(report.LagMilliseconds).SignedVarint(report.CurrentAt);
        writer.Boolean(report.IsCutOff).Boolean(report.AwaitsPromotion).Text(report.FenceObstacle).Text(report.Members);
        writer.SignedVarint(report.WriteMilliseconds);
        writer.SignedVarint(report.Compared.At).SignedVarint(report.Compared.Revision).SignedVarint(report.Compared.Keys);
        writer.SignedVarint(report.ComparingKeys);
        return report.Problem is { } it ? writer.Boolean(true).Byte((byte)it.Condition).Text(it.Detail) : writer.Boolean(false);
    }

    private static FeederReport Report(this ref ByteReader reader) => new()
    {
        Kind = Known((SourceKind)reader.Byte()),
        SourceRevision = reader.SignedVarint(),
        LagMilliseconds = reader.SignedVarint(),
        CurrentAt = reader.SignedVarint(),
        IsCutOff = reader.Boolean(),
        AwaitsPromotion = reader.Boolean(),
        FenceObstacle = reader.Text(),
        Members = reader.Text(),
        WriteMilliseconds = reader.SignedVarint(),
        Compared = new(reader.SignedVarint(), reader.SignedVarint(), reader.SignedVarint()),
        ComparingKeys = reader.SignedVarint(),
        Problem = reader.Boolean() ? new(Known((ReplicaCondition)reader.Byte()), reader.Text()) : null,
    };

    private static ByteWriter Copied(this ByteWriter writer, CopiedUsers users) => writer.Fixed64(users.Version).SignedVarint(users.At);

    private static CopiedUsers Copied(this ref ByteReader reader) => new(reader.Fixed64(), reader.SignedVarint());

    private static ReplicaStage Stage(this ref ByteReader reader) => Known((ReplicaStage)reader.Byte());

    private static ByteWriter Fault(this ByteWriter writer, ReplicaFault fault) =>
        writer.Byte((byte)fault.Condition).SignedVarint(fault.Revision);

    private static ReplicaFault Fault(this ref ByteReader reader) => new(Known((ReplicaCondition)reader.Byte()), reader.SignedVarint());

    private static ByteWriter Grants(this ByteWriter writer, IReadOnlyList<LeaseGrant> leases) =>
        writer.List(leases, static (writer, lease) => writer.SignedVarint(lease.Id).SignedVarint(lease.Seconds));

    private static IReadOnlyList<LeaseGrant> Grants(this ref ByteReader reader) =>
        reader.List(static (ref reader) => new LeaseGrant(reader.SignedVarint(), reader.SignedVarint()));
}
