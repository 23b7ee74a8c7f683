using System.Globalization;
using Paxos.Primitives.Modes;

namespace Paxos.Store.Formats;

/// <summary>Reads a replica's state and operations of the initial cluster version, which kept some facts in other fields.</summary>
internal static class InitialReplica
{
    public const string NumbersSeparator = ",#";
    public const long ResynchronizedMark = -1;

    private const string LoginPrefix = "a login is required by ";

    // A last page that starts behind every name removes nobody.
    private static readonly string BehindAllNames = new(char.MaxValue, AccessTable.NameBytesMax);

    public static CopiedUsers LockedMark { get; } = new(Version: ulong.MaxValue, At: 0);

    public static ReplicaState Unpack(ReplicaState state)
    {
        var (urls, options) = UnpackOptions(state.OwnUrls);
        return state with
        {
            IsResynchronized = state.CopyRestarts == ResynchronizedMark,
            CopyRestarts = state.CopyRestarts == ResynchronizedMark ? 0 : state.CopyRestarts,
            IsLocked = state.Users == LockedMark,
            Users = state.Users == LockedMark ? default : state.Users,
            IsDemotedByFailover = IsOfFailover(state.DemotedTerm),
            OwnUrls = urls,
            FenceOptions = options,
            Report = Unpack(state.Report),
            Fault = state.Fault is { Revision: < 0 } fault ? fault with { Revision = 0, ApprovedRevision = -fault.Revision } : state.Fault,
        };
    }

    public static ReplicaOperation Unpack(ReplicaOperation operation) => operation switch
    {
        RequestFence it when UnpackOptions(it.OwnUrls) is var (urls, options) => it with { OwnUrls = urls, Options = options },
        ReportProgress it => it with { Report = Unpack(it.Report) },
        ChangeStage it => it with { Report = Unpack(it.Report) },
        CopyUsers { IsLast: true } it when (it.AfterRole, it.AfterUser, it.Copied) == (BehindAllNames, BehindAllNames, LockedMark) =>
            it with { AfterRole = "", AfterUser = "", Copied = default, Locks = true },
        DemoteSource it => it with { IsFailover = IsOfFailover(it.Term) },

        // That version has none of these. Learners of 0.8 answer them as they do any operation that is outside its limits.
        RecordStandby or SetPartnerWait or CopyHistory or SetPartner or RaiseRevision => new ResumeSource(SuccessorId: 0, Term: 0),
        _ => operation,
    };

    // The low bits of a term count fences, and a failover has left them empty.
    private static bool IsOfFailover(long term) => term > 0 && term % (1 << 20) == 0;

    private static FeederReport Unpack(FeederReport report)
    {
        if (report.Problem is { Condition: ReplicaCondition.SourceDenied } it
            && it.Detail.StartsWith(LoginPrefix, StringComparison.Ordinal))
        {
            report = report with { Problem = it with { NeedsLogin = true } };
        }

        return Split(report.Members) is (var members, [var deadline])
            ? report with { Members = members, FenceDeadline = deadline }
            : report;
    }

    // Only a text that is written again with the same bytes has numbers, or the snapshots of learners would differ.
    private static (string Urls, FenceOptions Options) UnpackOptions(string text) =>
        Split(text) is (var urls, [var timeout, (0 or 1) and var promotes, (0 or 1) and var allows])
        && new FenceOptions { TimeoutMilliseconds = timeout, Promotes = promotes == 1, AllowsUnreachable = allows == 1 } is var options
        && options != FenceOptions.Default
            ? (urls, options)
            : (text, FenceOptions.Default);

    private static (string Urls, long[] Numbers) Split(string text) =>
        text.Split(NumbersSeparator) is [var urls, var rest] && Array.ConvertAll(rest.Split(' '), Parse) is var numbers
        && string.Join(' ', numbers) == rest
            ? (urls, numbers)
            : (text, []);

    private static long Parse(string text) => long.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var it) ? it : 0;
}
