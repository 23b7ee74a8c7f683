using Paxos.Protocol.Messages;
using Paxos.Protocol.Nodes;
using Paxos.Protocol.Store.Values;

namespace Paxos.Protocol.Learning.Values;

/// <summary>
/// Reads values from disk asynchronously through the host (the I/O layer), and records damaged ones. Callers limit how much they request. A
/// value's "name" is its key and revision; its "place" is its location in a value file.
/// </summary>
internal sealed class ValueReads(BaseNode node, AppliedState state)
{
    // A read is split into parallel parts, because a disk serves several requests in the time of one.
    private const int Parts = 8;
    private const int PartValuesMax = 16;

    private const int ReportMilliseconds = 1_000;

    private readonly Dictionary<ulong, (Reading Reading, int First)> parts = [];
    private ulong lastNumber;
    private (long File, long Count) unreported;
    private Instant nextReport;

    /// <summary>How many values were found damaged so far.</summary>
    public long DamagedCount { get; private set; }

    /// <summary>How many values were read so far.</summary>
    public long Count { get; private set; }

    /// <summary>Reads some values, at least one.</summary>
    /// <param name="then">Receives the values in order, with null for each that could not be read.</param>
    public void Read(IReadOnlyList<(ValueName Name, ValuePlace Place)> values, Action<IReadOnlyList<byte[]?>> then)
    {
        var reading = new Reading(values, new byte[values.Count][], then) { Left = values.Count };
        Count += values.Count;
        var length = Math.Min(PartValuesMax, (values.Count + Parts - 1) / Parts);
        foreach (var (index, part) in values.Select(value => value.Place).Chunk(length).Index())
        {
            parts.Add(++lastNumber, (reading, index * length));
            node.SendToHost(new ReadValues(lastNumber, part));
        }
    }

    public void OnRead(ValuesRead read)
    {
        parts.Remove(read.Number, out var part);
        var (reading, first) = part;
        foreach (var (index, bytes) in read.Values.Index())
        {
            reading.Bytes[first + index] = bytes;
            if (bytes is null)
            {
                MarkDamaged(reading.Values[first + index].Name, reading.Values[first + index].Place);
            }
        }

        if ((reading.Left -= read.Values.Count) == 0)
        {
            reading.Then(reading.Bytes);
        }
    }

    /// <summary>Records that a value could not be read from its location, so that it is repaired.</summary>
    public void MarkDamaged(ValueName name, ValuePlace place)
    {
        if (state.Machine.Store.Values.MarkDamaged(name, place))
        {
            DamagedCount++;
            unreported = (place.File, unreported.Count + 1);
        }
    }

    public void Tick()
    {
        if (unreported.Count > 0 && node.Now.HasReached(nextReport))
        {
            node.Report(new ValuesDamaged(unreported.File, unreported.Count));
            unreported = default;
            nextReport = node.Now.Plus(ReportMilliseconds);
        }
    }

    private sealed record Reading(
        IReadOnlyList<(ValueName Name, ValuePlace Place)> Values, byte[]?[] Bytes, Action<IReadOnlyList<byte[]?>> Then)
    {
        public int Left { get; set; }
    }
}
