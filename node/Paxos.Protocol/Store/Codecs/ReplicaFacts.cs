using Paxos.Protocol.Encoding;

namespace Paxos.Protocol.Store.Codecs;

/// <summary>
/// The numbered fields that follow a replica's state and each of its operations, from <see cref="ClusterVersion.NumberedFields"/> on. A
/// fact has the same number wherever it stands.
/// </summary>
internal static class ReplicaFacts
{
    private const ulong FenceTimeout = 1;
    private const ulong FencePromotes = 2;
    private const ulong FenceAllowsUnreachable = 3;
    private const ulong FenceDeadline = 4;
    private const ulong NeedsLogin = 5;
    private const ulong Locked = 6;
    private const ulong Failover = 7;
    private const ulong Resynchronized = 8;
    private const ulong ApprovedRevision = 9;

    public static ByteWriter Facts(this ByteWriter writer, ReplicaState state) => writer
        .Facts(state.FenceOptions)
        .Facts(state.Report)
        .Field(Locked, state.IsLocked)
        .Field(Failover, state.IsDemotedByFailover)
        .Field(Resynchronized, state.IsResynchronized)
        .Field(ApprovedRevision, state.Fault is { ApprovedRevision: > 0 and var revision } ? revision : null)
        .EndFields();

    public static ReplicaState With(this ReplicaState state, NumberedFields fields) => state with
    {
        FenceOptions = ReadOptions(fields),
        Report = state.Report.With(fields),
        IsLocked = fields.Flag(Locked),
        IsDemotedByFailover = fields.Flag(Failover),
        IsResynchronized = fields.Flag(Resynchronized),
        Fault = state.Fault is { } fault ? fault with { ApprovedRevision = fields.Number(ApprovedRevision) ?? 0 } : null,
    };

    public static ByteWriter Facts(this ByteWriter writer, ReplicaOperation operation) => (operation switch
    {
        RequestFence it => writer.Facts(it.Options),
        ReportProgress it => writer.Facts(it.Report),
        ChangeStage it => writer.Facts(it.Report),
        CopyUsers it => writer.Field(Locked, it.Locks),
        DemoteSource it => writer.Field(Failover, it.IsFailover),
        _ => writer,
    }).EndFields();

    public static ReplicaOperation With(this ReplicaOperation operation, NumberedFields fields) => operation switch
    {
        RequestFence it => it with { Options = ReadOptions(fields) },
        ReportProgress it => it with { Report = it.Report.With(fields) },
        ChangeStage it => it with { Report = it.Report.With(fields) },
        CopyUsers it => it with { Locks = fields.Flag(Locked) },
        DemoteSource it => it with { IsFailover = fields.Flag(Failover) },
        _ => operation,
    };

    private static ByteWriter Facts(this ByteWriter writer, FenceOptions options) => writer
        .Field(FenceTimeout, options.TimeoutMilliseconds)
        .Field(FencePromotes, options.Promotes)
        .Field(FenceAllowsUnreachable, options.AllowsUnreachable);

    private static FenceOptions ReadOptions(NumberedFields fields) => new()
    {
        TimeoutMilliseconds = fields.Number(FenceTimeout) is >= 0 and long timeout
            ? timeout
            : throw new EncodingException("A fence's timeout is missing or negative."),
        Promotes = fields.Flag(FencePromotes),
        AllowsUnreachable = fields.Flag(FenceAllowsUnreachable),
    };

    private static ByteWriter Facts(this ByteWriter writer, FeederReport report) =>
        writer.Field(FenceDeadline, report.FenceDeadline).Field(NeedsLogin, report.Problem is { NeedsLogin: true });

    private static FeederReport With(this FeederReport report, NumberedFields fields) => report with
    {
        FenceDeadline = fields.Number(FenceDeadline),
        Problem = report.Problem is { } problem ? problem with { NeedsLogin = fields.Flag(NeedsLogin) } : null,
    };
}
