namespace Paxos.Primitives.Timing;

/// <summary>
/// The clock that a process gives its Paxos roles (acceptor, proposer and so on): monotonic time, minus the time in which the process was
/// stalled by CPU starvation or a signal. Peers' messages may be unread after a stall, so it must not count towards their timeouts.
/// </summary>
/// <param name="start">The monotonic clock when the roles start.</param>
public sealed class RoleClock(Instant start)
{
    /// <summary>How far the time moves from one tick to the next at most.</summary>
    public const long StepMillisecondsMax = 100;

    private Instant tickedAt = start;

    /// <summary>All time that was skipped so far.</summary>
    public long StalledMilliseconds { get; private set; }

    /// <summary>The roles' time at a reading of the monotonic clock.</summary>
    public Instant Read(Instant monotonic) =>
        new(Math.Min(monotonic.Milliseconds - StalledMilliseconds, tickedAt.Milliseconds + StepMillisecondsMax));

    /// <summary>Like <see cref="Read"/>, but for a tick. Any gap beyond <see cref="StepMillisecondsMax"/> is skipped permanently.</summary>
    public Instant Tick(Instant monotonic)
    {
        tickedAt = Read(monotonic);
        StalledMilliseconds = monotonic.Since(tickedAt);
        return tickedAt;
    }
}
