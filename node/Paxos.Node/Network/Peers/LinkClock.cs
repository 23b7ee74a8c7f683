using Paxos.Primitives;

namespace Paxos.Node.Network.Peers;

/// <summary>The monotonic time by which links are measured.</summary>
internal sealed class LinkClock(TimeProvider timeProvider)
{
    private readonly long startedAt = timeProvider.GetTimestamp();

    public Instant Now => new(timeProvider.GetElapsedTime(startedAt).Ticks / TimeSpan.TicksPerMillisecond);
}
