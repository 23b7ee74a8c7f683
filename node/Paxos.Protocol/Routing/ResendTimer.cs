using Paxos.Protocol.Nodes;
using Paxos.Protocol.Timing;

namespace Paxos.Protocol.Routing;

/// <summary>
/// Tells a request that may be lost from one that waits in a queue. Requests are served in order, so while earlier ones are answered a
/// request only waits for its turn, and a copy of it would add to the load that delays it (as in TCP: RFC 6298, section 5.3).
/// </summary>
internal sealed class ResendTimer(BaseNode node)
{
    private readonly LatencyEstimate latency = new();
    private ulong lastNumber;
    private (ulong Number, Instant At)? lastAnswer;

    /// <summary>The place of a new request in the order.</summary>
    public ulong NextNumber() => ++lastNumber;

    public void OnSent(PendingRequest request) => request.CountSend(node.Now, FindDelay(request.Sends));

    public void OnAnswered(PendingRequest request)
    {
        lastAnswer = (request.Number, node.Now);
        latency.Add(request.FirstSentAt, node.Now);
    }

    public bool IsLate(PendingRequest request) => node.Now.HasReached(request.SendAt) && !IsQueued(request);

    private bool IsQueued(PendingRequest request) => lastAnswer is { } answer
        && answer.Number < request.Number
        && node.Now.Since(answer.At) < FindDelay(sends: 0);

    private long FindDelay(int sends) => PendingRequest.RetryDelay(node.Options, sends) + (2 * latency.Milliseconds);
}
