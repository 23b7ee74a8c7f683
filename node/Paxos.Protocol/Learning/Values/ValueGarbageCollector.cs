using Paxos.Protocol.Nodes;
using Paxos.Protocol.Store.Engine;
using Paxos.Protocol.Store.Values;
using Paxos.Protocol.Store.Versions;

namespace Paxos.Protocol.Learning.Values;

/// <summary>
/// Garbage-collects value files in small steps. It appends the live values of the files that <see cref="GarbageCollectionRule"/> selects to
/// the value log, along with values that have no file yet. The replicated state does not change. To "place" a value is to append it to that
/// log; a "cold" value is not cached and must be read first.
/// </summary>
internal sealed class ValueGarbageCollector(BaseNode node, AppliedState state, ValueWriter writer, ValueReads reads)
{
    private const int StepBytes = 1 << 20;

    // The selected files that are not deleted yet, each with its live bytes at selection.
    private readonly SortedDictionary<long, long> sources = [];

    // Files that a pass could not empty because of damaged values. They are skipped, or they would starve the other files.
    private readonly HashSet<long> damaged = [];

    private ValueScan? scan;
    private bool isReading;

    /// <summary>The bytes that it has written so far.</summary>
    public long WrittenBytes { get; private set; }

    /// <summary>Whether garbage collection is needed but lacks free space.</summary>
    public bool IsBlocked { get; private set; }

    private StoreValues Values => state.Machine.Store.Values;

    /// <summary>Abandons the current pass after the store was replaced.</summary>
    public void Restart() => scan = null;

    /// <summary>The bytes that are on the disk twice, because their old files are not deleted yet.</summary>
    public long CountCopiedBytes(IReadOnlyList<(long File, long Bytes, long Live)> files) =>
        files.Sum(file => Math.Max(0, sources.GetValueOrDefault(file.File) - file.Live));

    /// <summary>Starts a pass if none is running and there is enough garbage.</summary>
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
            // Only closed files are collected, and this one would never fill up while writes are refused.
            Values.Log!.CloseFile();
        }
    }

    public void Step()
    {
        if (scan is not { IsOver: false } || isReading || !writer.HasBackgroundCapacity)
        {
            return;
        }

        var cold = new List<(ValueName Name, ValuePlace Place)>();
        foreach (var (name, value) in scan.Next(Math.Min(StepBytes, node.Options.Values.QueueBytes / 4)))
        {
            writer.UseBackgroundStep();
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
