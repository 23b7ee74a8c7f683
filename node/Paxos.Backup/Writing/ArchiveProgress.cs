using Paxos.Backup.Format;

namespace Paxos.Backup.Writing;

/// <summary>What an archiver knows and has done, for any thread.</summary>
public sealed record ArchiveProgress
{
    /// <summary>The log's record, with what this learner has done or seen since.</summary>
    public ArchiveRecord Record { get; init; } = new();

    /// <summary>Whether that is more than a memory from before the start: this learner or the uploader has proved it.</summary>
    public bool IsKnown { get; init; }

    /// <summary>Null until it is known.</summary>
    public ArchiveTail? Tail => IsKnown ? Record.Tail : null;

    /// <summary>The finished bases without known damage, oldest first. Only the uploader knows them.</summary>
    public IReadOnlyList<BaseName> Bases { get; init; } = [];

    /// <summary>The findings of verifications, likewise.</summary>
    public IReadOnlyList<CheckName> Checks { get; init; } = [];

    /// <summary>Whether the log names this learner.</summary>
    public bool IsUploader { get; init; }

    /// <summary>Why this learner's last call to the archive failed; null if it did not.</summary>
    public ArchiveFailure? Failure { get; init; }

    /// <summary>How much of a base is uploaded; null while none is under way.</summary>
    public int? BasePercent { get; init; }

    public long UploadedBytes { get; init; }

    /// <summary>How often this learner has found or left a time that cannot be restored.</summary>
    public int GapCount { get; init; }
}

/// <summary>Why calls to the archive fail, and since when they do.</summary>
public sealed record ArchiveFailure(string Reason, DateTimeOffset Since)
{
    public override string ToString() => $"The archive fails since {Reading.Moment.Format(Since)}: {Reason}";
}
