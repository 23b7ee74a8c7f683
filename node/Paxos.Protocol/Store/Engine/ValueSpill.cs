using Paxos.Protocol.Store.Values;

namespace Paxos.Protocol.Store.Engine;

/// <summary>
/// Keeps the memory of a store that is being loaded within a bound, on a thread that may wait for the disk. No view of the store may be
/// open meanwhile. A store that stays within the bound touches no file.
/// </summary>
/// <param name="log">Belongs to this store alone.</param>
/// <param name="cacheBytes">The memory for large values.</param>
public sealed class ValueSpill(ValueLog log, long cacheBytes)
{
    private const int StepBytes = 1 << 20;

    // Files are looked at after so many bytes, and as much garbage is not worth collecting.
    private const int CollectionBytes = 256 << 20;

    private long collectedAt;

    /// <summary>The files that it writes.</summary>
    public ValueLog Log => log;

    /// <summary>To be called after each small part of the load.</summary>
    /// <exception cref="ValueWriteException">The disk takes no more.</exception>
    internal void Settle(KeyValueStore store)
    {
        var values = store.Values;
        if (!values.IsPlacing && values.CachedBytes > cacheBytes)
        {
            values.Attach(log);
            values.StartPlacing();
            Place(values, address => address == 0);
        }

        if (log.WaitingBytes >= StepBytes)
        {
            Flush(values);
        }

        if (log.AppendedBytes - collectedAt >= CollectionBytes)
        {
            var space = new DiskSpace(log.Files.MeasureFreeBytes() ?? DiskSpace.UnlimitedBytes, 0, SnapshotBytes: 0, CollectionBytes);
            var chosen = GarbageCollectionRule.Plan(values.ListFiles(), space, isDiskShort: false).Files;
            Place(values, address => chosen.Contains(ValuePlace.FileOf(address)));
            foreach (var (file, _, _) in values.ListFiles().Where(file => file.Live == 0))
            {
                log.Remove(file);
                log.Files.Delete(file);
            }

            collectedAt = log.AppendedBytes;
        }
    }

    /// <summary>Ends the load: every value that has an address is in its file.</summary>
    /// <exception cref="ValueWriteException">The disk takes no more.</exception>
    public void Finish()
    {
        if (log.Flush() is { Length: > 0 } failure)
        {
            throw new ValueWriteException(failure);
        }
    }

    private void Place(StoreValues values, Func<long, bool> isWanted)
    {
        for (var scan = values.Scan((address, _, _) => isWanted(address)); !scan.IsOver; Flush(values))
        {
            scan.Next(StepBytes).ForEach(it => values.Place(it.Name, it.Value.Cold is null ? null : it.Value.Read().ToArray()));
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
