namespace Paxos.Protocol.Timing;

/// <summary>
/// The time that a process gives its roles: its monotonic clock without the time in which the process stood still, for lack of processor
/// time or because a signal stopped it. The others' messages may still wait to be read then, so their silence means nothing.
/// </summary>
/// <param name="start">The monotonic clock when the roles start.</param>
public sealed class RoleClock(Instant start)
{
    /// <summary>How far the time moves from one tick to the next at most.</summary>
    public const long StepMillisecondsMax = 100;

    private Instant tickedAt = start;
    private long standstillMilliseconds;

    /// <summary>The roles' time at a reading of the monotonic clock.</summary>
    public Instant Read(Instant monotonic) =>
        new(Math.Min(monotonic.Milliseconds - standstillMilliseconds, tickedAt.Milliseconds + StepMillisecondsMax));

    /// <summary>The same for a tick. What the gap since the last one has beyond a step is left out for good.</summary>
    public Instant Tick(Instant monotonic)
    {
        tickedAt = Read(monotonic);
        standstillMilliseconds = monotonic.Since(tickedAt);
        return tickedAt;
    }
}
