using Paxos.Consensus.Gossip;
using Paxos.Primitives;

namespace Paxos.Node.Telemetry.Metering;

/// <summary>Counts the traffic with one peer, and measures the round-trip times of gossip pings (probes) to it. Thread-safe.</summary>
internal sealed class PeerMeter(TimeProvider timeProvider)
{
    /// <summary>
    /// The maximum number of unacknowledged pings tracked. Gossip sends a peer a few per second at most, so this covers any round trip.
    /// </summary>
    public const int ProbesMax = 32;

    /// <summary>Gossip probes one member after the other, so among a hundred each is probed about once a minute.</summary>
    private static readonly TimeSpan RoundTripAgeMax = TimeSpan.FromMinutes(5);

    private readonly Lock gate = new();
    private readonly List<(ulong Sequence, long SentAt)> pendingProbes = [];

    public Counter SentBytes { get; } = new();

    public Counter ReceivedBytes { get; } = new();

    /// <summary>Streams to the peer that broke or could not be opened. Each failure drops the queued messages.</summary>
    public Counter Failures { get; } = new();

    public DurationHistogram RoundTrips { get; } = DurationHistogram.Doubling(firstSeconds: 0.0001, count: 16);

    public RecentMedian MedianRoundTrip { get; } = new(RoundTripAgeMax, timeProvider);

    /// <summary>The round-trip time on which adaptive timeouts are based.</summary>
    public RecentMinimum RecentRoundTrip { get; } = new();

    public void OnSent(Message message, int bytes)
    {
        SentBytes.Add(bytes);
        if (message is Ping ping)
        {
            BeginProbe(ping.Sequence);
        }
    }

    /// <returns>The round trip, if the message is the response to a probe.</returns>
    public TimeSpan? OnReceived(Message message, int bytes)
    {
        ReceivedBytes.Add(bytes);
        if (message is Ack ack && EndProbe(ack.Sequence) is { } roundTrip)
        {
            RoundTrips.Add(roundTrip);
            MedianRoundTrip.Add(roundTrip);
            RecentRoundTrip.Add(roundTrip);
            return roundTrip;
        }

        return null;
    }

    private void BeginProbe(ulong sequence)
    {
        lock (gate)
        {
            // A resent ping keeps its first send time. Otherwise a late ack of the first ping would make a slow link seem fast.
            if (pendingProbes.Exists(probe => probe.Sequence == sequence))
            {
                return;
            }

            if (pendingProbes.Count == ProbesMax)
            {
                pendingProbes.RemoveAt(0);
            }

            pendingProbes.Add((sequence, timeProvider.GetTimestamp()));
        }
    }

    private TimeSpan? EndProbe(ulong sequence)
    {
        lock (gate)
        {
            var index = pendingProbes.FindIndex(probe => probe.Sequence == sequence);
            if (index < 0)
            {
                return null;
            }

            var sentAt = pendingProbes[index].SentAt;
            pendingProbes.RemoveAt(index);
            return timeProvider.GetElapsedTime(sentAt);
        }
    }
}
