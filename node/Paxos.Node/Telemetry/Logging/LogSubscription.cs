using System.Threading.Channels;

namespace Paxos.Node.Telemetry.Logging;

/// <summary>Consecutive lines, as a live reader gets them.</summary>
/// <param name="Missed">Lines just before the first of <paramref name="Lines"/> that were dropped because the reader was too slow.</param>
/// <param name="Lines">At least one line, oldest first.</param>
internal readonly record struct LogBatch(long Missed, IReadOnlyList<LogLine> Lines);

/// <summary>
/// One live reader of the <see cref="LogRing"/>. Lines wait for it in a bounded channel; when that is full, the oldest are dropped, because
/// a tail is read for what is new and logging must never wait for a browser. Not thread-safe on the reader's side.
/// </summary>
/// <param name="earlierLines">The lines that precede the live ones. Only the ring knows them, so only it creates subscriptions.</param>
/// <param name="first">The sequence that the reader should see first.</param>
internal sealed class LogSubscription(LogRing ring, IReadOnlyList<LogLine> earlierLines, long first, int linesMax) : IDisposable
{
    /// <summary>Lines of one batch: what a page can show at once without a noticeable pause.</summary>
    private const int BatchLinesMax = 256;

    private readonly Queue<LogLine> backlog = new(earlierLines);
    private readonly Channel<LogLine> channel = Channel.CreateBounded<LogLine>(new BoundedChannelOptions(linesMax)
    {
        FullMode = BoundedChannelFullMode.DropOldest,
        SingleReader = true,
        SingleWriter = true,
    });

    private long nextSequence = first;
    private LogLine? lineAfterGap;

    /// <summary>Waits until there is something to read; false when logging has ended and no line will follow.</summary>
    public ValueTask<bool> WaitAsync(CancellationToken cancellationToken) =>
        lineAfterGap is not null || backlog.Count > 0
            ? ValueTask.FromResult(true)
            : channel.Reader.WaitToReadAsync(cancellationToken);

    /// <summary>Takes the waiting lines up to the next gap; false when there are none.</summary>
    public bool TryRead(out LogBatch batch)
    {
        var missed = 0L;
        var lines = new List<LogLine>();
        while (lines.Count < BatchLinesMax && TryTake(out var line))
        {
            // Sequence numbers are consecutive, so a gap means that lines were dropped. The line after it starts the next batch.
            if (line.Sequence != nextSequence && lines.Count > 0)
            {
                lineAfterGap = line;
                break;
            }

            missed += line.Sequence - nextSequence;
            nextSequence = line.Sequence + 1;
            lines.Add(line);
        }

        batch = new LogBatch(missed, lines);
        return lines.Count > 0;
    }

    public void Dispose() => ring.Unsubscribe(this);

    /// <summary>Adds a new line. The ring calls this under its lock, so in order of sequence.</summary>
    internal void Offer(LogLine line) => channel.Writer.TryWrite(line);

    /// <summary>No line will follow.</summary>
    internal void Complete() => channel.Writer.TryComplete();

    private bool TryTake([System.Diagnostics.CodeAnalysis.NotNullWhen(true)] out LogLine? line)
    {
        if (lineAfterGap is not null)
        {
            line = lineAfterGap;
            lineAfterGap = null;
            return true;
        }

        return backlog.TryDequeue(out line) || channel.Reader.TryRead(out line);
    }
}
