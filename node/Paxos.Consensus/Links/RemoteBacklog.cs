using Paxos.Primitives;

namespace Paxos.Consensus.Links;

/// <summary>How long a peer's messages wait in its queue to this process, by what its frames report.</summary>
public sealed class RemoteBacklog
{
    // Longer than TCP needs to repair a loss. After that the peer counts as silent, and others may be asked.
    private const long SilenceMilliseconds = 2_000;

    private readonly RecentMaximum recent = new(LinkSender.DelayMemoryMilliseconds);
    private long reported;
    private Instant reportedAt;

    public void OnFrame(long backlogMilliseconds, Instant now)
    {
        recent.Add(AgeAt(now), now);
        reported = backlogMilliseconds;
        reportedAt = now;
    }

    /// <inheritdoc cref="ILinkStatus.DelayFrom"/>
    public long ReadDelay(Instant now) => Math.Max(AgeAt(now), recent.Read(now));

    private long AgeAt(Instant now) => reported > 0 && now.Since(reportedAt) < SilenceMilliseconds ? reported + now.Since(reportedAt) : 0;
}
