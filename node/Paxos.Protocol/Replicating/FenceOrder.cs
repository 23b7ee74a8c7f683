using System.Globalization;
using Paxos.Protocol.Store;

namespace Paxos.Protocol.Replicating;

/// <summary>
/// What an administrator has asked of a fence. It is replicated, like the deadline, as a last item in a list of URLs. Nodes of 0.6.0 store
/// and skip that item, so a cluster can still be rolled back after a switch.
/// </summary>
/// <param name="OwnUrls">Where a source of this store follows its successor.</param>
internal sealed record FenceOrder(string OwnUrls)
{
    public const long TimeoutMillisecondsMin = 1_000;
    public const long TimeoutMillisecondsDefault = 30_000;
    public const long TimeoutMillisecondsMax = 3_600_000;

    private const string Separator = ",#";

    /// <summary>The time from the start of the pause to the deadline.</summary>
    public long TimeoutMilliseconds { get; init; } = TimeoutMillisecondsDefault;

    /// <summary>Whether this is a switchover, which the feeder ends by a promotion or an undo.</summary>
    public bool Promotes { get; init; }

    /// <summary>Whether the rehearsal accepts a silent member of etcd, and a source that cannot reach its successor.</summary>
    public bool AllowsUnreachable { get; init; }

    /// <summary>Whether a feeder of 0.6.0 understands it.</summary>
    public bool IsPlain => this == new FenceOrder(OwnUrls);

    public static FenceOrder Of(ReplicaState state) => Split(state.OwnUrls) switch
    {
        (var urls, [var timeout, var promotes, var allows, ..]) =>
            new(urls) { TimeoutMilliseconds = timeout, Promotes = promotes != 0, AllowsUnreachable = allows != 0 },
        var (urls, _) => new(urls),
    };

    /// <summary>The URLs at which etcd must have stopped before the promotion.</summary>
    public static string[] MembersOf(ReplicaState state) => EtcdMembers.Split(Split(state.Report.Members).Urls);

    /// <summary>A complete fence waits for its owner, unless it is part of a switchover.</summary>
    public static bool HasDeadline(ReplicaState state) => state.Stage == ReplicaStage.Fencing || (state.HoldsFence && Of(state).Promotes);

    /// <summary>The milliseconds from a date to the deadline. A fence that 0.6.0 has begun has none left.</summary>
    public static long FindTimeLeft(ReplicaState state, long date) => Split(state.Report.Members).Numbers is [var deadline, ..]
        ? Math.Clamp(deadline - date, 0, Of(state).TimeoutMilliseconds)
        : 0;

    /// <summary>The text for <see cref="ReplicaState.OwnUrls"/>.</summary>
    public string Encode() => IsPlain ? OwnUrls : Join(OwnUrls, TimeoutMilliseconds, Promotes ? 1 : 0, AllowsUnreachable ? 1 : 0);

    /// <summary>The text for <see cref="FeederReport.Members"/>, for a pause that starts at a date.</summary>
    public string EncodeStart(IEnumerable<string> members, long date) => Join(string.Join(',', members), date + TimeoutMilliseconds);

    private static string Join(string urls, params long[] numbers) => urls + Separator + string.Join(' ', numbers);

    private static (string Urls, long[] Numbers) Split(string text) => text.Split(Separator) is [var urls, var numbers]
        ? (urls, Array.ConvertAll(numbers.Split(' '), Parse))
        : (text, []);

    private static long Parse(string text) => long.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var it) ? it : 0;
}
