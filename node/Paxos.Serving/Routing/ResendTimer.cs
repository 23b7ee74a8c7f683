using Paxos.Primitives;
using Paxos.Primitives.Timing;

namespace Paxos.Serving.Routing;

/// <summary>
/// Decides when to resend a request. Requests are served in order, so while earlier ones still get responses, a request is queued rather
/// than lost, and resending it would only add load (as in TCP: RFC 6298, section 5.3).
/// </summary>
internal sealed class ResendTimer(ServingNode node)
{
    private readonly LatencyEstimate latency = new();
    private ulong lastNumber;
    private (ulong Number, Instant At)? lastResponse;

    /// <summary>Assigns the next sequence number to a new request.</summary>
    public ulong NextNumber() => ++lastNumber;

    public void OnSent(PendingRequest request) => request.RecordSend(node.Now, ComputeRetryDelay(request.Sends));

    public void OnResponse(PendingRequest request)
    {
        lastResponse = (request.Number, node.Now);
        latency.Add(request.FirstSentAt, node.Now);
    }

    /// <summary>Whether a request's time is over, not counting what it and its response wait on links (rule Q8 in protocol.md).</summary>
    public bool IsLate(PendingRequest request, string receiver, string responder) => node.Now.HasReached(request.SendAt)
        && !IsBehindEarlierRequests(request)
        && node.Now.Since(request.SendAt) >= node.Context.Links.DelayTo(receiver) + node.Context.Links.DelayFrom(responder);

    private bool IsBehindEarlierRequests(PendingRequest request) => lastResponse is { } response
        && response.Number < request.Number
        && node.Now.Since(response.At) < ComputeRetryDelay(sends: 0);

    private long ComputeRetryDelay(int sends) => PendingRequest.RetryDelay(node.Options, sends) + (2 * latency.Milliseconds);
}
