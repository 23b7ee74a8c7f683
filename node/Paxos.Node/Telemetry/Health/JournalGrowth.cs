namespace Paxos.Node.Telemetry.Health;

/// <summary>
/// Measures how fast an acceptor's journal (its WAL) grows, to predict when its disk is full while old entries cannot be deleted
/// ("trimmed"). The status and the health summary show the prediction.
/// </summary>
internal sealed class JournalGrowth
{
    private const long WindowMilliseconds = 5 * 60_000;

    // Each size with the time at which it was first seen, because the journal may grow in steps that are further apart than the window.
    private readonly List<(long SeenAt, long Bytes)> sizeSamples = [];

    /// <summary>Records the journal's size, about once a second.</summary>
    public void Add(long nowMilliseconds, long bytes)
    {
        if (sizeSamples is [.., var last] && bytes <= last.Bytes)
        {
            if (bytes == last.Bytes)
            {
                return;
            }

            sizeSamples.Clear();
        }

        sizeSamples.Add((nowMilliseconds, bytes));
        while (sizeSamples.Count > 2 && nowMilliseconds - sizeSamples[0].SeenAt > WindowMilliseconds)
        {
            sizeSamples.RemoveAt(0);
        }
    }

    /// <summary>
    /// The free space that the journal can use on a disk that it shares with a learner (a replica of the store). Writes stop when only the
    /// space that the learner keeps in reserve is left, long before the disk is full, and the journal takes a whole segment at a time.
    /// </summary>
    /// <param name="writableBytes">The free space beyond the learner's reserve; null if the learner has no value files.</param>
    public static long FreeBesideLearner(long freeBytes, long? writableBytes, long snapshotBytes, long segmentBytes) =>
        // Without value files, the reserve is estimated as two snapshots and one journal segment.
        Math.Min(freeBytes, writableBytes ?? (freeBytes - (2 * snapshotBytes) - segmentBytes)) - segmentBytes;

    /// <summary>The time until the free bytes are used, at most a year; null if the journal has not grown since it was trimmed.</summary>
    public TimeSpan? FindTimeLeft(long nowMilliseconds, long freeBytes) => sizeSamples is [var first, .., var last]
        ? TimeSpan.FromMilliseconds(Math.Min(
            (double)freeBytes * (nowMilliseconds - first.SeenAt) / (last.Bytes - first.Bytes), TimeSpan.FromDays(365).TotalMilliseconds))
        : null;
}
