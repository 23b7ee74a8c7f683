using Paxos.Protocol;
using Paxos.Protocol.Gossip;

namespace Paxos.Node.Telemetry.Metering;

/// <summary>Counts the traffic with one other process, and times gossip's probes of it. Thread-safe.</summary>
internal sealed class PeerMeter(TimeProvider timeProvider)
{
    /// <summary>
    /// The maximum number of unacknowledged pings tracked. Gossip sends a peer a few per second at most, so this covers any round trip.
    /// </summary>
    public const int ProbesMax = 32;

    /// <summary>Gossip probes one member after the other, so among a hundred each is probed about once a minute.</summary>
    private static readonly TimeSpan RoundTripAgeMax = TimeSpan.FromMinutes(5);

    private readonly Lock gate = new();
    private readonly List<(ulong Sequence, long SentAt)> unanswered = [];

    public Counter SentBytes { get; } = new();

    public Counter ReceivedBytes { get; } = new();

    /// <summary>Streams that broke or could not be opened; each loses the messages that wait.</summary>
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
            // A probe that is repeated keeps its first time, or a slow link would seem faster by the wait before the repetition.
            if (unanswered.Exists(probe => probe.Sequence == sequence))
            {
                return;
            }

            if (unanswered.Count == ProbesMax)
            {
                unanswered.RemoveAt(0);
            }

            unanswered.Add((sequence, timeProvider.GetTimestamp()));
        }
    }

    private TimeSpan? EndProbe(ulong sequence)
    {
        lock (gate)
        {
            var index = unanswered.FindIndex(probe => probe.Sequence == sequence);
            if (index < 0)
            {
                return null;
            }

            var sentAt = unanswered[index].SentAt;
            unanswered.RemoveAt(index);
            return timeProvider.GetElapsedTime(sentAt);
        }
    }
}
