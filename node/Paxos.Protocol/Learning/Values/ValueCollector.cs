using Paxos.Protocol.Nodes;
using Paxos.Protocol.Store.Engine;
using Paxos.Protocol.Store.Values;
using Paxos.Protocol.Store.Versions;

namespace Paxos.Protocol.Learning.Values;

/// <summary>
/// The garbage collection of value files. It writes values at the end of the files, a step at a time: those that have no file yet, and
/// those of the files that <see cref="GarbageCollectionRule"/> chooses. The replicated state does not change.
/// </summary>
internal sealed class ValueCollector(BaseNode node, AppliedState state, ValueWriter writer, ValueReads reads)
{
    private const int StepBytes = 1 << 20;

    // The chosen files that are not deleted yet, each with the live bytes that it had.
    private readonly SortedDictionary<long, long> sources = [];

    // Files that a pass could not empty, because values in them are damaged. They must not take the turn of the others again and again.
    private readonly HashSet<long> damaged = [];

    private ValueScan? scan;
    private bool isReading;

    /// <summary>The bytes that it has written so far.</summary>
    public long WrittenBytes { get; private set; }

    /// <summary>Whether it has work, and no free space for it.</summary>
    public bool IsBlocked { get; private set; }

    private StoreValues Values => state.Machine.Store.Values;

    /// <summary>Gives up the pass, which belongs to another store.</summary>
    public void Restart() => scan = null;

    /// <summary>The bytes that are on the disk twice, because their old files are not deleted yet.</summary>
    public long CountCopiedBytes(IReadOnlyList<(long File, long Bytes, long Live)> files) =>
        files.Sum(file => Math.Max(0, sources.GetValueOrDefault(file.File) - file.Live));

    /// <summary>Begins a pass if none runs and one is worth it.</summary>
    public void Plan(IReadOnlyList<(long File, long Bytes, long Live)> files, DiskSpace space, bool isDiskShort)
    {
        if (scan is { IsOver: false } || isReading)
        {
            return;
        }

        var live = files.ToDictionary(file => file.File, file => file.Live);
        ForgetSources(live);
        var (chosen, lacksSpace) = GarbageCollectionRule.Plan(files.Where(file => !damaged.Contains(file.File)), space, isDiskShort);
        foreach (var file in chosen)
        {
            sources[file] = live[file];
        }

        IsBlocked = lacksSpace && chosen.Count == 0;
        scan = Values.UnplacedCount == 0 && chosen.Count == 0 ? null
            : Values.Scan((address, _, isMissing) => !isMissing && (address == 0 || chosen.Contains(ValuePlace.FileOf(address))));
        if (space.IsFull && GarbageCollectionRule.IsWorthwhile(Values.OpenFileGarbageBytes, space.FileBytes))
        {
            // Only closed files are collected, and no write comes that would fill this one.
            Values.Log!.CloseFile();
        }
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
            WrittenBytes += value.Length;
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

    private void ForgetSources(Dictionary<long, long> live)
    {
        damaged.UnionWith(sources.Keys.Where(file => live.GetValueOrDefault(file) > 0));
        foreach (var file in sources.Keys.Where(file => !live.ContainsKey(file) || damaged.Contains(file)).ToList())
        {
            sources.Remove(file);
        }

        damaged.RemoveWhere(file => Values.MissingCount == 0 || !live.ContainsKey(file));
    }
}
