using Paxos.Primitives;
using Paxos.Serving.Messages;
using Paxos.Store.Values;

namespace Paxos.Serving.Learning.Values;

/// <summary>
/// Reads values from disk asynchronously through the host (the I/O layer), and records damaged ones. Callers limit how much they request. A
/// value's "name" is its key and revision; its "place" is its location in a value file.
/// </summary>
internal sealed class ValueReads(ServingNode node, AppliedState state)
{
    // A read is split into parallel parts, because a disk serves several requests in the time of one.
    private const int ParallelParts = 8;
    private const int PartValuesMax = 16;

    private const int ReportIntervalMilliseconds = 1_000;

    private readonly Dictionary<ulong, (PendingRead PendingRead, int Offset)> pendingParts = [];
    private ulong lastRequestNumber;
    private (long File, long Count) unreportedDamage;
    private Instant nextReportAt;

    /// <summary>How many values were found damaged so far.</summary>
    public long DamagedCount { get; private set; }

    /// <summary>How many values were read so far.</summary>
    public long Count { get; private set; }

    /// <summary>Reads some values, at least one.</summary>
    /// <param name="onComplete">Receives the values in order, with null for each that could not be read.</param>
    public void Read(IReadOnlyList<(ValueName Name, ValuePlace Place)> values, Action<IReadOnlyList<byte[]?>> onComplete)
    {
        var pending = new PendingRead(values, new byte[values.Count][], onComplete) { RemainingCount = values.Count };
        Count += values.Count;
        var valuesPerPart = Math.Min(PartValuesMax, (values.Count + ParallelParts - 1) / ParallelParts);
        foreach (var (index, part) in values.Select(value => value.Place).Chunk(valuesPerPart).Index())
        {
            pendingParts.Add(++lastRequestNumber, (pending, index * valuesPerPart));
            node.SendToHost(new ReadValues(lastRequestNumber, part));
        }
    }

    public void OnRead(ValuesRead read)
    {
        pendingParts.Remove(read.Number, out var part);
        var (pending, offset) = part;
        foreach (var (index, bytes) in read.Values.Index())
        {
            pending.Bytes[offset + index] = bytes;
            if (bytes is null)
            {
                MarkDamaged(pending.Values[offset + index].Name, pending.Values[offset + index].Place);
            }
        }

        if ((pending.RemainingCount -= read.Values.Count) == 0)
        {
            pending.OnComplete(pending.Bytes);
        }
    }

    /// <summary>Records that a value could not be read from its location, so that it is repaired.</summary>
    public void MarkDamaged(ValueName name, ValuePlace place)
    {
        if (state.Machine.Store.Values.MarkDamaged(name, place))
        {
            DamagedCount++;
            unreportedDamage = (place.File, unreportedDamage.Count + 1);
        }
    }

    public void Tick()
    {
        if (unreportedDamage.Count > 0 && node.Now.HasReached(nextReportAt))
        {
            node.Report(new ValuesDamaged(unreportedDamage.File, unreportedDamage.Count));
            unreportedDamage = default;
            nextReportAt = node.Now.Plus(ReportIntervalMilliseconds);
        }
    }

    private sealed record PendingRead(
        IReadOnlyList<(ValueName Name, ValuePlace Place)> Values, byte[]?[] Bytes, Action<IReadOnlyList<byte[]?>> OnComplete)
    {
        public int RemainingCount { get; set; }
    }
}
