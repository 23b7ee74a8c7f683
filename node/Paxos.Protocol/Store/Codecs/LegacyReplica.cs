using System.Globalization;

namespace Paxos.Protocol.Store.Codecs;

/// <summary>
/// The adapter for the initial cluster version, whose encodings have no numbered fields and keep some facts in other fields. Each
/// <c>Pack</c> is the exact reverse of its <c>Unpack</c>, so that learners of 0.7.0 write the same bytes. No fact is ever added here.
/// </summary>
internal static class LegacyReplica
{
    private const string NumbersSeparator = ",#";
    private const string LoginPrefix = "a login is required by ";
    private const long ResynchronizedMark = -1;
    private const long FenceCountMask = (1 << 20) - 1;

    private static readonly string BehindAllNames = new(char.MaxValue, AccessTable.NameBytesMax);
    private static readonly CopiedUsers LockedMark = new(Version: ulong.MaxValue, At: 0);

    public static ReplicaState Pack(ReplicaState state) => state with
    {
        CopyRestarts = state.IsResynchronized ? ResynchronizedMark : state.CopyRestarts,
        Users = state.IsLocked ? LockedMark : state.Users,
        OwnUrls = Pack(state.OwnUrls, state.FenceOptions),
        Report = Pack(state.Report),
        Fault = state.Fault is { ApprovedRevision: > 0 } fault ? fault with { Revision = -fault.ApprovedRevision } : state.Fault,
    };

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

    public static ReplicaOperation Pack(ReplicaOperation operation) => operation switch
    {
        RequestFence it => it with { OwnUrls = Pack(it.OwnUrls, it.Options) },
        ReportProgress it => it with { Report = Pack(it.Report) },
        ChangeStage it => it with { Report = Pack(it.Report) },

        // A last page that starts behind every name removes nobody.
        CopyUsers { Locks: true } it => it with { AfterRole = BehindAllNames, AfterUser = BehindAllNames, Copied = LockedMark },
        _ => operation,
    };

    public static ReplicaOperation Unpack(ReplicaOperation operation) => operation switch
    {
        RequestFence it when UnpackOptions(it.OwnUrls) is var (urls, options) => it with { OwnUrls = urls, Options = options },
        ReportProgress it => it with { Report = Unpack(it.Report) },
        ChangeStage it => it with { Report = Unpack(it.Report) },
        CopyUsers { IsLast: true } it when (it.AfterRole, it.AfterUser, it.Copied) == (BehindAllNames, BehindAllNames, LockedMark) =>
            it with { AfterRole = "", AfterUser = "", Copied = default, Locks = true },
        DemoteSource it => it with { IsFailover = IsOfFailover(it.Term) },
        _ => operation,
    };

    /// <summary>
    /// The second command of a failover to this revision. A primary without a history learns of the failover only by its standby's
    /// <see cref="ReplicaState.Term"/>, which this raises to the revision without its low bits.
    /// </summary>
    public static ResumeSource? MarkFailover(long revision) => MarkOf(revision) is > 0 and var mark ? new(SuccessorId: 0, mark) : null;

    /// <summary>The mark of the last failover that a cluster has taken part in; 0 for none. A later jump must pass it.</summary>
    public static long FindFailoverMark(ReplicaState state) => MarkOf(state.Term);

    /// <summary>
    /// The lowest revision for a failover of a cluster without a history; 0 for any. Its mark must be above the revision of the cluster
    /// that made the last mark, and the clock needs ten seconds from one mark to the next.
    /// </summary>
    /// <param name="highest">The highest known revision or mark. A new copy knows of its source's failover only by the revision.</param>
    public static long FindFailoverRevisionMin(ReplicaState state, long highest) =>
        state.History.Last is null && MarkOf(highest) is > 0 and var mark ? mark + (2 * (FenceCountMask + 1)) : 0;

    /// <summary>The term in which a primary is superseded by its former standby's mark; null if it is not.</summary>
    public static long? FindFailover(ReplicaResult own, ulong ownId, ReplicaState other) =>
        other.SourceId == ownId && other.Rules.AcceptsWrites && MarkOf(other.Term) > Math.Max(own.Revision, own.State.Term)
            ? MarkOf(other.Term)
            : null;

    private static long MarkOf(long number) => number & ~FenceCountMask;

    private static bool IsOfFailover(long term) => term > 0 && term == MarkOf(term);

    // A problem that needs a login has the prefix in its text anyway.
    private static FeederReport Pack(FeederReport report) =>
        report.FenceDeadline is { } deadline ? report with { Members = Join(report.Members, deadline) } : report;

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

    private static string Pack(string urls, FenceOptions options) => options == FenceOptions.Default
        ? urls
        : Join(urls, options.TimeoutMilliseconds, options.Promotes ? 1 : 0, options.AllowsUnreachable ? 1 : 0);

    private static (string Urls, FenceOptions Options) UnpackOptions(string text) =>
        Split(text) is (var urls, [var timeout, var promotes, var allows])
        && new FenceOptions { TimeoutMilliseconds = timeout, Promotes = promotes != 0, AllowsUnreachable = allows != 0 } is var options
        && Pack(urls, options) == text
            ? (urls, options)
            : (text, FenceOptions.Default);

    private static string Join(string urls, params long[] numbers) => urls + NumbersSeparator + string.Join(' ', numbers);

    private static (string Urls, long[] Numbers) Split(string text) =>
        text.Split(NumbersSeparator) is [var urls, var rest] && Array.ConvertAll(rest.Split(' '), Parse) is var numbers
        && Join(urls, numbers) == text
            ? (urls, numbers)
            : (text, []);

    private static long Parse(string text) => long.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var it) ? it : 0;
}
