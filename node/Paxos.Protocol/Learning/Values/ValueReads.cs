using Paxos.Protocol.Messages;
using Paxos.Protocol.Nodes;
using Paxos.Protocol.Store.Values;

namespace Paxos.Protocol.Learning.Values;

/// <summary>Has the host read values, and notes those that turn out to be damaged. Its callers bound what they ask for.</summary>
internal sealed class ValueReads(BaseNode node, AppliedState state)
{
    // The host reads several parts at once, because a disk answers several requests in the time of one.
    private const int Parts = 8;
    private const int PartValuesMax = 16;

    private const int ReportMilliseconds = 1_000;

    private readonly Dictionary<ulong, (Reading Whole, int First)> parts = [];
    private ulong lastNumber;
    private (long File, long Count) unreported;
    private Instant nextReport;

    /// <summary>How many values were found damaged so far.</summary>
    public long Losses { get; private set; }

    /// <summary>How many values were read so far.</summary>
    public long Count { get; private set; }

    /// <summary>Reads some values, at least one.</summary>
    /// <param name="then">Gets them in their order, with null for each that could not be read.</param>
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
                Lose(reading.Values[first + index].Name, reading.Values[first + index].Place);
            }
        }

        if ((reading.Left -= read.Values.Count) == 0)
        {
            reading.Then(reading.Bytes);
        }
    }

    /// <summary>Notes that a value could not be read at a place where it was written.</summary>
    public void Lose(ValueName name, ValuePlace place)
    {
        if (state.Machine.Store.Values.Lose(name, place))
        {
            (Losses, unreported) = (Losses + 1, (place.File, unreported.Count + 1));
        }
    }

    public void Tick()
    {
        if (unreported.Count > 0 && node.Now.HasReached(nextReport))
        {
            node.Report(new ValuesDamaged(unreported.File, unreported.Count));
            (unreported, nextReport) = (default, node.Now.Plus(ReportMilliseconds));
        }
    }

    private sealed record Reading(
        IReadOnlyList<(ValueName Name, ValuePlace Place)> Values, byte[]?[] Bytes, Action<IReadOnlyList<byte[]?>> Then)
    {
        public int Left { get; set; }
    }
}
