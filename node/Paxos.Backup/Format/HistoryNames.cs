using Paxos.Protocol.Log;

namespace Paxos.Backup.Format;

// Objects whose names are all their content, so that they are read without a key.

/// <summary>The first object of a history. It says where that comes from, and shows that a folder is mounted.</summary>
/// <param name="Parent">The history that it was restored from or has left; null if there is none in this archive.</param>
/// <param name="SharedTo">The parent's last slot that is known to lead here.</param>
/// <param name="ParentEnd">The parent's last slot in the archive when this history began.</param>
/// <param name="Date">When it began.</param>
/// <param name="ClusterTime">The same in cluster time.</param>
public sealed record HistoryMarker(HistoryId? Parent, Slot SharedTo, Slot ParentEnd, DateTimeOffset Date, long ClusterTime)
{
    public static HistoryMarker? Parse(string name)
    {
        if (NameFields.Parse(name) is not [var end, var shared, var cluster, var timeline, var date, var clusterTime]
            || NameFields.ToDate(date) is not { } begun)
        {
            return null;
        }

        HistoryId? parent = cluster == 0 ? null : new HistoryId(cluster, (uint)timeline);
        return NameFields.IfNamed(new HistoryMarker(parent, new(shared), new(end), begun, (long)clusterTime), name);
    }

    public override string ToString() => NameFields.Format(
        ParentEnd, SharedTo.Number, Parent?.ClusterId ?? 0, Parent?.Timeline ?? 0, NameFields.Of(Date), (ulong)ClusterTime);
}

/// <summary>More about the backup of a slot. Those of versions before 0.6.0 have none.</summary>
/// <param name="ClusterTime">By which retention counts its age.</param>
/// <param name="Keys">How many the store had when the upload began.</param>
/// <param name="Uploader">The node's name, by which people recognise the cluster.</param>
public sealed record BackupLabel(Slot Slot, long ClusterTime, long Keys, string Uploader)
{
    public static BackupLabel? Parse(string name) =>
        name.Split('.', 2) is [var numbers, var uploader] && NameFields.Parse(numbers) is [var slot, var clusterTime, var keys]
            ? NameFields.IfNamed(new BackupLabel(new(slot), (long)clusterTime, (long)keys, uploader), name)
            : null;

    public override string ToString() => $"{NameFields.Format(Slot, (ulong)ClusterTime, (ulong)Keys)}.{Uploader}";
}

/// <summary>A slot whose date does not follow from the one before and cluster time: after an outage, or because a clock was set.</summary>
/// <param name="Before">The date of the batch before it.</param>
/// <param name="Expected">That date plus the cluster time between the two.</param>
/// <param name="After">Its own date.</param>
public sealed record ClockStep(Slot Slot, DateTimeOffset Before, DateTimeOffset Expected, DateTimeOffset After)
{
    /// <summary>The clocks of two leaders may differ by this much.</summary>
    public static readonly TimeSpan Tolerance = TimeSpan.FromSeconds(1);

    /// <summary>No working clock gains or loses a larger part of the time.</summary>
    public const double DriftMax = 0.001;

    /// <summary>Negative for a step back, which only a wrong clock causes.</summary>
    public TimeSpan Size => After - Expected;

    public bool IsSignificant => Size.Duration() > Tolerance + ((Expected - Before) * DriftMax);

    public static ClockStep? Parse(string name) => NameFields.Parse(name) is [var slot and > 0, .. var dates]
        && Array.ConvertAll(dates, NameFields.ToDate) is [{ } before, { } expected, { } after]
            ? NameFields.IfNamed(new ClockStep(new(slot), before, expected, after), name)
            : null;

    public override string ToString() => NameFields.Format(Slot, NameFields.Of(Before), NameFields.Of(Expected), NameFields.Of(After));
}
