using Paxos.Protocol.Timing;

namespace Paxos.Protocol.Nodes;

/// <summary>
/// How long to wait for each node that a learner fetches from (rule Q2). Large answers over a narrow link, or from a slow disk, take far
/// longer than a round trip. Late answers are timed too, so a time-out that is too short corrects itself.
/// </summary>
internal sealed class SourceTimeouts(BaseNode node)
{
    // More than a cluster has; names that come and go are forgotten together.
    private const int SourcesMax = 64;

    private readonly SortedDictionary<NodeId, Source> sources = [];

    /// <summary>The time-out for a source, given that on a local network.</summary>
    public long Stretch(NodeId source, long milliseconds) => milliseconds
        + (2 * Math.Max(node.Membership.RoundTripTo(source.Name), sources.GetValueOrDefault(source)?.Latency.Milliseconds ?? 0));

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

        source.UnansweredSince ??= node.Now;
    }

    public void OnAnswer(NodeId from)
    {
        if (sources.GetValueOrDefault(from) is { UnansweredSince: { } since } source)
        {
            source.Latency.Add(since, node.Now);
            source.UnansweredSince = null;
        }
    }

    private sealed class Source
    {
        public LatencyEstimate Latency { get; } = new();

        public Instant? UnansweredSince { get; set; }
    }
}
