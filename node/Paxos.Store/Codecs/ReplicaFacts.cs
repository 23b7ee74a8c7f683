using Paxos.Primitives;
using Paxos.Primitives.Encoding;

namespace Paxos.Store.Codecs;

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
    private const ulong Witness = 10;
    private const ulong History = 11;
    private const ulong Standbys = 12;
    private const ulong AwaitsPartner = 13;
    private const ulong Supersession = 14;
    private const ulong Promotion = 15;
    private const ulong Rewinds = 16;
    private const ulong Partner = 17;
    private const ulong SharedRevision = 18;
    private const ulong Retired = 19;

    public static ByteWriter Facts(this ByteWriter writer, ReplicaState state) => writer
        .Facts(state.FenceOptions)
        .Facts(state.Report)
        .Field(Locked, state.IsLocked)
        .Field(Failover, state.IsDemotedByFailover)
        .Field(Resynchronized, state.IsResynchronized)
        .Field(ApprovedRevision, state.Fault is { ApprovedRevision: > 0 and var revision } ? revision : null)
        .Field(Witness, (long?)state.Report.Witness)
        .Field(History, state.History.Last is null ? [] : new ByteWriter().History(state.History).Finish())
        .Field(Standbys, state.Standbys is [] ? [] : new ByteWriter().List(state.Standbys, HistoryFields.Standby).Finish())
        .Field(AwaitsPartner, state.AwaitsPartner)
        .Facts(state.Supersession)
        .Field(Rewinds, state.Rewinds > 0 ? state.Rewinds : null)
        .Facts(state.Partner)
        .Field(SharedRevision, state.SharedRevision)
        .Field(Retired, state.IsRetired)
        .EndFields();

    public static ReplicaState With(this ReplicaState state, NumberedFields fields) => state with
    {
        FenceOptions = ReadOptions(fields),
        Report = state.Report.With(fields),
        IsLocked = fields.Flag(Locked),
        IsDemotedByFailover = fields.Flag(Failover),
        IsResynchronized = fields.Flag(Resynchronized),
        Fault = state.Fault is { } fault ? fault with { ApprovedRevision = fields.Number(ApprovedRevision) ?? 0 } : null,
        History = fields.Record(History, static (ref reader) => reader.History()),
        Standbys = fields.Record(Standbys, static (ref reader) => new ValueList<KnownStandby>(reader.List(HistoryFields.Standby))),
        AwaitsPartner = fields.Flag(AwaitsPartner),
        Supersession = ReadSupersession(fields),
        Rewinds = fields.Number(Rewinds) ?? 0,
        Partner = ReadPartner(fields),
        SharedRevision = fields.Number(SharedRevision),
        IsRetired = fields.Flag(Retired),
    };

    public static ByteWriter Facts(this ByteWriter writer, ReplicaOperation operation) => (operation switch
    {
        RequestFence it => writer.Facts(it.Options),
        ReportProgress it => writer.Facts(it.Report).Field(Witness, (long?)it.Report.Witness),
        ChangeStage it => writer.Facts(it.Report).Field(Witness, (long?)it.Report.Witness),
        CopyUsers it => writer.Field(Locked, it.Locks),
        DemoteSource it => writer.Field(Failover, it.IsFailover).Facts(it.Supersession).Field(SharedRevision, it.SharedRevision),
        SetPartner it => writer.Facts(it.Term).Facts(it.Partner),
        ReinitializeReplica it => writer.Field(Rewinds, it.Rewinds),
        PromoteReplica it => writer.Facts(it.Promotion),
        ForcePromotion it => writer.Facts(it.Promotion),
        _ => writer,
    }).EndFields();

    public static ReplicaOperation With(this ReplicaOperation operation, NumberedFields fields) => operation switch
    {
        RequestFence it => it with { Options = ReadOptions(fields) },
        ReportProgress it => it with { Report = it.Report.With(fields) },
        ChangeStage it => it with { Report = it.Report.With(fields) },
        CopyUsers it => it with { Locks = fields.Flag(Locked) },
        DemoteSource it => it with
        {
            IsFailover = fields.Flag(Failover),
            Supersession = ReadSupersession(fields),
            SharedRevision = fields.Number(SharedRevision),
        },
        SetPartner it => it with { Term = ReadPromotion(fields), Partner = ReadPartner(fields) },
        ReinitializeReplica it => it with { Rewinds = fields.Flag(Rewinds) },
        PromoteReplica it => it with { Promotion = ReadPromotion(fields) },
        ForcePromotion it => it with { Promotion = ReadPromotion(fields) },
        _ => operation,
    };

    private static ByteWriter Facts(this ByteWriter writer, Partner? it) =>
        it is null ? writer : writer.Field(Partner, new ByteWriter().Text(it.Name).Fixed64(it.ClusterId).Finish());

    private static Partner? ReadPartner(NumberedFields fields) =>
        fields.Record(Partner, static (ref reader) => new Partner(reader.Text(), reader.Fixed64()));

    private static ByteWriter Facts(this ByteWriter writer, Supersession? it) =>
        it is null ? writer : writer.Field(Supersession, new ByteWriter().Supersession(it).Finish());

    private static Supersession? ReadSupersession(NumberedFields fields) =>
        fields.Record(Supersession, static (ref reader) => reader.Supersession());

    private static ByteWriter Facts(this ByteWriter writer, Promotion? it) =>
        it is null ? writer : writer.Field(Promotion, new ByteWriter().Promotion(it).Finish());

    private static Promotion? ReadPromotion(NumberedFields fields) => fields.Record(Promotion, static (ref reader) => reader.Promotion());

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
        Witness = (ulong?)fields.Number(Witness),
        Problem = report.Problem is { } problem ? problem with { NeedsLogin = fields.Flag(NeedsLogin) } : null,
    };
}
