using System.Collections.Concurrent;
using Paxos.Consensus.Messages;
using Paxos.Node.EventLoop;
using Paxos.Primitives;

namespace Paxos.Node.ClientApi.Reconfiguring;

/// <summary>Passes requests about the set of acceptors to this process's proposer, and returns its responses. Thread-safe.</summary>
/// <param name="proposer">The proposer's id; null if this process runs no proposer.</param>
internal sealed class AcceptorsRequests(Inbox inbox, NodeId? proposer) : IHostMessageHandler
{
    // Needs no limit of its own: it has one entry per request in the inbox, the event loop's bounded queue.
    private readonly ConcurrentDictionary<ulong, TaskCompletionSource<AcceptorsResponse>> pending = new();
    private ulong lastId;

    /// <summary>Returns the proposer's response. The response is empty if this process is not the leader, or its inbox is full.</summary>
    public async Task<AcceptorsResponse> RequestAsync(AcceptorsRequest request, CancellationToken cancellationToken)
    {
        var id = Interlocked.Increment(ref lastId);
        var response = pending[id] = new(TaskCreationOptions.RunContinuationsAsynchronously);
        try
        {
            if (proposer is not { } to || !inbox.TryPost(new Envelope(NodeId.Host, to, 0, 0, request with { RequestId = id }), 0))
            {
                return new AcceptorsResponse(id, null, null);
            }

            // Wakes the event loop.
            inbox.Announce();
            return await response.Task.WaitAsync(cancellationToken);
        }
        finally
        {
            pending.TryRemove(id, out _);
        }
    }

    public bool TryHandle(NodeId from, Message message)
    {
        if (message is not AcceptorsResponse response)
        {
            return false;
        }

        pending.GetValueOrDefault(response.RequestId)?.TrySetResult(response);
        return true;
    }
}
