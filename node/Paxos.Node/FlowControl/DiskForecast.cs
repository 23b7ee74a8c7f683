using Paxos.Disk.Segments;
using Paxos.Node.Disk.Linux;
using Paxos.Serving.Roles;

namespace Paxos.Node.FlowControl;

/// <summary>
/// Foresees the store's size at which a learner's disk stops writes, for the quota that users see. <see cref="LearnerSpace"/> does the
/// stopping, with a cautious figure that rises as the store approaches it.
/// </summary>
internal sealed class DiskForecast
{
    // Under load a journal has the segment that is written, and two that wait for a snapshot or are prepared.
    private const int SegmentsPerJournal = 3;

    // Gossip sends each change to every node.
    private const int ToleranceDivisor = 32;

    private readonly BackgroundMeasurement<Space> space;
    private long storeBytesAtPoll;

    /// <param name="journals">The folders of the process's journals, the learner's first.</param>
    public DiskForecast(IReadOnlyList<string> journals, long segmentBytes) => space = new(() => new Space(
        new DriveInfo(journals[0]).AvailableFreeSpace
        - journals.Sum(folder => Math.Max(0, (SegmentsPerJournal * segmentBytes) - MeasureJournal(folder)))));

    /// <summary>The forecast, in whole MiB and at least one; null before the first measurement.</summary>
    public long? StoreBytes { get; private set; }

    /// <summary>Called once a second on the event loop.</summary>
    public void Update(Learner learner)
    {
        // Each poll returns what the one before has measured.
        if (space.Poll() is { } measured)
        {
            var bytes = Math.Max(1, (storeBytesAtPoll + learner.ForeseeGrowthBytes(measured.FreeBytes)) >> 20) << 20;
            StoreBytes = StoreBytes is { } before && Math.Abs(bytes - before) <= before / ToleranceDivisor ? before : bytes;
        }

        storeBytesAtPoll = learner.Store.Bytes;
    }

    private static long MeasureJournal(string folder) => new DirectoryInfo(folder).EnumerateFiles()
        .Where(file => SegmentFile.IsSegment(file.Name) || SegmentPreparer.IsPrepared(file.Name)).Sum(file => file.Length);

    /// <param name="FreeBytes">What is free once the journals have their full size.</param>
    private sealed record Space(long FreeBytes);
}
