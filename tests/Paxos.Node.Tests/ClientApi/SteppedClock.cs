namespace Paxos.Node.Tests.ClientApi;

/// <summary>A clock whose timers fire once, when the test moves it past them.</summary>
internal sealed class SteppedClock : TimeProvider
{
    private readonly List<Alarm> alarms = [];
    private long ticks;

    public override long TimestampFrequency => TimeSpan.TicksPerSecond;

    public override long GetTimestamp() => Interlocked.Read(ref ticks);

    public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period)
    {
        lock (alarms)
        {
            alarms.Add(new Alarm(GetTimestamp() + dueTime.Ticks, () => callback(state)));
            return alarms[^1];
        }
    }

    public void Advance(TimeSpan by)
    {
        List<Alarm> due;
        lock (alarms)
        {
            var now = Interlocked.Add(ref ticks, by.Ticks);
            due = alarms.FindAll(alarm => alarm.At <= now);
            alarms.RemoveAll(alarm => alarm.At <= now);
        }

        due.ForEach(alarm => alarm.Ring?.Invoke());
    }

    private sealed class Alarm(long at, Action ring) : ITimer
    {
        public long At => at;

        public Action? Ring { get; private set; } = ring;

        public bool Change(TimeSpan dueTime, TimeSpan period) => throw new NotSupportedException();

        public void Dispose() => Ring = null;

        public ValueTask DisposeAsync()
        {
            Dispose();
            return ValueTask.CompletedTask;
        }
    }
}
