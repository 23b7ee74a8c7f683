using Paxos.Store.Engine;
using Paxos.Store.Values;
using Paxos.Store.Versions;

namespace Paxos.Serving.Learning.Values;

/// <summary>
/// Garbage-collects value files in small steps. These append-only files hold a learner's large values, and together form the value log. It
/// appends the live values of the files that <see cref="GarbageCollectionRule"/> selects to the value log, along with values that have no
/// file yet. The replicated state does not change. To "place" a value is to append it to that log; a "cold" value is not cached and must be
/// read first.
/// </summary>
/// <remarks>
/// <c>Plan</c> selects the files and starts a pass, which is one scan over the store's values. Each <c>Step</c> copies a few values out of
/// those files. <c>ValueRetention</c> deletes the emptied files later. In a list of files, <c>File</c> is the file's number, and
/// <c>Live</c> the bytes in it that the store still references.
/// </remarks>
internal sealed class ValueGarbageCollector(ServingNode node, AppliedState state, ValueWriter writer, ValueReads reads)
{
    private const int StepBytes = 1 << 20;

    // The selected files that are not deleted yet, each with its live bytes at selection.
    private readonly SortedDictionary<long, long> selectedFiles = [];

    // Files that a pass could not empty because of damaged values. They are skipped, or they would starve the other files.
    private readonly HashSet<long> damagedFiles = [];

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
        files.Sum(file => Math.Max(0, selectedFiles.GetValueOrDefault(file.File) - file.Live));

    /// <summary>Starts a pass if none is running and there is enough garbage.</summary>
    public void Plan(IReadOnlyList<(long File, long Bytes, long Live)> files, DiskSpace space, bool isDiskShort)
    {
        if (scan is { IsOver: false } || isReading)
        {
            return;
        }

        var liveBytesByFile = files.ToDictionary(file => file.File, file => file.Live);
        PruneSelectedFiles(liveBytesByFile);
        var (newFiles, lacksSpace) = GarbageCollectionRule.Plan(files.Where(file => !damagedFiles.Contains(file.File)), space, isDiskShort);
        foreach (var file in newFiles)
        {
            selectedFiles[file] = liveBytesByFile[file];
        }

        IsBlocked = lacksSpace && newFiles.Count == 0;

        // Scan for the values to move: those without a file (address 0), and those in the newly selected files.
        scan = Values.UnplacedCount == 0 && newFiles.Count == 0 ? null
            : Values.Scan((address, _, isMissing) => !isMissing && (address == 0 || newFiles.Contains(ValuePlace.FileOf(address))));
        if (space.IsFull && GarbageCollectionRule.IsWorthwhile(Values.OpenFileGarbageBytes, space.FileBytes))
        {
            // Only closed files are collected, and this one would never fill up while writes are refused.
            Values.Log!.CloseFile();
        }
    }

    /// <summary>Moves the next few values of the current pass, if the write queue has capacity for background work.</summary>
    public void Step()
    {
        if (scan is not { IsOver: false } || isReading || !writer.HasBackgroundCapacity)
        {
            return;
        }

        var uncached = new List<(ValueName Name, ValuePlace Place)>();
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
                uncached.Add((name, value.Cold.Place));
            }
        }

        isReading = uncached.Count > 0;
        if (isReading)
        {
            reads.Read(uncached, values =>
            {
                isReading = false;
                uncached.Zip(values).Where(it => it.Second is not null).ToList().ForEach(it => Values.Place(it.First.Name, it.Second));
            });
        }
    }

    private void PruneSelectedFiles(Dictionary<long, long> liveBytesByFile)
    {
        // A selected file that still has live bytes after its pass contains values that could not be read.
        damagedFiles.UnionWith(selectedFiles.Keys.Where(file => liveBytesByFile.GetValueOrDefault(file) > 0));
        foreach (var file in selectedFiles.Keys.Where(file => !liveBytesByFile.ContainsKey(file) || damagedFiles.Contains(file)).ToList())
        {
            selectedFiles.Remove(file);
        }

        damagedFiles.RemoveWhere(file => Values.MissingCount == 0 || !liveBytesByFile.ContainsKey(file));
    }
}
