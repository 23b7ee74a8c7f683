using System.Diagnostics;
using Paxos.Protocol.Encoding;
using static Paxos.Protocol.Encoding.ByteReader;

namespace Paxos.Protocol.Store.Codecs;

/// <summary>Encodes the operations, results and state of replica clusters.</summary>
internal static class ReplicaFields
{
    public static ByteWriter ReplicaOperation(this ByteWriter writer, ReplicaOperation operation) => operation switch
    {
        ReadReplicaState => writer.Byte(1),
        ReadLeaseGrants it => writer.Byte(2).SignedVarint(it.From),
        ReadKeyDigest it => writer.Byte(3).Bytes(it.From.Span).SignedVarint(it.KeysMax),
        StartReplica it => writer.Byte(4).Text(it.Source),
        ClaimFeeder it => writer.Byte(5).Text(it.Name).SignedVarint(it.Epoch),
        RequestFence it => writer.Byte(6).Text(it.OwnUrls),
        RequestUnfence => writer.Byte(7),
        ReinitializeReplica it => writer.Byte(8).SignedVarint(it.Term),
        PromoteReplica it => writer.Byte(9).SignedVarint(it.Term),
        ForcePromotion it => writer.Byte(10).SignedVarint(it.Revision),
        DemoteSource it => writer.Byte(11).Fixed64(it.SuccessorId).Text(it.SuccessorUrls).SignedVarint(it.Term),
        ResumeSource it => writer.Byte(12).Fixed64(it.SuccessorId).SignedVarint(it.Term),
        FeederCommand it => writer.Byte(13).FeederCommand(it).SignedVarint(it.Epoch),
        _ => throw new UnreachableException($"Unknown operation type: {operation.GetType().Name}."),
    };

    public static ReplicaOperation ReplicaOperation(this ref ByteReader reader) => reader.Byte() switch
    {
        1 => new ReadReplicaState(),
        2 => new ReadLeaseGrants(reader.SignedVarint()),
        3 => new ReadKeyDigest(reader.Bytes(), reader.SignedVarint()),
        4 => new StartReplica(reader.Text()),
        5 => new ClaimFeeder(reader.Text(), reader.SignedVarint()),
        6 => new RequestFence(reader.Text()),
        7 => new RequestUnfence(),
        8 => new ReinitializeReplica(reader.SignedVarint()),
        9 => new PromoteReplica(reader.SignedVarint()),
        10 => new ForcePromotion(reader.SignedVarint()),
        11 => new DemoteSource(reader.Fixed64(), reader.Text(), reader.SignedVarint()),
        12 => new ResumeSource(reader.Fixed64(), reader.SignedVarint()),
        13 => reader.FeederCommand() with { Epoch = reader.SignedVarint() },
        var kind => throw new EncodingException($"The kind of a replica's operation must be 1 to 13. It is {kind}."),
    };

    public static ByteWriter ReplicaResult(this ByteWriter writer, ReplicaResult result)
    {
        writer.SignedVarint(result.Revision).SignedVarint(result.Keys).ReplicaState(result.State);
        writer.Boolean(result.IsAccepted).Boolean(result.IsBlank).Boolean(result.HasAlarm);
        writer.SignedVarint(result.CompactRevision).Grants(result.Leases);
        return result.Digest is { } digest
            ? writer.Boolean(true).Bytes(digest.Next.Span).SignedVarint(digest.Keys).SignedVarint(digest.Bytes).Fixed32(digest.Hash)
            : writer.Boolean(false);
    }

    public static ReplicaResult ReplicaResult(this ref ByteReader reader) =>
        new(reader.SignedVarint(), reader.SignedVarint(), reader.ReplicaState(), reader.Boolean(), reader.Boolean(), reader.Boolean())
        {
            CompactRevision = reader.SignedVarint(),
            Leases = reader.Grants(),
            Digest = reader.Boolean() ? new(reader.Bytes(), reader.SignedVarint(), reader.SignedVarint(), reader.Fixed32()) : null,
        };

    public static ByteWriter ReplicaState(this ByteWriter writer, ReplicaState state)
    {
        writer.SignedVarint(state.Sequence).Byte((byte)state.Stage).Text(state.Source).Fixed64(state.SourceId);
        writer.SignedVarint(state.BaseRevision).SignedVarint(state.CopyRestarts).Copied(state.Users);
        writer.SignedVarint(state.Term).SignedVarint(state.DemotedTerm).Text(state.OwnUrls).Text(state.FenceFailure);
        writer.Text(state.Feeder).SignedVarint(state.Epoch).Report(state.Report);
        return state.Fault is { } fault ? writer.Boolean(true).Fault(fault) : writer.Boolean(false);
    }

    public static ReplicaState ReplicaState(this ref ByteReader reader) => new()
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
        ReportProgress it => writer.Byte(1).Text(it.Source).Report(it.Report),
        ChangeStage it => writer.Byte(2).Byte((byte)it.From).SignedVarint(it.Term).Byte((byte)it.To).SignedVarint(it.NextTerm)
            .Text(it.Failure).Report(it.Report),
        StopReplication it => writer.Byte(3).Fault(it.Fault),
        BeginCopy it => writer.Byte(4).Fixed64(it.SourceId).SignedVarint(it.Revision),
        CopyKeys it => writer.Byte(5).KeyValues(it.Keys),
        ApplyChanges it => writer.Byte(6).KeyValues(it.Changes).Boolean(it.Continues).Boolean(it.IsComplete),
        CopyLeases it => writer.Byte(7).Grants(it.Leases).Boolean(it.IsFinal),
        CopyUsers it => writer.Byte(8).BackupAccess(it.Page).Text(it.AfterRole).Text(it.AfterUser).Boolean(it.IsLast).Copied(it.Copied),
        CopyQuotas it => writer.Byte(9).List(it.Quotas, static (writer, quota) => writer.Quota(quota)),
        CopyCompaction it => writer.Byte(10).SignedVarint(it.Revision),
        _ => throw new UnreachableException($"Unknown operation type: {command.GetType().Name}."),
    };

    private static FeederCommand FeederCommand(this ref ByteReader reader) => reader.Byte() switch
    {
        1 => new ReportProgress(reader.Text(), reader.Report()),
        2 => new ChangeStage(reader.Stage(), reader.SignedVarint(), reader.Stage(), reader.SignedVarint(), reader.Text(), reader.Report()),
        3 => new StopReplication(reader.Fault()),
        4 => new BeginCopy(reader.Fixed64(), reader.SignedVarint()),
        5 => new CopyKeys(reader.KeyValues()),
        6 => new ApplyChanges(reader.KeyValues(), reader.Boolean(), reader.Boolean()),
        7 => new CopyLeases(reader.Grants(), reader.Boolean()),
        8 => new CopyUsers(reader.BackupAccess(), reader.Text(), reader.Text(), reader.Boolean(), reader.Copied()),
        9 => new CopyQuotas(reader.List(static (ref reader) => reader.Quota())),
        10 => new CopyCompaction(reader.SignedVarint()),
        var kind => throw new EncodingException($"The kind of a feeder's command must be 1 to 10. It is {kind}."),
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
