using Paxos.Node.FlowControl;
using Paxos.Node.FlowControl.Scheduling;
using Paxos.Node.Telemetry.Metering;
using Paxos.Serving.FlowControl;
using Paxos.Serving.Messages;
using Paxos.Store;
using Paxos.Store.Codecs;

namespace Paxos.Node.ClientApi.Requests;

/// <summary>
/// The stage at which a write that enlarges the store takes its credit. The request then goes on to <see cref="ClientRequests"/>, which
/// ends the reservation with the response. Thread-safe.
/// </summary>
internal sealed class CreditStage(WriteGate writes, ClientRequests queue, NodeGate node, TimeProvider time)
{
    // The id of a request that has not reached the client role.
    private const ulong NotSent = 0;

    // A write that got its credit just before its deadline would end with an unknown result, where it could have been refused.
    private const double WaitShare = 0.75;

    // Not async, to save an allocation: the credit is nearly always there.
    public Task<ClientResponse> SendAsync(
        Operation withCaller,
        ReadOnlyMemory<byte> encoded,
        RequestKind kind,
        TimeSpan timeout,
        Requester requester,
        CancellationToken cancellationToken)
    {
        var credit = requester.Growth > 0 ? writes.TakeAsync(requester.Growth, withCaller, timeout * WaitShare, cancellationToken) : null;
        return credit is null or { IsCompletedSuccessfully: true, Result: null }
            ? queue.SendAsync(encoded, kind, timeout, requester, cancellationToken)
            : SendWhenGrantedAsync(credit, encoded, kind, timeout, requester, cancellationToken);
    }

    /// <summary>Learns from a write that the store itself has refused for its size.</summary>
    public OperationResult OnResult(ClientResponse response, OperationResult result) =>
        result is FailedResult { Error: StoreError.QuotaExceeded or StoreError.PrefixFull } full && response.RequestId != NotSent
            ? writes.OnRefusal(full)
            : result;

    private async Task<ClientResponse> SendWhenGrantedAsync(
        Task<WriteVerdict?> credit,
        ReadOnlyMemory<byte> encoded,
        RequestKind kind,
        TimeSpan timeout,
        Requester requester,
        CancellationToken cancellationToken)
    {
        var start = time.GetTimestamp();
        try
        {
            using var waiting = requester.Trace?.Measure(CallWait.Admission);
            if (await credit is { } rejection)
            {
                var refusal = new FailedResult(StoreError.QuotaExceeded, rejection.Sentence);
                return new(NotSent, ClientResponseKind.Done, OperationResultCodec.Encode(refusal), string.Empty);
            }
        }
        catch (TimeoutException)
        {
            var responseKind = node.IsOpen && node.IsRoleReady ? ClientResponseKind.Overloaded : ClientResponseKind.Unavailable;
            return new(NotSent, responseKind, default, "writes in flight have reserved the store's free capacity");
        }

        var left = RequestTimeouts.Left(timeout, time.GetElapsedTime(start));
        return await queue.SendAsync(encoded, kind, left, requester, cancellationToken);
    }
}
