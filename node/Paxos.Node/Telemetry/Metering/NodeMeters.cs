using System.Collections.Concurrent;
using Grpc.Core;
using Paxos.Api.Status;

namespace Paxos.Node.Telemetry.Metering;

/// <summary>
/// The process-wide metrics. Histograms use etcd's buckets, so that alerting rules written for etcd keep working. Thread-safe.
/// </summary>
internal sealed class NodeMeters
{
    /// <summary>Equal to gossip's member limit. Traffic with further processes is not counted.</summary>
    private const int PeersMax = 1_024;

    private readonly ConcurrentDictionary<string, CallMeter> calls = new(StringComparer.Ordinal);
    private readonly ConcurrentDictionary<string, PeerMeter> peers = new(StringComparer.Ordinal);

    /// <summary>The duration of each group commit (write and fsync) of the acceptor's journal.</summary>
    public DurationHistogram AcceptorWrites { get; } = DurationHistogram.Doubling(firstSeconds: 0.001, count: 14);

    /// <summary>The recent median of <see cref="AcceptorWrites"/>. It has no value while the acceptor is idle.</summary>
    public RecentMedian MedianSync { get; } = new(ageMax: TimeSpan.FromMinutes(1), TimeProvider.System);

    /// <summary>The duration of each batched write to the learner's log.</summary>
    public DurationHistogram LearnerWrites { get; } = DurationHistogram.Doubling(firstSeconds: 0.001, count: 14);

    /// <summary>The longest recent run of the event loop.</summary>
    public RecentMaximum LongestStep { get; } = new();

    public WallClock Clock { get; } = new(TimeProvider.System);

    /// <summary>The memory budget for client connections; null without the client role.</summary>
    public CallerMemory? Callers { get; set; }

    public Counter ClientSentBytes { get; } = new();

    public Counter ClientReceivedBytes { get; } = new();

    public Counter LeaderChanges { get; } = new();

    public Counter HealthSuccesses { get; } = new();

    public Counter HealthFailures { get; } = new();

    public IReadOnlyList<CallMeter> Calls => [.. calls.Values.OrderBy(call => call.Method.FullName, StringComparer.Ordinal)];

    public IReadOnlyList<KeyValuePair<string, PeerMeter>> Peers => [.. peers.ToArray().OrderBy(peer => peer.Key, StringComparer.Ordinal)];

    public CallMeter ForCall(IMethod method) => calls.GetOrAdd(method.FullName, new CallMeter(method));

    /// <summary>The recent round trip to a process; zero while none was measured.</summary>
    public TimeSpan RoundTripTo(string name) => peers.TryGetValue(name, out var meter) ? meter.RecentRoundTrip.Value : TimeSpan.Zero;

    public PeerMeter ForPeer(string name)
    {
        if (peers.TryGetValue(name, out var meter))
        {
            return meter;
        }

        if (peers.Count < PeersMax)
        {
            return peers.GetOrAdd(name, new PeerMeter(TimeProvider.System));
        }

        return new PeerMeter(TimeProvider.System);
    }

    public void AddAcceptorWrite(TimeSpan duration)
    {
        AcceptorWrites.Add(duration);
        MedianSync.Add(duration);
    }
}
