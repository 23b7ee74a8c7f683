using Paxos.Serving.Messages;

namespace Paxos.Node.ClientApi.Requests;

/// <summary>How long requests may take, by what the client role has measured.</summary>
/// <param name="WriteTime">The recent latency of writes; zero before the first.</param>
/// <param name="ElectionTimeout">The configured time after which a silent leader is replaced.</param>
/// <param name="IsRoleReady">Whether the client role has a leader and a learner, so that a request will probably succeed.</param>
internal readonly record struct RequestTimeouts(TimeSpan WriteTime, TimeSpan ElectionTimeout, bool IsRoleReady)
{
    /// <summary>
    /// The longest timeout, as in etcd: five seconds, and two elections. It leaves a caller with more time the chance to try another node.
    /// The <see cref="Allowance"/> is added for applications' calls.
    /// </summary>
    public static readonly TimeSpan Maximum = TimeSpan.FromSeconds(7);

    /// <summary>
    /// How long before the caller's deadline the node gives up and responds; at most a fifth of the caller's timeout is used for this. The
    /// caller's timer started before the request arrived, so without a margin it would see only "deadline exceeded" and not the reason.
    /// </summary>
    public static readonly TimeSpan ResponseMargin = TimeSpan.FromSeconds(1);

    // A write may wait four times: for a full pipeline, for its session to open, for a metadata sync, and for its own batch's sync.
    private const int WriteLatencyFactor = 4;
    private const long AllowanceSecondsMax = 30;

    // A write takes about 3 s with syncs of 1 s and round trips of 400 ms.
    private static readonly TimeSpan UnmeasuredAllowance = TimeSpan.FromSeconds(WriteLatencyFactor * 3);

    /// <summary>
    /// The extra time on a slow cluster: a multiple of the recent write latency, plus twice the amount by which the election timeout
    /// exceeds etcd's default. Rounded down to seconds, so it is zero on a fast cluster.
    /// </summary>
    public TimeSpan Allowance => TimeSpan.FromSeconds(
        Math.Min((long)(WriteLatencyFactor * WriteTime.TotalSeconds), AllowanceSecondsMax)
        + Math.Max(0, (long)(2 * (ElectionTimeout.TotalSeconds - 1))));

    /// <summary>How long requests in flight may take when the process stops. The whole stop must fit into a pod's grace period.</summary>
    public TimeSpan Drain => TimeSpan.FromSeconds(Math.Min(2 + Allowance.TotalSeconds, 6));

    /// <summary>What is left of a timeout. A request with none left is still tried.</summary>
    public static TimeSpan Left(TimeSpan timeout, TimeSpan elapsed) =>
        TimeSpan.FromTicks(Math.Max(TimeSpan.TicksPerMillisecond, (timeout - elapsed).Ticks));

    /// <summary>A caller's time less the <see cref="ResponseMargin"/>.</summary>
    public static TimeSpan WithoutMargin(TimeSpan callerTime) =>
        callerTime - (callerTime / 5 < ResponseMargin ? callerTime / 5 : ResponseMargin);

    /// <summary>
    /// Until a write's latency has been measured, the cluster is assumed to be slow: otherwise a timeout that is too short for the first
    /// write would never grow.
    /// </summary>
    public TimeSpan AllowanceFor(RequestKind kind) =>
        Allowance + (kind == RequestKind.Write && WriteTime == TimeSpan.Zero && IsRoleReady ? UnmeasuredAllowance : TimeSpan.Zero);

    /// <summary>
    /// The store's timeout for a caller who waits this long. It normally ends earlier, so that the reason for a failure arrives in time. A
    /// very short one is not shortened if the request will probably succeed.
    /// </summary>
    public TimeSpan ForCaller(TimeSpan callerTime, RequestKind kind)
    {
        var storeTime = callerTime < ResponseMargin && IsRoleReady ? callerTime + ResponseMargin : WithoutMargin(callerTime);
        return TimeSpan.FromTicks(Math.Clamp(storeTime.Ticks, TimeSpan.TicksPerMillisecond, (Maximum + AllowanceFor(kind)).Ticks));
    }
}
