namespace Paxos.Testing;

/// <summary>
/// A clock for what FakeTimeProvider cannot do: code that also waits for a real network sets its timers at unknown moments, so a test
/// waits until one is set and moves the clock to it (<see cref="ToNextTimerAsync"/>). Its timers fire once.
/// </summary>
public sealed class ManualTime : TimeProvider
{
    private readonly Lock _gate = new();
    private readonly List<ManualTimer> _timers = [];
    private DateTimeOffset _now = new(2030, 1, 1, 0, 0, 0, TimeSpan.Zero);
    private TaskCompletionSource _changed = New();

    /// <summary>The source of the time of day, where that must not follow the timers.</summary>
    public Func<DateTimeOffset>? TimeOfDay { get; init; }

    /// <inheritdoc/>
    public override long TimestampFrequency => TimeSpan.TicksPerSecond;

    /// <inheritdoc/>
    public override DateTimeOffset GetUtcNow() => TimeOfDay?.Invoke() ?? new DateTimeOffset(GetTimestamp(), TimeSpan.Zero);

    /// <inheritdoc/>
    public override long GetTimestamp()
    {
        lock (_gate)
        {
            return _now.Ticks;
        }
    }

    /// <inheritdoc/>
    public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period)
    {
        var timer = new ManualTimer(this, () => callback(state));
        timer.Change(dueTime, period);
        return timer;
    }

    /// <summary>Moves the clock; what becomes due runs in order.</summary>
    public void Advance(TimeSpan by)
    {
        DateTimeOffset end;
        lock (_gate)
        {
            end = _now + by;
        }

        while (Take(end) is { } timer)
        {
            timer.Run();
        }
    }

    /// <summary>Waits until some timer is due within a time, and moves the clock to the earliest.</summary>
    public Task ToNextTimerAsync(TimeSpan within) => StepAsync(within, new TaskCompletionSource().Task);

    /// <summary>Moves the clock from timer to timer until a task has ended, or until the test's timeout.</summary>
    /// <param name="task">What is waited for.</param>
    /// <param name="within">The clock waits for a timer that is due within this time.</param>
    /// <param name="pace">The real time between two moves, where others need the processor to get the task done.</param>
    public async Task RunUntilAsync(Task task, TimeSpan within, TimeSpan pace = default)
    {
        using var limit = new CancellationTokenSource(TimeLimits.Kubernetes);
        while (!task.IsCompleted)
        {
            Assert.False(limit.IsCancellationRequested, $"What was waited for had not come by {GetUtcNow():u} of the test's clock.");
            await StepAsync(within, task);
            await Task.WhenAny(task, Task.Delay(pace));
        }

        await task;
    }

    private async Task StepAsync(TimeSpan within, Task ended)
    {
        while (!ended.IsCompleted)
        {
            Task changed;
            TimeSpan? wait;
            lock (_gate)
            {
                wait = _timers.Select(timer => timer.Due - _now).Order().Cast<TimeSpan?>().FirstOrDefault();
                changed = _changed.Task;
            }

            if (wait <= within)
            {
                Advance(wait.Value);
                return;
            }

            await Task.WhenAny(changed, ended).WaitAsync(TimeLimits.Kubernetes);
        }
    }

    private static TaskCompletionSource New() => new(TaskCreationOptions.RunContinuationsAsynchronously);

    private ManualTimer? Take(DateTimeOffset end)
    {
        lock (_gate)
        {
            var first = _timers.Where(timer => timer.Due <= end).MinBy(timer => timer.Due);
            _now = first?.Due ?? end;
            if (first is not null)
            {
                _timers.Remove(first);
            }

            return first;
        }
    }

    private void Set(ManualTimer timer, TimeSpan dueTime)
    {
        lock (_gate)
        {
            _timers.Remove(timer);
            if (dueTime != Timeout.InfiniteTimeSpan)
            {
                timer.Due = _now + dueTime;
                _timers.Add(timer);
            }

            var changed = _changed;
            _changed = New();
            changed.SetResult();
        }
    }

    private sealed class ManualTimer(ManualTime time, Action run) : ITimer
    {
        public DateTimeOffset Due { get; set; }

        public void Run() => run();

        public bool Change(TimeSpan dueTime, TimeSpan period)
        {
            Assert.Equal(Timeout.InfiniteTimeSpan, period);
            time.Set(this, dueTime);
            return true;
        }

        public void Dispose() => time.Set(this, Timeout.InfiniteTimeSpan);

        public ValueTask DisposeAsync()
        {
            Dispose();
            return ValueTask.CompletedTask;
        }
    }
}
