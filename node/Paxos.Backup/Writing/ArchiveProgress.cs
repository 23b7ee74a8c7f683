using Paxos.Backup.Format;

namespace Paxos.Backup.Writing;

/// <summary>
/// An immutable snapshot of an archiver's state and counters, which any thread may read. The uploader is the one learner elected to write
/// to the backup archive.
/// </summary>
public sealed record ArchiveProgress
{
    /// <summary>The archiving state that learners share through the log, updated with what this learner has done or seen since.</summary>
    public ArchiveRecord Record { get; init; } = new();

    /// <summary>Whether this learner or the uploader has checked the record against the archive since this process started.</summary>
    public bool IsKnown { get; init; }

    /// <summary>The newest base backup and the end of the archived log; null until <see cref="IsKnown"/>.</summary>
    public ArchiveTail? Tail => IsKnown ? Record.Tail : null;

    /// <summary>The finished base backups without known damage, oldest first. Only the uploader knows them.</summary>
    public IReadOnlyList<BaseName> Bases { get; init; } = [];

    /// <summary>The verification records. Only the uploader knows them.</summary>
    public IReadOnlyList<CheckName> Checks { get; init; } = [];

    /// <summary>Whether the replicated record names this learner as the uploader.</summary>
    public bool IsUploader { get; init; }

    /// <summary>Why this learner's last call to the archive failed; null if it did not.</summary>
    public ArchiveFailure? Failure { get; init; }

    /// <summary>How much of a base backup is uploaded; null while none is in progress.</summary>
    public int? BasePercent { get; init; }

    public long UploadedBytes { get; init; }

    /// <summary>How many gaps in the recovery window this learner has found or caused.</summary>
    public int GapCount { get; init; }
}

/// <summary>Why calls to the archive fail, and since when they do.</summary>
public sealed record ArchiveFailure(string Reason, DateTimeOffset Since)
{
    // A server's error text is replicated through the log, and so ends up in the archive.
    private const int LengthMax = 1_000;

    public override string ToString() => $"The archive has been failing since {Reading.Moment.Format(Since)}: {Reason}";

    internal static string Shorten(string reason) => string.Concat(reason.EnumerateRunes().Take(LengthMax));
}
