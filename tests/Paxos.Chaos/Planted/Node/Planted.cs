using System.Collections.Concurrent;
using Grpc.Core;
using Paxos.Node.Protos.Etcd;

namespace Paxos.Node;

/// <summary>The switch of the planted bugs. It is compiled only into the copy of the node that has them.</summary>
internal static class Planted
{
    private static readonly string? Bug = Environment.GetEnvironmentVariable("PLANTED_BUG");
    private static readonly ConcurrentDictionary<RangeRequest, object> Answers = new();

    public static bool Is(string bug) => Bug == bug;

    /// <summary>Only now and then, as a race does, so that the node goes on working.</summary>
    public static bool Strikes(string bug) => Is(bug) && Random.Shared.Next(8) == 0;

    /// <summary>The events of a response, perhaps without the last one of a revision that has several.</summary>
    public static List<Event> Cut(List<Event> events) =>
        events is [.., var one, var last] && one.Kv.ModRevision == last.Kv.ModRevision && Strikes("RevisionIsCut") ? events[..^1] : events;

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
