using System.Collections.Concurrent;
using Grpc.Core;
using Paxos.Node.Protos.Etcd;
using static Paxos.Serving.Planted;

namespace Paxos.Node;

/// <summary>The planted bugs of calls. It is compiled only into the copy of the node that has them.</summary>
internal static class PlantedCalls
{
    private static readonly ConcurrentDictionary<RangeRequest, object> Answers = new();

    /// <summary>In the place of the fast path's call of the service.</summary>
    public static async Task<TResponse> ServeAsync<TRequest, TResponse>(
        UnaryServerMethod<TRequest, TResponse> handler, TRequest request, ServerCallContext context)
        where TRequest : class
        where TResponse : class
    {
        switch (request)
        {
            case PutRequest when Strikes("PutRunsTwice"):
                await handler(request, context);
                break;
            case TxnRequest transaction when Strikes("ComparisonIsLost"):
                transaction.Compare.Clear();
                break;
            case RangeRequest { Limit: > 0 } page when Strikes("PageIsOfNewestRevision"):
                page.Revision = 0;
                break;
            case RangeRequest range when Answers.TryGetValue(range, out var earlier) && Strikes("AnswerIsReused"):
                return (TResponse)earlier;
        }

        var response = await handler(request, context);
        if (Is("AnswerIsReused") && request is RangeRequest asked && response is not null)
        {
            Answers[asked] = response;
        }

        return response!;
    }
}
