using Paxos.Backup.Format;
using Paxos.Backup.Reading;
using Paxos.Backup.Storage;
using Paxos.Consensus.Log;

namespace Paxos.Backup.Writing;

/// <summary>
/// Reads where the archive ends while a learner's cluster does not serve. What the learner remembers of it may be old, and an archive that
/// still grows shows a majority that serves out of its reach. One instance belongs to one outage.
/// </summary>
public sealed class ArchiveWatch(Func<Archive> open, ulong clusterId, TimeSpan uploadInterval, TimeProvider time)
{
    private static readonly TimeSpan ReadInterval = TimeSpan.FromSeconds(3);

    // Even an idle cluster commits a log entry this often.
    private static readonly TimeSpan IdleTime = TimeSpan.FromSeconds(20);

    // A rare upload must not hold a recovery up for hours.
    private static readonly TimeSpan UploadTimeMax = TimeSpan.FromSeconds(100);

    private volatile ArchiveEnd end = new(ArchiveMotion.Watched);

    // The first reading waits too, so that a start or an election costs none.
    private long readAt = time.GetTimestamp();
    private long? changedAt;
    private Dictionary<HistoryId, Slot> knownEnds = [];

    /// <summary>Any thread may read it.</summary>
    public ArchiveEnd End => end;

    private TimeSpan StillTime => IdleTime + (2 * uploadInterval < UploadTimeMax ? 2 * uploadInterval : UploadTimeMax);

    /// <param name="appliedTo">The learner's last slot. It may itself upload as far as that.</param>
    public void Step(Slot appliedTo)
    {
        if (!time.HasPassed(readAt, ReadInterval))
        {
            return;
        }

        var isOver = time.HasPassed(changedAt, StillTime);
        try
        {
            using var archive = open();
            var catalog = new HistoryCatalog(archive, clusterId, folder => History.Read(folder, knownEnds.GetValueOrDefault(folder.Id)));
            knownEnds = catalog.All.ToDictionary(it => it.Id, it => it.End);
            var history = catalog.Choose(new RestorePoint { ClusterId = clusterId });
            var hasChanged = history.End.Number != end.Slot;
            changedAt = hasChanged ? time.GetTimestamp() : changedAt;
            var motion = (hasChanged, end.Slot) switch
            {
                (true, not null) when history.End > appliedTo => ArchiveMotion.Growing,
                (true, _) => ArchiveMotion.Watched,
                _ when isOver => ArchiveMotion.Still,
                _ => end.Motion == ArchiveMotion.Growing ? ArchiveMotion.Growing : ArchiveMotion.Watched,
            };
            end = new(motion, history.End.Number, history.LastWrite);
        }
        catch (BackupException failure)
        {
            // One failed request must not open the way for a second primary.
            changedAt ??= time.GetTimestamp();
            var motion = time.HasPassed(changedAt, StillTime) && end.Motion != ArchiveMotion.Still ? ArchiveMotion.Unknown : end.Motion;
            end = end with { Motion = motion, Failure = ArchiveFailure.Shorten(failure.Message) };
        }

        readAt = time.GetTimestamp();
    }
}

/// <param name="Slot">The last slot of the history that a restore would take; null until it has been read.</param>
/// <param name="Failure">Why the last reading failed.</param>
public sealed record ArchiveEnd(ArchiveMotion Motion, ulong? Slot = null, DateTimeOffset? LastWrite = null, string? Failure = null);

public enum ArchiveMotion
{
    /// <summary>It is too early to tell.</summary>
    Watched,

    /// <summary>Somebody uploads log entries that this learner lacks.</summary>
    Growing,

    /// <summary>A cluster that serves would have uploaded by now.</summary>
    Still,

    /// <summary>The archive cannot be read.</summary>
    Unknown,
}
