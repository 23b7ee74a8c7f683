using Paxos.Consensus.Gossip;

namespace Paxos.Node.FlowControl.Scheduling;

/// <summary>Remembers whose costly write has last made others wait, here and at other nodes. May be used from any thread.</summary>
internal sealed class CostlyCallers(TimeProvider timeProvider)
{
    // Longer than gossip needs to spread it.
    private static readonly TimeSpan Memory = TimeSpan.FromSeconds(5);
    private static readonly TimeSpan FeltLatency = TimeSpan.FromSeconds(1);

    private volatile Sighting? last;

    /// <summary>The user, or else the address; null if there has been none lately.</summary>
    public string? Latest => last is (var requester, var at) && timeProvider.GetElapsedTime(at) < Memory
        ? requester.User.Length > 0 ? $"the user {requester.User}" : requester.Connection?.Address?.ToString()
        : null;

    /// <summary>How many client nodes have lately had one, by their gossip.</summary>
    public int NodeCount { get; private set; }

    /// <summary>Takes note of a costly write that has finished.</summary>
    public void Observe(Requester requester, TimeSpan latency, bool othersWait)
    {
        if (othersWait || latency >= FeltLatency)
        {
            last = new(requester, timeProvider.GetTimestamp());
        }
    }

    public void Observe(IEnumerable<Member> members) =>
        NodeCount = members.Count(member => member is { IsRunning: true, Health.CostlyCaller: not null });

    private sealed record Sighting(Requester Requester, long At);
}
