using System.Collections.Immutable;
using Paxos.Consensus.Log;
using Paxos.Consensus.Messages;
using Paxos.Store.Values;

namespace Paxos.Serving.Learning.Values;

/// <summary>
/// What a learner's log refers to in its value files: which files it needs, and how many bytes they hold for it. The learner changes it,
/// and any thread may use the public members.
/// </summary>
public sealed class LoggedValues
{
    // The granularity of MeasureAfter, like that of the journal's index.
    private const int ExtentBytes = 4 << 20;

    private readonly SortedDictionary<long, Slot> lastSlotByFile = [];
    private volatile ImmutableList<(Slot Last, long Bytes)> extents = [];
    private long openExtentBytes;
    private Slot trimmedTo;

    // Boxed, because a long cannot be volatile.
    private volatile object writtenTo = 0L;

    /// <summary>The values below this address have reached their files.</summary>
    internal long WrittenTo
    {
        get => (long)writtenTo;
        set => writtenTo = value == WrittenTo ? writtenTo : value;
    }

    /// <summary>Whether some values of a record still wait to be written.</summary>
    public bool IsPending(SeparatedChosenRecord record) => record.Values[^1].Address >= WrittenTo;

    /// <summary>The approximate size of the values of the slots after one.</summary>
    public long MeasureAfter(Slot slot) => extents.Where(extent => extent.Last > slot).Sum(extent => extent.Bytes);

    /// <summary>The last slot of the log that has a value in a file; none if the log does not need the file.</summary>
    internal Slot FindLastSlot(long file) => lastSlotByFile.GetValueOrDefault(file);

    internal void Add(SeparatedChosenRecord record)
    {
        if (record.Slot <= trimmedTo)
        {
            return;
        }

        var file = 0L;
        foreach (var value in record.Values)
        {
            openExtentBytes += value.Length;
            if (ValuePlace.FileOf(value.Address) != file)
            {
                file = ValuePlace.FileOf(value.Address);
                lastSlotByFile[file] = Slot.Max(FindLastSlot(file), record.Slot);
            }
        }

        if (openExtentBytes >= ExtentBytes)
        {
            extents = extents.Add((record.Slot, openExtentBytes));
            openExtentBytes = 0;
        }
    }

    /// <summary>Releases all files, although the log loses the values that the store no longer has in them.</summary>
    internal void ReleaseFiles() => lastSlotByFile.Clear();

    /// <summary>Releases the files that only the slots up to <paramref name="slot"/> need.</summary>
    internal void TrimTo(Slot slot)
    {
        trimmedTo = Slot.Max(trimmedTo, slot);
        extents = extents.RemoveAll(extent => extent.Last <= slot);
        foreach (var (file, _) in lastSlotByFile.Where(entry => entry.Value <= slot).ToList())
        {
            lastSlotByFile.Remove(file);
        }
    }
}
