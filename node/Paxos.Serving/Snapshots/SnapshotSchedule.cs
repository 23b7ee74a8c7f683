using Paxos.Store.Engine;

namespace Paxos.Serving.Snapshots;

/// <summary>
/// Decides after which slots learners make snapshots. It depends on the log and the state alone, so that all learners choose the same
/// slots. Then any of them can provide the chunks of a snapshot, and their states can be compared.
/// </summary>
/// <remarks>
/// Each applied slot (log entry) adds to a byte counter, <c>Growth</c>, and a snapshot is due whenever that crosses a multiple of the
/// interval. The interval is <c>bytesMax</c> for a small store: one of up to twice that size. It grows with a larger store, whose snapshots
/// cost more.
/// </remarks>
/// <param name="slotsMax">The maximum number of slots between two snapshots of a small store.</param>
/// <param name="bytesMax">The maximum growth of the log or store, in bytes, between two snapshots of a small store.</param>
internal sealed class SnapshotSchedule(int slotsMax, long bytesMax)
{
    // A large value that is stored outside snapshots, in a value file, counts as this many bytes of the store's size.
    private const int SeparatedValueWeight = 320;

    // Each slot counts as at least this many bytes, which folds the slot limit into the byte limit. With two separate limits, one snapshot
    // would often directly follow another.
    private readonly long slotBytesMin = (bytesMax + slotsMax - 1) / slotsMax;

    private long storeBytes;

    /// <summary>
    /// The cumulative growth in bytes. Each slot adds the size of its batch or the growth of the store, whichever is more, and at least the
    /// minimum growth of a slot. So the sum is never less than the size of the store.
    /// </summary>
    public long Growth { get; private set; }

    /// <summary>
    /// The store's size for scheduling, where a value that is stored in a value file counts as a few hundred bytes. The log between two
    /// snapshots is then about four times a snapshot, which keeps both write amplification and replay at startup low.
    /// </summary>
    public static long WeightOf(KeyValueStore store) =>
        Math.Min(store.Bytes, store.IndexBytes + (SeparatedValueWeight * store.Values.Count));

    /// <summary>Continues after a restored snapshot.</summary>
    /// <param name="growth">The growth up to its slot.</param>
    /// <param name="bytes">The size of its store.</param>
    public void Restart(long growth, long bytes)
    {
        Growth = growth;
        storeBytes = bytes;
    }

    /// <summary>Adds a slot.</summary>
    /// <param name="batchBytes">The size of its batch.</param>
    /// <param name="bytes">The size of the store after it.</param>
    /// <param name="weight">The store's size as computed by <see cref="WeightOf"/>; null to use <paramref name="bytes"/>.</param>
    /// <returns>Whether a snapshot is due.</returns>
    public bool AddSlot(int batchBytes, long bytes, long? weight = null)
    {
        var previousGrowth = Growth;
        Growth += Math.Max(slotBytesMin, Math.Max(batchBytes, bytes - storeBytes));
        storeBytes = bytes;

        // A snapshot is due whenever Growth crosses a multiple of the interval. The interval doubles until it is at least half of the
        // store's size. If it had to reach the full size, it would double just before each snapshot of a store that only grows.
        var doublings = 0;
        while (doublings < 24 && bytesMax << doublings < (weight ?? bytes) / 2)
        {
            doublings++;
        }

        return Growth / (bytesMax << doublings) != previousGrowth / (bytesMax << doublings);
    }
}
