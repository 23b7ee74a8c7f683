using Paxos.Primitives;

namespace Paxos.Consensus.Links;

/// <summary>How long a frame took, in milliseconds.</summary>
/// <param name="OneWay">Until it arrived, plus the difference between the two clocks.</param>
internal readonly record struct FrameTime(long RoundTrip, long OneWay);

/// <summary>
/// Tells a connection's distance from its queues. The distance is the time of the fastest frame, and must rise when the route gets longer.
/// </summary>
/// <remarks>
/// Senders that share a bottleneck must not take each other's queues for distance, or each would add its own on top, again and again. So
/// a longer time counts only if a train of frames arrives close together, which shows that the link has capacity to spare.
/// </remarks>
internal sealed class RouteDelay
{
    private const int TrainBytes = 6 << 10;

    // The added delay must be the time of so many trains: more than the senders of a cluster keep in one queue.
    private const int TrainsMin = 30;

    private FrameTime? fastest;
    private (FrameTime First, Instant ReceivedAt, long Bytes)? train;

    public long RoundTrip => fastest?.RoundTrip ?? 0;

    /// <summary>Lets the next frame decide.</summary>
    public void Forget() => fastest = null;

    /// <param name="isProbe">Whether the frame was short, and sent with nothing before it.</param>
    /// <returns>The frame's time in queues.</returns>
    public long Add(FrameTime time, Instant receivedAt, long bytes, bool isProbe)
    {
        if (isProbe)
        {
            train = (time, receivedAt, 0);
        }
        else if (train is { } begun && begun.Bytes + bytes < TrainBytes)
        {
            train = begun with { Bytes = begun.Bytes + bytes };
        }
        else if (train is { } ended)
        {
            var trainMilliseconds = receivedAt.Since(ended.ReceivedAt) + 1;
            fastest = ended.First.RoundTrip - RoundTrip > TrainsMin * trainMilliseconds ? ended.First : fastest;
            train = null;
        }

        var least = fastest ?? time;
        fastest = least = new(Math.Min(least.RoundTrip, time.RoundTrip), Math.Min(least.OneWay, time.OneWay));

        // The round trip includes queues in the other direction, and the one-way time includes the clocks' drift. So the smaller counts.
        return Math.Clamp(time.OneWay - least.OneWay, 0, time.RoundTrip - least.RoundTrip);
    }
}
