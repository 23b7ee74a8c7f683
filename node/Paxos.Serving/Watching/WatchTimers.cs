using Paxos.Primitives;

namespace Paxos.Serving.Watching;

/// <summary>The timers of a <see cref="WatchHub"/>, driven by the time that its host passes in.</summary>
internal sealed class WatchTimers
{
    private readonly SortedSet<WatchTimer> timers = new(Comparer<WatchTimer>.Create(
        static (one, other) => (one.Due, one.Number).CompareTo((other.Due, other.Number))));

    private long lastTimerNumber;

    public Instant Now { get; set; }

    public Instant? Next => timers.Min?.Due;

    public WatchTimer After(long milliseconds, Action action)
    {
        var timer = new WatchTimer(Now.Plus(milliseconds), ++lastTimerNumber, action);
        timers.Add(timer);
        return timer;
    }

    public void Cancel(WatchTimer? timer)
    {
        if (timer is not null)
        {
            timers.Remove(timer);
        }
    }

    public void RunDue()
    {
        while (timers.Min is { } first && Now.HasReached(first.Due))
        {
            timers.Remove(first);
            first.Action();
        }
    }
}

internal sealed record WatchTimer(Instant Due, long Number, Action Action);
