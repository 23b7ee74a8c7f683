using Paxos.Protocol.Nodes;
using Paxos.Protocol.Store.Engine;
using Paxos.Protocol.Store.Values;
using Paxos.Protocol.Store.Versions;

namespace Paxos.Protocol.Learning.Values;

/// <summary>
/// Writes values anew at the end of the files, a step at a time: those that have no file yet, and those in files that are mostly dead. It
/// takes the place of defragmenting. The replicated state does not change.
/// </summary>
internal sealed class ValuePacker(BaseNode node, AppliedState state, ValueWriter writer, ValueReads reads)
{
    private const int StepBytes = 1 << 20;

    private ValueScan? scan;
    private bool isReading;

    /// <summary>The bytes that were written anew so far.</summary>
    public long PackedBytes { get; private set; }

    private StoreValues Values => state.Machine.Store.Values;

    /// <summary>Gives up the pass, which belongs to another store.</summary>
    public void Restart() => scan = null;

    /// <summary>Begins a pass if none runs and one is worth it.</summary>
    public void Plan(IReadOnlyList<(long File, long Bytes, long Live)> files, bool isDiskShort)
    {
        if (scan is { IsOver: false } || isReading)
        {
            return;
        }

        var chosen = PackingRule.Choose([.. files.Where(file => file.Live > 0)], slack: node.Options.Values.FileBytes, isDiskShort);
        scan = Values.UnplacedCount == 0 && chosen.Count == 0 ? null
            : Values.Scan((address, _, isMissing) => !isMissing && (address == 0 || chosen.Contains(ValuePlace.FileOf(address))));
    }

    public void Step()
    {
        if (scan is not { IsOver: false } || isReading || !writer.HasSpareRoom)
        {
            return;
        }

        var cold = new List<(ValueName Name, ValuePlace Place)>();
        foreach (var (name, value) in scan.Next(Math.Min(StepBytes, node.Options.Values.QueueBytes / 4)))
        {
            writer.TakeSpareTurn();
            PackedBytes += value.Length;
            if (value.Cold is null)
            {
                Values.Place(name, bytes: null);
            }
            else
            {
                cold.Add((name, value.Cold.Place));
            }
        }

        isReading = cold.Count > 0;
        if (isReading)
        {
            reads.Read(cold, values =>
            {
                isReading = false;
                cold.Zip(values).Where(it => it.Second is not null).ToList().ForEach(it => Values.Place(it.First.Name, it.Second));
            });
        }
    }
}
