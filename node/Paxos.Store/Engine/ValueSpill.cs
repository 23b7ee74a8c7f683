using Paxos.Store.Values;

namespace Paxos.Store.Engine;

/// <summary>
/// Moves (spills) large values from memory to value files while a store is being loaded, to bound its memory. It blocks on the disk, and no
/// view (immutable copy) of the store may be open. A store that fits into the cache touches no file.
/// </summary>
/// <param name="log">A value log that only this store uses.</param>
/// <param name="cacheBytes">The memory for large values.</param>
public sealed class ValueSpill(ValueLog log, long cacheBytes)
{
    private const int FlushBytes = 1 << 20;

    // Garbage collection runs after this many appended bytes, and tolerates the same amount of garbage.
    private const int GcIntervalBytes = 256 << 20;

    private long appendedAtLastGc;

    /// <summary>The files that it writes.</summary>
    public ValueLog Log => log;

    /// <summary>Writes and evicts values as needed. Call it after each small step of the load.</summary>
    /// <exception cref="ValueWriteException">The values cannot be written, as on a full disk.</exception>
    public void Settle(KeyValueStore store)
    {
        var values = store.Values;
        // On the first cache overflow, start "placing": appending large values to the value log. Address 0 means not yet in a file.
        if (!values.IsPlacing && values.CachedBytes > cacheBytes)
        {
            values.Attach(log);
            values.StartPlacing();
            MoveToLog(values, address => address == 0);
        }

        if (log.WaitingBytes >= FlushBytes)
        {
            Flush(values);
        }

        if (log.AppendedBytes - appendedAtLastGc >= GcIntervalBytes)
        {
            var space = new DiskSpace(log.Files.MeasureFreeBytes() ?? DiskSpace.UnlimitedBytes, 0, SnapshotBytes: 0, GcIntervalBytes);
            var filesToCollect = GarbageCollectionRule.Plan(values.ListFiles(), space, isDiskShort: false).Files;
            MoveToLog(values, address => filesToCollect.Contains(ValuePlace.FileOf(address)));
            foreach (var (file, _, _) in values.ListFiles().Where(file => file.Live == 0))
            {
                log.Remove(file);
                log.Files.Delete(file);
            }

            appendedAtLastGc = log.AppendedBytes;
        }
    }

    /// <summary>Writes all queued values at the end of the load.</summary>
    /// <exception cref="ValueWriteException">The values cannot be written, as on a full disk.</exception>
    public void Finish()
    {
        if (log.Flush() is { Length: > 0 } failure)
        {
            throw new ValueWriteException(failure);
        }
    }

    private void MoveToLog(StoreValues values, Func<long, bool> shouldMove)
    {
        for (var scan = values.Scan((address, _, _) => shouldMove(address)); !scan.IsOver; Flush(values))
        {
            // A cold value is not in memory, and must be read from its old file.
            scan.Next(FlushBytes).ForEach(it => values.Place(it.Name, it.Value.Cold is null ? null : it.Value.Read().ToArray()));
        }
    }

    private void Flush(StoreValues values)
    {
        Finish();
        values.Evict(cacheBytes);
    }
}

/// <summary>Values cannot be written to their files now.</summary>
public sealed class ValueWriteException(string message) : Exception(message);
