using Grpc.Core;

namespace Paxos.Api.Network;

/// <summary>Helpers for the request stream of a gRPC call.</summary>
public static class RequestStreams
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

    /// <summary>Writes the requests until they end or the server has responded, and returns the response.</summary>
    public static async Task<TResponse> SendAllAsync<TRequest, TResponse>(
        this AsyncClientStreamingCall<TRequest, TResponse> call, IAsyncEnumerable<TRequest> requests)
    {
        await foreach (var request in requests)
        {
            // If the call ends while a write waits for HTTP/2 flow control, that write may never complete, not even at the deadline.
            var write = call.RequestStream.TryWriteAsync(request);
            if (await Task.WhenAny(call.ResponseAsync, write) != write || !await write)
            {
                return await call;
            }
        }

        await call.RequestStream.CompleteAsync();
        return await call;
    }
}
