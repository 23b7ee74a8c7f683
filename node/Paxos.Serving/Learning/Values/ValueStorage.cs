using Paxos.Primitives;
using Paxos.Serving.Messages;
using Paxos.Store;
using Paxos.Store.Engine;
using Paxos.Store.Values;

namespace Paxos.Serving.Learning.Values;

/// <summary>
/// A learner's storage for separated values (key-value separation, as in RocksDB's BlobDB). It owns the components that write, read, cache,
/// garbage-collect, scrub, repair and delete value files. It is idle until separation is enabled. To
/// "place" a value is to give it a location in a file. A view is an open point-in-time read.
/// </summary>
internal sealed class ValueStorage
{
    private const int ShownKeyBytesMax = 256;

    private readonly ServingNode node;
    private readonly AppliedState state;
    private readonly ValueSender sender;
    private readonly ValueScrubber scrubber;
    private KeyValueStore store;
    private Instant nextCleanupAt;
    private bool isMeasuring;

    public ValueStorage(ServingNode node, AppliedState state)
    {
        this.node = node;
        this.state = state;
        store = state.Machine.Store;
        Log = new ValueLog(node.Context.ValueFiles ?? new DiscardedValues(), node.Options.Values.FileBytes);
        Log.Adopt(Log.Files.Found);
        store.Values.Attach(Log);
        Writer = new ValueWriter(node, Log);
        Reads = new ValueReads(node, state);
        Repair = new ValueRepair(node, state, Writer);
        Prefetcher = new ValuePrefetcher(node, state, Reads, Repair);
        Collector = new ValueGarbageCollector(node, state, Writer, Reads);
        Retention = new ValueRetention(node, Log, Logged);
        sender = new ValueSender(node, state, Reads);
        scrubber = new ValueScrubber(node, state, Reads);
    }

    public ValueLog Log { get; }

    public LoggedValues Logged { get; } = new();

    public ValueWriter Writer { get; }

    public ValueReads Reads { get; }

    public ValueRepair Repair { get; }

    public ValuePrefetcher Prefetcher { get; }

    public ValueGarbageCollector Collector { get; }

    public ValueRetention Retention { get; }

    /// <summary>Whether the host (the I/O layer) forces low-disk mode, regardless of the measured free space.</summary>
    public bool ForcesLowDiskMode { get; set; }

    /// <summary>The last measurement of disk space.</summary>
    public DiskSpace Space { get; private set; } = new() { FreeBytes = DiskSpace.UnlimitedBytes };

    /// <summary>The disk space available for writes; null if it is unknown, or separation is off.</summary>
    public DiskHeadroom? Headroom { get; private set; }

    /// <summary>Whether disk space is low, so that reclaiming it is worth extra I/O.</summary>
    public bool IsDiskShort => ForcesLowDiskMode || Space.IsLow;

    /// <summary>Whether writes or garbage collection wait for free space.</summary>
    public bool NeedsSpace => Space.IsFull || Collector.IsBlocked;

    /// <summary>The value cache's size: at most three quarters of the store memory that the index leaves. The rest is for views.</summary>
    public long CacheBytes => Math.Min(
        node.Options.Values.CacheBytes,
        node.Options.Views.StoreBytes is > 0 and var storeBytes ? Math.Max(0, storeBytes - store.IndexBytes) / 4 * 3 : long.MaxValue);

    /// <summary>Whether open views pin so many files that the oldest view should be closed.</summary>
    public bool DoViewsPinTooMuch { get; set; }

    public ValueStatus Status =>
        new(Log.Bytes, CacheBytes, Reads.Count, Collector.WrittenBytes, Reads.DamagedCount, Repair.IsUnrecoverable, Writer.Failure);

    /// <summary>
    /// Attaches to the current store. Call it whenever the store may have been replaced, or separation may have been enabled.
    /// </summary>
    public void AttachStore()
    {
        if (!ReferenceEquals(store, state.Machine.Store))
        {
            store = state.Machine.Store;
            store.Values.Attach(Log);
            Repair.Restart();
            Collector.Restart();
            scrubber.Restart();
        }

        if (store.SeparatesValues && !store.Values.IsPlacing)
        {
            store.Values.StartPlacing();
            if (store.Values.UnplacedCount > 0)
            {
                node.Report(new ValuesGoApart(store.Values.Count, store.Values.Bytes));
            }
        }
    }

    /// <summary>Creates the writer that spills large values to disk while the host loads a restore source on another thread.</summary>
    public ValueSpill CreateSpill() => new(Log.Branch(), CacheBytes / 3);

    /// <summary>The error for a read that needs a value which no running learner has.</summary>
    public FailedResult DescribeLoss(ValueName name) => new(
        StoreError.ValueLost,
        $"The value of the key \"{KeyText.Escape(name.Key.Span[..Math.Min(name.Key.Length, ShownKeyBytesMax)])}\" at revision "
        + $"{name.Revision} is damaged on {node.Context.Name}, and no running learner has it. Start the other learners, or write the key "
        + "again and compact, or restore a backup.");

