using Paxos.Protocol.Messages;
using Paxos.Protocol.Nodes;
using Paxos.Protocol.Store;
using Paxos.Protocol.Store.Engine;
using Paxos.Protocol.Store.Values;

namespace Paxos.Protocol.Learning.Values;

/// <summary>
/// A learner's large values, once its store keeps them apart: puts together the parts that write, read, cache, collect, scrub, repair and
/// delete them. Until then it does nothing.
/// </summary>
internal sealed class ValueKeeper
{
    private const int ShownKeyBytesMax = 256;

    private readonly BaseNode node;
    private readonly AppliedState state;
    private readonly ValueSource source;
    private readonly ValueScrubber scrubber;
    private KeyValueStore store;
    private Instant nextPlan;
    private bool isMeasuring;

    public ValueKeeper(BaseNode node, AppliedState state)
    {
        (this.node, this.state, store) = (node, state, state.Machine.Store);
        Log = new ValueLog(node.Context.ValueFiles ?? new DiscardedValues(), node.Options.Values.FileBytes);
        Log.Adopt(Log.Files.Found);
        store.Values.Attach(Log);
        Writer = new ValueWriter(node, Log);
        Reads = new ValueReads(node, state);
        Mender = new ValueMender(node, state, Writer);
        Waits = new ValueWaits(node, state, Reads, Mender);
        Collector = new ValueCollector(node, state, Writer, Reads);
        Retention = new ValueRetention(node, Log);
        source = new ValueSource(node, state, Reads);
        scrubber = new ValueScrubber(node, state, Reads);
    }

    public ValueLog Log { get; }

    public ValueWriter Writer { get; }

    public ValueReads Reads { get; }

    public ValueMender Mender { get; }

    public ValueWaits Waits { get; }

    public ValueCollector Collector { get; }

    public ValueRetention Retention { get; }

    /// <summary>Whether the host asks to save space, however much is free.</summary>
    public bool SavesSpace { get; set; }

    /// <summary>The disk as it was last measured.</summary>
    public DiskSpace Space { get; private set; } = new() { FreeBytes = DiskSpace.UnlimitedBytes };

    public DiskHeadroom? Headroom { get; private set; }

    /// <summary>Whether space counts for more than work.</summary>
    public bool IsDiskShort => SavesSpace || Space.IsLow;

    /// <summary>Whether writes or garbage collection wait for free space.</summary>
    public bool NeedsSpace => Space.IsFull || Collector.IsBlocked;

    /// <summary>The memory for cached values: most of what the index leaves of the store's. The rest is for views.</summary>
    public long CacheBytes => Math.Min(
        node.Options.Values.CacheBytes,
        node.Options.Views.StoreBytes is > 0 and var room ? Math.Max(0, room - store.IndexBytes) / 4 * 3 : long.MaxValue);

    /// <summary>Whether views keep so many files that the oldest of them should end.</summary>
    public bool AreViewsCostly { get; set; }

    public ValueStatus Status =>
        new(Log.Bytes, CacheBytes, Reads.Count, Collector.WrittenBytes, Reads.Losses, Mender.IsHopeless, Writer.Failure);

    /// <summary>To be called whenever the store may have been replaced, or may have begun to keep its values apart.</summary>
    public void Follow()
    {
        if (!ReferenceEquals(store, state.Machine.Store))
        {
            store = state.Machine.Store;
            store.Values.Attach(Log);
            Mender.Restart();
            Collector.Restart();
            scrubber.Restart();
        }

        if (store.KeepsValuesApart && !store.Values.IsPlacing)
        {
            store.Values.StartPlacing();
            if (store.Values.UnplacedCount > 0)
            {
                node.Report(new ValuesGoApart(store.Values.Count, store.Values.Bytes));
            }
        }
    }

    /// <summary>For a state that the host loads on another thread.</summary>
    public ValueSpill CreateSpill() => new(Log.Branch(), CacheBytes / 3);

    /// <summary>The answer to a read that needs a value which no running learner has.</summary>
    public FailedResult DescribeLoss(ValueName name) => new(
        StoreError.ValueLost,
        $"The value of the key \"{KeyText.Escape(name.Key.Span[..Math.Min(name.Key.Length, ShownKeyBytesMax)])}\" at revision "
        + $"{name.Revision} is damaged on {node.Context.Name}, and no running learner has it. Start the other learners, or write the key "
        + "again and compact, or restore a backup.");

    /// <summary>A view could not read a value. It is read again here, because a view may have an outdated address.</summary>
    /// <returns>Whether the value is lost.</returns>
    public bool Suspect(ValueName name)
    {
        if (store.Values.Find(name)?.Cold is { IsMissing: true } missing)
        {
            Mender.Hurry([missing]);
            return Mender.IsHopeless;
        }

        if (store.Values.FindWritten(name) is { } place)
        {
            Reads.Read([(name, place)], _ => { });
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

        // No file is deleted during a measurement, so that its result fits the list of files.
        if (!isMeasuring && node.Now.HasReached(nextPlan))
        {
            nextPlan = node.Now.Plus(2L * node.Options.ResendMilliseconds);
            Retention.DeleteUnused(store.Values.ListFiles(), oldestView);
            var viewBytesMax = Space.IsFull ? 0 : (IsDiskShort ? 0 : store.Values.Bytes) + (4L * node.Options.Values.FileBytes);
            AreViewsCostly = Retention.ViewBytes > viewBytesMax;
            isMeasuring = true;
            node.SendToHost(new MeasureFreeSpace());
        }

        Reads.Tick();
        Mender.Tick();
        Waits.RetryLacking();
        scrubber.Tick(CacheBytes);
        Flush(isTick: true);
    }

    public void Flush(bool isTick)
    {
        if (!store.Values.IsPlacing)
        {
            return;
        }

        Waits.Flush();
        Collector.Step();
        Writer.Flush(isTick);
        store.Values.EvictReplaced(node.Options.Values.ReplacedBytes);
        // Values that have no file yet cannot leave, and looking at them again after each message would cost much.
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
        Headroom = measured.Bytes is not null && store.KeepsValuesApart ? new DiskHeadroom(Space.WritableBytes, store.Bytes) : null;
        if (store.Values.IsPlacing)
        {
            Collector.Plan(files, Space, IsDiskShort);
        }
    }

    public void OnRequest(NodeId from, ValuesRequest request) => source.OnRequest(from, request);

    public void OnResponse(ValuesResponse response)
    {
        if (Mender.OnResponse(response))
        {
            Waits.RetryLacking();
        }

        Mender.Request();
    }

    public void OnWritten(ValuesWritten written)
    {
        Writer.OnWritten(written);
        Mender.Request();
    }
}
