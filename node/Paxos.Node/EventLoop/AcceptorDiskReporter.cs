using Paxos.Consensus.Messages;
using Paxos.Consensus.Roles;
using Paxos.Primitives;

namespace Paxos.Node.EventLoop;

/// <summary>
/// Polls the acceptor's journal (write-ahead log) and sends changes to the acceptor, which does no I/O itself: whether the disk is full, so
/// that it stops voting on writes, and how far the journal is durable, which is used to detect a disk that was rolled back.
/// </summary>
internal sealed partial class AcceptorDiskReporter(Inbox inbox, ILogger<AcceptorDiskReporter> logger) : ITickObserver
{
    private const int IntervalMilliseconds = 100;

    private bool hasSpace = true;
    private ulong reportedPosition;
    private Instant reportedAt;

    public void AfterTick(HostedRoles roles, Instant now)
    {
        if (now.Since(reportedAt) < IntervalMilliseconds || roles.FindDisk<Acceptor>() is not { } disk)
        {
            return;
        }

        reportedAt = now;
        var acceptor = roles.Find<Acceptor>()!;
        var statistics = disk.Statistics;
        if (hasSpace != (statistics.SpaceError.Length == 0))
        {
            hasSpace = !hasSpace;
            LogSpace(acceptor.Id, hasSpace
                ? "has space again."
                : $"is full: the acceptor stops voting on writes, but still takes part in elections. {statistics.SpaceError}");
            inbox.PostFromHost(acceptor.Id, new DiskSpaceChanged(hasSpace));
        }

        // A journal position is the sequence number of a group commit. NewestGroup is the last position that the acceptor knows of.
        if (statistics.JournalPosition > Math.Max(reportedPosition, acceptor.Disk.NewestGroup))
        {
            reportedPosition = statistics.JournalPosition;
            inbox.PostFromHost(acceptor.Id, new GroupsDurable(reportedPosition));
        }
    }

    [LoggerMessage(3104, LogLevel.Warning, "{Role}: the disk {Change}")]
    private partial void LogSpace(NodeId role, string change);
}
