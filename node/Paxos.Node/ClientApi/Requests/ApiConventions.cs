using Grpc.Core;
using Paxos.Node.ClientApi.Users;
using Paxos.Node.Network;
using Paxos.Serving.Health;
using Paxos.Serving.Messages;
using Paxos.Store;

namespace Paxos.Node.ClientApi.Requests;

/// <summary>The default deadline and the error mapping of one client API. All APIs share the same store.</summary>
/// <param name="DefaultDeadline">How long a call without a deadline may take.</param>
/// <param name="ResponseStatus">The status of a request that the client role could not finish.</param>
/// <param name="FailureStatus">The status of an operation that the store refuses.</param>
internal sealed record ApiConventions(
    TimeSpan DefaultDeadline, Func<ClientResponse, Status> ResponseStatus, Func<FailedResult, Status> FailureStatus)
{
    /// <summary>Whether calls wait while the node starts, instead of being refused. For clients that would not try another node.</summary>
    public bool WaitsForStart { get; init; }

    public RpcException ToException(FailedResult failed)
    {
        var text = StoreErrorText.Of(failed);
        var status = CallerStatus.Find(failed) ?? FailureStatus(failed with { Message = text });
        return failed.Error switch
        {
            StoreError.QuotaExceeded => WithAdvice(status, failed.Message),
            StoreError.Corrupt => WithAdvice(status, HealthEvaluator.CorruptSentence),
            StoreError.PrefixFull => new(status, new Metadata { { GrpcHeaders.RefusalTrailer, text } }),
            _ => new(status),
        };
    }

    /// <summary>On an unhealthy cluster, its health says more than the reason that one node sees.</summary>
    public RpcException ToException(ClientResponse response, ClusterHealth health) => response.Kind switch
    {
        ClientResponseKind.Unavailable or ClientResponseKind.ResultUnknown or ClientResponseKind.NoSpace
            when health.State >= ClusterHealthState.ReadsOnly =>
            WithAdvice(ResponseStatus(response with { Reason = $"the cluster {health.Sentence}" }), health.Sentence),
        ClientResponseKind.Overloaded =>
            WithAdvice(ResponseStatus(response), $"{response.Reason}; send fewer requests at once, or retry later"),
        _ => new(ResponseStatus(response)),
    };

    private static RpcException WithAdvice(Status status, string advice) =>
        new(status, new Metadata { { GrpcHeaders.ServiceTrailer, advice } });
}
