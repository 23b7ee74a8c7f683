using Paxos.Primitives;

namespace Paxos.Consensus.Placing;

/// <summary>What a leader knows of another proposer that has responded to its polls without a break or a restart.</summary>
internal sealed class Candidate(string name, ulong incarnationId, Instant healthySince)
{
    /// <summary>How many of its round trips are kept.</summary>
    public const int RoundTripsMax = 8;

    private const long SilenceMillisecondsMax = 5_000;

    private readonly Queue<long> roundTrips = new();
    private Instant respondedAt;

    public string Name => name;

    public Instant HealthySince => healthySince;

    public bool IsCurrent(ulong? presentIncarnationId, Instant now) =>
        presentIncarnationId == incarnationId && now.Since(respondedAt) <= SilenceMillisecondsMax;

    public void Add(long roundTrip, Instant now)
    {
        respondedAt = now;
        roundTrips.Enqueue(roundTrip);
        if (roundTrips.Count > RoundTripsMax)
        {
            roundTrips.Dequeue();
        }
    }

    /// <summary>The longest of its last round trips to a quorum; <see cref="long.MaxValue"/> if it has reported fewer.</summary>
    public long FindLongest(int count) => roundTrips.Count < count ? long.MaxValue : roundTrips.TakeLast(count).Max();
}
