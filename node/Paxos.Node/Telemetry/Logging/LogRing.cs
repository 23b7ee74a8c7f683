using System.Security.Cryptography;

namespace Paxos.Node.Telemetry.Logging;

/// <summary>One line of the log, as the ring keeps it and the web UI shows it.</summary>
/// <param name="Sequence">From 1, without gaps, in the order in which the lines were logged.</param>
/// <param name="Time">In UTC.</param>
/// <param name="Category">The type that logged it.</param>
/// <param name="EventId">The log event id; 0 if the message has no id.</param>
/// <param name="Message">The text, followed by the exception's where there was one.</param>
internal sealed record LogLine(long Sequence, DateTimeOffset Time, LogLevel Level, string Category, int EventId, string Message);

/// <summary>What the ring held at one point in time after a given sequence number: the body of <c>/logs</c>.</summary>
/// <param name="Instance">A random id of this run of the process. Sequence numbers of different runs cannot be compared.</param>
/// <param name="First">The sequence of the oldest line kept; <paramref name="Last"/> + 1 if the ring is empty.</param>
/// <param name="Last">The sequence of the newest line; 0 before the first.</param>
/// <param name="Missed">Lines of any level after the requested sequence that the ring no longer keeps.</param>
/// <param name="Lines">The lines, oldest first.</param>
internal sealed record LogPage(string Instance, long First, long Last, long Missed, IReadOnlyList<LogLine> Lines);

/// <summary>
/// The log ring's bounds, each at least 1. The defaults hold some ten minutes of a busy node's Information lines and cost at most 2 MiB of
/// the 120 MiB that an idle node may take, plus what slow readers have not fetched yet (mostly the same line objects).
/// </summary>
internal sealed record LogRingOptions
{
    public int LinesMax { get; init; } = 2_000;

    /// <summary>Estimated bytes of memory that the lines kept may take; the newest line stays whatever its size.</summary>
    public int BytesMax { get; init; } = 2 * 1024 * 1024;

    /// <summary>Characters of one message; the rest is cut off, so that no line can push out all others.</summary>
    public int MessageCharactersMax { get; init; } = 8_192;

    /// <summary>The queue length per live reader. On overflow the oldest lines are dropped, and the reader is told how many.</summary>
    public int SubscriptionLinesMax { get; init; } = 512;

    /// <summary>Live readers at a time; further ones are refused.</summary>
    public int SubscriptionsMax { get; init; } = 64;
}

/// <summary>
/// Keeps the newest lines of this process's log in memory for <c>/view-logs</c>, bounded in lines and in bytes, and passes new ones to live
/// readers. Lines come from every thread and are kept in one order, hence the lock: it is held for a few assignments, never across I/O or
/// an await.
/// </summary>
internal sealed class LogRing : ILoggerProvider
{
    /// <summary>What a line costs besides its message: the record, its text's header and its place in the queue, rounded up.</summary>
    private const int LineOverheadBytes = 128;

    private readonly Lock gate = new();
    private readonly LogRingOptions options;
    private readonly TimeProvider timeProvider;
    private readonly Queue<LogLine> lines = new();
    private readonly List<LogSubscription> subscriptions = [];
    private readonly long[] countsByLevel = new long[(int)LogLevel.None];
    private long lastSequence;
    private long bytes;
    private bool isDisposed;

