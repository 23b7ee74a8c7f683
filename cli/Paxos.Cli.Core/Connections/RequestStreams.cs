using Grpc.Core;

namespace Paxos.Cli.Connections;

/// <summary>Helpers for the request stream of a gRPC call.</summary>
internal static class RequestStreams
{
    /// <summary>
    /// Writes a request. When the call has ended, a write fails with whatever the transport threw, and only the response stream has the
    /// status. So the caller learns of the failure when it reads.
    /// </summary>
    /// <returns>False if the call has ended.</returns>
    /// <exception cref="RpcException">The request is too large to be sent, which does not end the call.</exception>
    public static async Task<bool> TryWriteAsync<TRequest>(this IClientStreamWriter<TRequest> stream, TRequest request)
    {
        try
        {
            await stream.WriteAsync(request);
            return true;
        }
        catch (Exception exception) when (exception is RpcException { StatusCode: not StatusCode.ResourceExhausted }
            or IOException or HttpRequestException or InvalidOperationException or OperationCanceledException)
        {
            return false;
        }
    }
}
