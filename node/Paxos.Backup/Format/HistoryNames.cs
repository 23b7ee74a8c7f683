using Paxos.Consensus.Log;

namespace Paxos.Backup.Format;

// These metadata objects carry all their data in their names, so they can be read without an encryption key.

/// <summary>
/// The first object of a history (one timeline of a cluster in a backup archive). It records the parent history, and its presence proves
/// that the archive is mounted.
/// </summary>
/// <param name="Parent">The history that this one was restored or branched from; null if that is not in this archive.</param>
/// <param name="SharedTo">The last slot that this history is known to share with its parent.</param>
/// <param name="ParentEnd">The parent's last slot in the archive when this history began.</param>
/// <param name="Date">When this history started, by the wall clock.</param>
/// <param name="ClusterTime">When this history started, in cluster time (the log's monotonic clock, in milliseconds).</param>
public sealed record HistoryMarker(HistoryId? Parent, Slot SharedTo, Slot ParentEnd, DateTimeOffset Date, long ClusterTime)
{
    public static HistoryMarker? Parse(string name)
    {
        if (NameFields.Parse(name) is not [var parentEnd, var sharedTo, var cluster, var timeline, var date, var clusterTime]
            || NameFields.ToDate(date) is not { } startedAt)
        {
            return null;
        }

        HistoryId? parent = cluster == 0 ? null : new HistoryId(cluster, (uint)timeline);
        return NameFields.IfNamed(new HistoryMarker(parent, new(sharedTo), new(parentEnd), startedAt, (long)clusterTime), name);
    }

    public override string ToString() => NameFields.Format(
        ParentEnd, SharedTo.Number, Parent?.ClusterId ?? 0, Parent?.Timeline ?? 0, NameFields.Of(Date), (ulong)ClusterTime);
}

/// <summary>Metadata of the base backup at a slot. Versions before 0.6.0 wrote no labels.</summary>
/// <param name="ClusterTime">The time from which retention measures the backup's age.</param>
/// <param name="Keys">The number of keys in the store when the upload started.</param>
/// <param name="Uploader">The uploading node's name, which helps users recognise the cluster.</param>
internal sealed record BackupLabel(Slot Slot, long ClusterTime, long Keys, string Uploader)
{
    public static BackupLabel? Parse(string name) =>
        name.Split('.', 2) is [var numbers, var uploader] && NameFields.Parse(numbers) is [var slot, var clusterTime, var keys]
            ? NameFields.IfNamed(new BackupLabel(new(slot), (long)clusterTime, (long)keys, uploader), name)
            : null;

    public override string ToString() => $"{NameFields.Format(Slot, (ulong)ClusterTime, (ulong)Keys)}.{Uploader}";
}

/// <summary>Records a jump in the log's wall-clock dates relative to cluster time, caused by an outage or by setting a clock.</summary>
/// <param name="Before">The date of the last log batch before the jump.</param>
/// <param name="Expected">The date that this slot would have without the jump: Before plus the elapsed cluster time.</param>
/// <param name="After">The date of the batch at this slot.</param>
public sealed record ClockStep(Slot Slot, DateTimeOffset Before, DateTimeOffset Expected, DateTimeOffset After)
{
    /// <summary>The clocks of two leaders may differ by this much.</summary>
    public static readonly TimeSpan Tolerance = TimeSpan.FromSeconds(1);

    /// <summary>The largest drift of a working clock, as a fraction of the elapsed time.</summary>
    public const double DriftMax = 0.001;

    /// <summary>The size of the jump. It is negative for a backward jump, which only a wrong clock causes.</summary>
    public TimeSpan Size => After - Expected;

    public bool IsSignificant => Size.Duration() > Tolerance + ((Expected - Before) * DriftMax);

    public static ClockStep? Parse(string name) => NameFields.Parse(name) is [var slot and > 0, .. var dates]
        && Array.ConvertAll(dates, NameFields.ToDate) is [{ } before, { } expected, { } after]
            ? NameFields.IfNamed(new ClockStep(new(slot), before, expected, after), name)
            : null;

    public override string ToString() => NameFields.Format(Slot, NameFields.Of(Before), NameFields.Of(Expected), NameFields.Of(After));
}