    public LogRing(LogRingOptions options, TimeProvider timeProvider)
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(options.LinesMax, 1);
        ArgumentOutOfRangeException.ThrowIfLessThan(options.BytesMax, 1);
        ArgumentOutOfRangeException.ThrowIfLessThan(options.MessageCharactersMax, 1);
        ArgumentOutOfRangeException.ThrowIfLessThan(options.SubscriptionLinesMax, 1);
        ArgumentOutOfRangeException.ThrowIfLessThan(options.SubscriptionsMax, 1);
        this.options = options;
        this.timeProvider = timeProvider;
        Instance = Convert.ToHexStringLower(RandomNumberGenerator.GetBytes(4));
    }

    /// <summary>
    /// A random id of this run of the process, 8 hexadecimal digits. It lets a reader detect a restart and read from the beginning.
    /// </summary>
    public string Instance { get; }

    public int SubscriptionsMax => options.SubscriptionsMax;

    public int SubscriptionCount
    {
        get
        {
            lock (gate)
            {
                return subscriptions.Count;
            }
        }
    }

    /// <summary>Estimated bytes of the lines kept.</summary>
    public long Bytes
    {
        get
        {
            lock (gate)
            {
                return bytes;
            }
        }
    }

    public ILogger CreateLogger(string categoryName) => new Category(this, categoryName);

    /// <summary>Adds a line as the newest and drops the oldest beyond the bounds.</summary>
    public void Append(LogLevel level, string category, int eventId, string message)
    {
        var text = Truncate(message);
        lock (gate)
        {
            if (isDisposed)
            {
                return;
            }

            // The time is read inside the lock: a later sequence has an earlier time only where the clock went back.
            var line = new LogLine(++lastSequence, timeProvider.GetUtcNow(), level, category, eventId, text);
            countsByLevel[(int)level]++;
            lines.Enqueue(line);
            bytes += BytesOf(line);
            while (lines.Count > options.LinesMax || (bytes > options.BytesMax && lines.Count > 1))
            {
                bytes -= BytesOf(lines.Dequeue());
            }

            foreach (var subscription in subscriptions)
            {
                subscription.Offer(line);
            }
        }
    }

    /// <summary>
    /// The lines kept whose sequence is above <paramref name="after"/> and whose level is at least <paramref name="level"/>.
    /// </summary>
    public LogPage Read(long after, LogLevel level)
    {
        lock (gate)
        {
            var firstSequence = lastSequence - lines.Count + 1;
            var found = lines.Where(line => line.Sequence > after && line.Level >= level).ToList();
            return new LogPage(Instance, firstSequence, lastSequence, Math.Max(0, firstSequence - after - 1), found);
        }
    }

    /// <summary>Lines logged since the process started, by level.</summary>
    public IReadOnlyList<(LogLevel Level, long Count)> Counts()
    {
        lock (gate)
        {
            return [.. countsByLevel.Select((count, level) => ((LogLevel)level, count))];
        }
    }

    /// <summary>
    /// Starts a live tail: first the lines kept that are above <paramref name="after"/>, then every new one, none twice. Null when there
    /// are <see cref="SubscriptionsMax"/> readers already.
    /// </summary>
    /// <param name="after">The newest line that the reader has; null for a new reader, who has missed nothing.</param>
    public LogSubscription? TrySubscribe(long? after)
    {
        lock (gate)
        {
            if (subscriptions.Count >= options.SubscriptionsMax)
            {
                return null;
            }

            var firstSequence = lastSequence - lines.Count + 1;

            // A sequence beyond the newest line is a caller's error. That caller gets only new lines.
            var startSequence = Math.Min(after + 1 ?? firstSequence, lastSequence + 1);
            var backlog = lines.Where(line => line.Sequence >= startSequence).ToList();
            var subscription = new LogSubscription(this, backlog, startSequence, options.SubscriptionLinesMax);
            subscriptions.Add(subscription);
            if (isDisposed)
            {
                subscription.Complete();
            }

            return subscription;
        }
    }

    /// <summary>Ends all live tails; lines logged from now on are not kept.</summary>
    public void Dispose()
    {
        lock (gate)
        {
            isDisposed = true;
            foreach (var subscription in subscriptions)
            {
                subscription.Complete();
            }
        }
    }

    internal void Unsubscribe(LogSubscription subscription)
    {
        lock (gate)
        {
            subscriptions.Remove(subscription);
        }
    }

    private static int BytesOf(LogLine line) => LineOverheadBytes + (sizeof(char) * line.Message.Length);

    private string Truncate(string message)
    {
        var keptLength = options.MessageCharactersMax;
        if (message.Length <= keptLength)
        {
            return message;
        }

        // Do not split a surrogate pair.
        if (keptLength > 1 && char.IsHighSurrogate(message[keptLength - 1]))
        {
            keptLength--;
        }

        return $"{message.AsSpan(0, keptLength)}… ({message.Length - keptLength} more characters)";
    }

    /// <summary>Writes one category's lines into the ring. The logging configuration decides which levels arrive here at all.</summary>
    private sealed class Category(LogRing ring, string name) : ILogger
    {
        public IDisposable? BeginScope<TState>(TState state)
            where TState : notnull => null;

        public bool IsEnabled(LogLevel logLevel) => logLevel != LogLevel.None;

        public void Log<TState>(
            LogLevel logLevel, EventId eventId, TState state, Exception? exception, Func<TState, Exception?, string> formatter)
        {
            if (IsEnabled(logLevel))
            {
                var message = formatter(state, exception);
                ring.Append(logLevel, name, eventId.Id, exception is null ? message : $"{message}\n{exception}");
            }
        }
    }
}
