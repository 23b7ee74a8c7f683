namespace Paxos.Backup.Writing;

/// <summary>The intervals and the retention period of continuous archiving.</summary>
public sealed record ArchiveOptions
{
    /// <summary>The longest time between two log segment uploads while there are new writes.</summary>
    public TimeSpan Interval { get; init; } = TimeSpan.FromSeconds(10);

    /// <summary>The retention period. Every point in time within it can be restored.</summary>
    public TimeSpan Keep { get; init; } = TimeSpan.FromDays(14);

    /// <summary>
    /// A base backup is due when the log written since the previous backup reaches both this size and the store's size. A smaller log
    /// replays in seconds.
    /// </summary>
    public long BaseLogBytesMin { get; init; } = 256 << 20;

    /// <summary>The longest time between two base backups.</summary>
    public TimeSpan BaseInterval { get; init; } = TimeSpan.FromDays(1);

    /// <summary>The longest time between two checks for missing archive objects. Each also reloads keys and credentials.</summary>
    public TimeSpan RefreshInterval { get; init; } = TimeSpan.FromMinutes(5);

    /// <summary>The maximum archiving lag that counts as healthy. It allows for one failed upload, plus the upload time.</summary>
    public TimeSpan LagMax => (2 * Interval) + TimeSpan.FromSeconds(5);

    /// <summary>How long the uploading learner, if it lacks part of the log, waits for a learner that has it to take over.</summary>
    public TimeSpan GapDelay => (3 * Interval) + TimeSpan.FromSeconds(30);
}
