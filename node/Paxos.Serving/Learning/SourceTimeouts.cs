using Paxos.Consensus.Nodes;
using Paxos.Primitives;
using Paxos.Primitives.Timing;

namespace Paxos.Serving.Learning;

/// <summary>
/// Adaptive timeouts for the nodes that a learner fetches from (rule Q2 in protocol.md). Large responses over a slow link or from a slow
/// disk take far longer than a round trip. Late responses are measured too, so a timeout that is too short corrects itself.
/// </summary>
internal sealed class SourceTimeouts(BaseNode node)
{
    // More than the nodes of any cluster, so the table fills up only with departed nodes. It is then cleared.
    private const int SourcesMax = 64;

    private readonly SortedDictionary<NodeId, Source> sources = [];

    /// <summary>Extends a base timeout, which suits a local network, by twice the source's measured latency.</summary>
    public long Stretch(NodeId source, long milliseconds) => milliseconds
        + (2 * Math.Max(node.Membership.RoundTripTo(source.Name), sources.GetValueOrDefault(source)?.Latency.Milliseconds ?? 0));

    /// <summary>Whether a deadline has passed, not counting the time that the response waits on its link (rule Q8).</summary>
    public bool HasPassed(NodeId source, Instant deadline) =>
        node.Now.HasReached(deadline) && node.Now.Since(deadline) >= node.Context.Links.DelayFrom(source.Name);

    public void OnRequest(NodeId to)
    {
        if (!sources.TryGetValue(to, out var source))
        {
            if (sources.Count == SourcesMax)
            {
                sources.Clear();
            }

            sources.Add(to, source = new Source());
        }

        source.PendingSince ??= node.Now;
    }

    public void OnResponse(NodeId from)
    {
        if (sources.GetValueOrDefault(from) is { PendingSince: { } since } source)
        {
            source.Latency.Add(since, node.Now);
            source.PendingSince = null;
        }
    }

    private sealed class Source
    {
        public LatencyEstimate Latency { get; } = new();

        /// <summary>When the oldest unanswered request was sent; null if none is pending.</summary>
        public Instant? PendingSince { get; set; }
    }
}
