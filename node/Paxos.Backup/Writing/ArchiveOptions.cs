using Paxos.Backup.Format;
using Paxos.Protocol.Log;

namespace Paxos.Backup.Writing;

/// <summary>When an archiver uploads and deletes.</summary>
public sealed record ArchiveOptions
{
    /// <summary>The longest time between two segments while there is something new.</summary>
    public TimeSpan Interval { get; init; } = TimeSpan.FromSeconds(10);

    /// <summary>Every moment of this time can be restored.</summary>
    public TimeSpan Keep { get; init; } = TimeSpan.FromDays(14);

    /// <summary>A base is due when the log since the last one is as large as the store and as this; less replays in seconds.</summary>
    public long BaseLogBytesMin { get; init; } = 256 << 20;

    public TimeSpan BaseInterval { get; init; } = TimeSpan.FromDays(1);

    /// <summary>How often keys, credentials and the archive are read anew, which notices one that somebody has emptied.</summary>
    public TimeSpan RefreshInterval { get; init; } = TimeSpan.FromMinutes(5);

    /// <summary>The oldest base that must stay: the newest one before the time that is kept, and never fewer than two.</summary>
    public BaseName? FindOldestKept(IReadOnlyList<BaseName> bases, DateTimeOffset now) =>
        bases.SkipLast(1).LastOrDefault(name => name.Date <= now - Keep) ?? (bases.Count > 0 ? bases[0] : null);
}

/// <summary>What an archiver knows and has done, for any thread.</summary>
public sealed record ArchiveProgress
{
    /// <summary>Null until the archive was read.</summary>
    public ArchiveTail? Tail { get; init; }

    /// <summary>The finished bases, oldest first.</summary>
    public IReadOnlyList<BaseName> Bases { get; init; } = [];

    /// <summary>The results of <c>backup verify</c>, oldest first.</summary>
    public IReadOnlyList<CheckName> Checks { get; init; } = [];

    /// <summary>Whether this learner uploads; otherwise it looks whether another one does.</summary>
    public bool IsUploader { get; init; }

    /// <summary>How much of a base is uploaded; null while none is under way.</summary>
    public int? BasePercent { get; init; }

    public long UploadedBytes { get; init; }

    /// <summary>The slots that were last given up, because this learner's log no longer had them.</summary>
    public SlotRange? Gap { get; init; }

    public int GapCount { get; init; }
}