    /// <summary>Rechecks a value that a view could not read, because the view may have had an outdated address.</summary>
    /// <returns>Whether the value is lost.</returns>
    public bool Recheck(ValueName name)
    {
        if (store.Values.Find(name)?.Cold is { IsMissing: true } missing)
        {
            Repair.Prioritize([missing]);
            return Repair.IsUnrecoverable;
        }

        if (store.Values.FindWritten(name) is { } fileLocation)
        {
            // The result is not needed: a failed read marks the value as damaged, which starts its repair.
            Reads.Read([(name, fileLocation)], _ => { });
        }

        return false;
    }

    /// <param name="oldestView">The least <see cref="ValueLog.Generation"/> of the open views.</param>
    public void Tick(long oldestView)
    {
        if (Log.Bytes == 0 && !store.Values.IsPlacing)
        {
            return;
        }

        // No file is deleted during a measurement, so that the result is consistent with the list of files.
        if (!isMeasuring && node.Now.HasReached(nextCleanupAt))
        {
            nextCleanupAt = node.Now.Plus(2L * node.Options.ResendMilliseconds);
            if (Space.IsExhausted || Writer.HasFailed)
            {
                // The log can be fetched again. After a start it holds a second copy of its values, which may be what fills the disk.
                Logged.ReleaseFiles();
            }

            Retention.DeleteUnused(store.Values.ListFiles(), oldestView);
            var viewBytesMax = Space.IsFull ? 0 : (IsDiskShort ? 0 : store.Values.Bytes) + (4L * node.Options.Values.FileBytes);
            DoViewsPinTooMuch = Retention.ViewBytes > viewBytesMax;
            isMeasuring = true;
            node.SendToHost(new MeasureFreeSpace());
        }

        Reads.Tick();
        Repair.Tick();
        Prefetcher.RetryMissing();
        scrubber.Tick(CacheBytes);
        Flush(isTick: true);
    }

    public void Flush(bool isTick)
    {
        Logged.WrittenTo = Log.WrittenTo;
        if (!store.Values.IsPlacing)
        {
            return;
        }

        Prefetcher.Flush();
        Collector.Step();
        Writer.Flush(isTick);
        if (state.IsApplying && store.Values.CachedBytes - (2L * ValueLimits.LoadedBytesMax) < CacheBytes)
        {
            // The paused batch still needs the values that were loaded for it.
            store.Values.EvictReplaced(node.Options.Values.ReplacedBytes + ValueLimits.LoadedBytesMax, evictsEarly: false);
            return;
        }

        store.Values.EvictReplaced(node.Options.Values.ReplacedBytes, evictsEarly: true);
        // Values without a file cannot be evicted, and rescanning them after each message would be expensive.
        if (isTick || store.Values.UnplacedCount == 0)
        {
            store.Values.Evict(Math.Max(CacheBytes, Log.WaitingBytes));
        }
    }

    /// <param name="snapshotBytes">The size of the newest snapshot, without the addresses of its values.</param>
    public void OnMeasured(FreeSpaceMeasured measured, long snapshotBytes)
    {
        isMeasuring = false;
        var files = store.Values.ListFiles();
        Space = new DiskSpace(
            (measured.Bytes ?? DiskSpace.UnlimitedBytes) - Log.WaitingBytes,
            Collector.CountCopiedBytes(files),
            snapshotBytes + (sizeof(long) * store.Values.Count),
            node.Options.Values.FileBytes);
        Headroom = measured.Bytes is not null && store.SeparatesValues ? new DiskHeadroom(Space.WritableBytes, store.Bytes) : null;
        if (store.Values.IsPlacing)
        {
            Collector.Plan(files, Space, IsDiskShort);
        }
    }

    /// <summary>How many bytes of large values may be written into this much free space; negative if the reserve is in use.</summary>
    public long ForeseeGrowthBytes(long freeBytes)
    {
        var growthBytes = (Space with { FreeBytes = freeBytes, FileBytes = node.Options.Values.FileBytes }).WritableBytes;

        // The reserve stops no write before there are value files.
        var unseparatedBytes = node.Options.Values.SeparationThresholdBytes - store.Values.Bytes;
        return store.SeparatesValues ? growthBytes : Math.Max(growthBytes, unseparatedBytes);
    }

    /// <returns>False if the message is not about another learner's values.</returns>
    public bool TryHandle(NodeId from, Message message)
    {
        switch (message)
        {
            case ValuesRequest request:
                sender.OnRequest(from, request);
                return true;
            case ValuesResponse response:
                OnResponse(response);
                return true;
            default:
                return false;
        }
    }

    private void OnResponse(ValuesResponse response)
    {
        if (Repair.OnResponse(response))
        {
            Prefetcher.RetryMissing();
        }

        Repair.Request();
    }

    public void OnWritten(ValuesWritten written)
    {
        Writer.OnWritten(written);
        Repair.Request();
    }
}
