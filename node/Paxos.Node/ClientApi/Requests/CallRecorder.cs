using Grpc.Core;
using Paxos.Node.ClientApi.Traffic;
using Paxos.Node.ClientApi.Users;
using Paxos.Serving.Messages;
using Paxos.Store;

namespace Paxos.Node.ClientApi.Requests;

/// <summary>The last stage of a call: records it for <c>paxosctl responses</c>, <c>top</c> and the log of slow calls.</summary>
internal sealed class CallRecorder(ResponseLog responses, TrafficMeter traffic, CallAudit audit, TimeProvider time)
{
    public TrafficMeter Traffic => traffic;

    /// <param name="result">Null if the call has failed.</param>
    public void Record(
        Credentials credentials,
        Operation operation,
        RequestKind kind,
        RequestSummary summary,
        OperationResult? result,
        string outcome,
        TimeSpan duration)
    {
        var now = time.GetUtcNow();
        var source = RequestSource.Of(credentials, operation);
        var requestBytes = RequestSource.BytesOf(operation);
        var responseBytes = RequestSource.BytesOf(result);
        responses.Add(new LoggedResponse(summary, outcome, result is null ? 0 : ResultRevision.Of(result), now, duration));
        traffic.Periods.Add(now, kind == RequestKind.Write, isDone: result is not null, duration);
        traffic.Add(now, source, summary.Verb, requestBytes + responseBytes, duration);
        credentials.Trace?.AddOperation(source.Prefix, requestBytes, responseBytes);
    }

    /// <summary>Counts the bytes of a streamed response, which were not in the request's result.</summary>
    public void CountStreamedBytes(ServerCallContext context, Operation operation, long bytes)
    {
        var credentials = Credentials.Of(context);
        credentials.User = audit.NameOf(credentials);
        traffic.AddBytes(RequestSource.Of(credentials, operation), bytes);
        credentials.Trace?.AddOperation(prefix: default, requestBytes: 0, bytes);
    }
}
