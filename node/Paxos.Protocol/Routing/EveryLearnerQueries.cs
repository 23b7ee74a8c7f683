using Paxos.Protocol.Messages;
using Paxos.Protocol.Nodes;
using Paxos.Protocol.Store;
using Paxos.Protocol.Store.Codecs;

namespace Paxos.Protocol.Routing;

/// <summary>
/// Read requests that a client node sends to every learner, for example to check that all support an operation. They are rare, so each tick
/// simply scans all pending requests.
/// </summary>
internal sealed class EveryLearnerQueries(ServingNode node, ClientRoutes routes)
{
    // The limit is low, because only administrative commands make such requests.
    private const int CountMax = 16;

    private readonly SortedDictionary<ulong, (PendingRequest Query, SortedSet<string> Unanswered)> queries = [];

    public void Add(ClientRequest request, Instant deadline)
    {
        var learners = node.Membership.AliveWith(Role.Learner);
        if (queries.Count >= CountMax)
        {
            var reason = $"{queries.Count} requests to all learners are pending at {node.Context.Name}";
            routes.Fail(request, ClientResponseKind.Overloaded, reason);
        }
        else if (node.Configuration is null || learners.Count == 0)
        {
            routes.Fail(request, ClientResponseKind.Unavailable, routes.Description);
        }
        else
        {
            var query = new PendingRequest(request, deadline);
            queries.Add(request.RequestId, (query, [.. learners]));
            Send(query, learners);
        }
    }

    /// <summary>Handles a learner's result. The first failure or the last result completes the request.</summary>
    public void OnResponse(ulong requestId, NodeId from, ReadOnlyMemory<byte> result)
    {
        if (queries.TryGetValue(requestId, out var entry))
        {
            entry.Unanswered.Remove(from.Name);
            if (entry.Unanswered.Count == 0 || OperationResultCodec.Decode(result) is FailedResult)
            {
                queries.Remove(requestId);
                routes.Complete(entry.Query.Request, result);
            }
        }
    }

    /// <summary>Resends requests to the learners that have not responded, and fails those whose deadline has passed.</summary>
    public void Tick()
    {
        if (queries.Count == 0)
        {
            return;
        }

        foreach (var (requestId, (query, unanswered)) in queries.Where(entry => node.Now.HasReached(entry.Value.Query.SendAt)).ToArray())
        {
            if (node.Now.HasReached(query.Deadline))
            {
                queries.Remove(requestId);
                routes.Fail(query.Request, ClientResponseKind.Unavailable, $"no response in time from {string.Join(", ", unanswered)}");
            }
            else
            {
                Send(query, unanswered);
            }
        }
    }

    private void Send(PendingRequest query, IEnumerable<string> learners)
    {
        var retryAt = node.Now.Plus(PendingRequest.RetryDelay(node.Options, sends: 0));
        query.SendAt = retryAt.HasReached(query.Deadline) ? query.Deadline : retryAt;
        foreach (var learner in learners)
        {
            routes.Query(learner, query.Request, RequestKind.SerializableRead);
        }
    }
}
