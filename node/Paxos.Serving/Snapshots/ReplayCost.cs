namespace Paxos.Serving.Snapshots;

/// <summary>
/// Asks for a snapshot beside those of the <see cref="SnapshotSchedule"/> when a start would replay the log for long. A short write may
/// sort the whole store, so the bytes of the log do not bound that time. Work is no replicated state, so each learner decides for itself.
/// </summary>
/// <param name="visitsMax">The work after which a small store is due.</param>
internal sealed class ReplayCost(long visitsMax)
{
    // Ordinary writes take no more, and the schedule covers them by their bytes.
    private const int UsualVisitsPerByte = 2;

    // Writing a snapshot takes about a visit for 20 bytes. So these snapshots cost a fifth of the work that causes them.
    private const int StoreBytesPerVisit = 4;

    private long visits;

    /// <summary>Adds a slot, and returns whether a snapshot is due.</summary>
    /// <param name="weight">See <see cref="SnapshotSchedule.WeightOf"/>.</param>
    public bool AddSlot(int batchBytes, long batchVisits, long weight)
    {
        visits += Math.Max(0, batchVisits - ((long)UsualVisitsPerByte * batchBytes));
        return visits >= Math.Max(visitsMax, weight / StoreBytesPerVisit);
    }

    public void Clear() => visits = 0;
}
