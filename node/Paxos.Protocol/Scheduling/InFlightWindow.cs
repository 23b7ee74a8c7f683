namespace Paxos.Protocol.Scheduling;

/// <summary>
/// How many bytes of requests may be under way. Whatever is under way is served in order, so a newcomer waits for all of it. The window
/// grows while answers come nearly as fast as ever and shrinks when they are later, so it suits slow disks and long distances too.
/// </summary>
public sealed class InFlightWindow(FastestAnswer fastest)
{
    /// <summary>Enough for some 300 small requests, which fill the batches of a small machine.</summary>
    public const long BytesMin = 128 << 10;

    /// <summary>What a leader has in flight at most.</summary>
    public const long BytesMax = 4 << 20;

    /// <summary>So many requests are under way whatever their size, so that network and disks work at the same time.</summary>
    public const int CountMin = 4;

    /// <summary>The commands of two sessions.</summary>
    public const int CountMax = 2_048;

    // Under load a request waits for the batch before its own, and for a queue of this length.
    private const int FastestTimes = 2;
    private static readonly TimeSpan QueueTime = TimeSpan.FromMilliseconds(10);

    // A window grows only with answers. Where each takes a second, a small one would hold a burst back until its requests time out.
    private const long BytesPerSecondMin = 1 << 20;

    private long bytes;
    private long growth;

    /// <summary>The present size.</summary>
    public long Limit => Math.Min(Floor + growth, BytesMax);

    /// <summary>How many requests are under way.</summary>
    public int Count { get; private set; }

    /// <summary>Whether one more request may leave, of any size.</summary>
    public bool HasRoom => Count < CountMin || (bytes < Limit && Count < CountMax);

    private long Floor => Math.Clamp((long)(BytesPerSecondMin * fastest.Latency.TotalSeconds), BytesMin, BytesMax);

    /// <summary>A request leaves.</summary>
    public void Add(long size) => (Count, bytes) = (Count + 1, bytes + size);

    /// <summary>A request is over.</summary>
    public void Remove(long size) => (Count, bytes) = (Count - 1, bytes - size);

    /// <summary>Adapts the size to an answer. The answers of one window change it by a quarter upwards, or by half downwards.</summary>
    /// <param name="isHeldBack">Whether requests wait for room; a window that is not used does not grow.</param>
    public void OnAnswer(long size, TimeSpan sentAt, TimeSpan now, bool isHeldBack)
    {
        var latency = now - sentAt;
        var target = (FastestTimes * fastest.Add(latency, now)) + QueueTime;
        growth = Math.Clamp(growth + (latency > target ? -size / 2 : isHeldBack ? size / 4 : 0), 0, BytesMax - Floor);
    }
}
