using Paxos.Api.Backups;
using Paxos.Backup.Storage;
using Paxos.Store;
using Paxos.Store.Values;

namespace Paxos.Backup.Etcd;

/// <summary>The limits of a new cluster, which may be lower than those of the one that saved a snapshot.</summary>
/// <remarks>
/// Only the newest keys and values count, without the store's overhead. So a cluster that was full still fits its own settings.
/// </remarks>
/// <param name="RequestBytes">The largest request. A longer key and value could never be written again.</param>
/// <param name="QuotaBytes">0 for no quota.</param>
/// <param name="MemoryBytes">The learner's memory for keys and small values. Large values can stay on disk.</param>
public sealed record RestoreLimits(int RequestBytes, long QuotaBytes, long MemoryBytes)
{
    // The most that the encoding of an entry adds to its key and value: four numbers, and two lengths.
    private const int EncodingBytesMax = 64;

    /// <exception cref="BackupException">The snapshot does not fit.</exception>
    public void Check(BackupIndex index)
    {
        // Only an entry that may be too long is read, to learn its exact size.
        var sizes = index.Keys.Where(pair => !index.IsExpired(pair.Value)).Select(pair => (
            pair.Key.Length,
            pair.Value.Place.Length > RequestBytes
                ? index.Read(pair.Value).Value.Length
                : Math.Max(0, pair.Value.Place.Length - pair.Key.Length - EncodingBytesMax)));
        if (FindExcess(sizes) is { } excess)
        {
            throw new BackupException(excess);
        }
    }

    /// <summary>Describes the limit that these entries exceed; null if they exceed none.</summary>
    public string? FindExcess(IEnumerable<(int KeyBytes, long ValueBytes)> entries)
    {
        long largest = 0, total = 0, inMemory = 0;
        foreach (var (keyBytes, valueBytes) in entries)
        {
            largest = Math.Max(largest, keyBytes + valueBytes);
            total += keyBytes + valueBytes;
            inMemory += keyBytes + (valueBytes > ValuePlace.SmallBytesMax ? 0 : valueBytes);
        }

        if (largest > RequestBytes)
        {
            return $"The snapshot has a key and value of {largest} bytes, and a request may have {RequestBytes}. "
                + $"Raise max-request-bytes on all nodes, to {StoreLimits.EntryBytesMax} at most.";
        }

        if (QuotaBytes > 0 && total > QuotaBytes)
        {
            return $"The snapshot's keys and values have at least {total} bytes, and the quota is {QuotaBytes}. "
                + "Raise quota-mebibytes on all nodes.";
        }

        return inMemory <= MemoryBytes ? null
            : $"The snapshot's keys and small values have at least {inMemory} bytes, and this learner's memory holds {MemoryBytes}. "
                + "Give the learners more memory.";
    }
}
