using Grpc.Core;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.DependencyInjection;
using Paxos.Node.ClientApi;
using Paxos.Node.ClientApi.Etcd.Services;
using Paxos.Node.Protos.Etcd;

namespace Paxos.Node.Tests.ClientApi.Etcd;

/// <summary>The web server reuses a call's buffers once its handler returns, so no other worker may still be reading them.</summary>
public sealed class StreamEndTests
{
    [Fact]
    public Task A_watch_that_fails_waits_for_the_read_in_flight() => AssertWaitsAsync<WatchService, WatchRequest, WatchResponse>(
        service => service.Watch, new() { CreateRequest = new() { Key = EtcdPort.Bytes("colour") } });

    [Fact]
    public Task A_renewal_that_fails_waits_for_the_read_in_flight() =>
        AssertWaitsAsync<LeaseService, LeaseKeepAliveRequest, LeaseKeepAliveResponse>(service => service.LeaseKeepAlive, new() { ID = 1 });

    private static async Task AssertWaitsAsync<TService, TRequest, TResponse>(
        Func<TService, DuplexStreamingServerMethod<TRequest, TResponse>> methodOf, TRequest request)
        where TService : class
        where TRequest : class
        where TResponse : class
    {
        await using var port = await EtcdPort.StartAsync();
        var stream = new BrokenStream<TRequest, TResponse>(request);

        // A watch writes to the body itself, so that fails too.
        using var body = new MemoryStream([], writable: false);
        var context = new HttpCallContext(new DefaultHttpContext { Response = { Body = body } }, DateTime.MaxValue);

        var call = methodOf(port.Services.GetRequiredService<TService>())(stream, stream, context);
        await Task.WhenAny(call, stream.Cancelled.Task).WaitAsync(TimeLimits.Response);
        await port.PutAsync("other", "a round trip, in which the handler could return");

        Assert.False(call.IsCompleted, $"The handler has returned. {call.Exception}");
        stream.LastRead.SetResult(false);
        Assert.True(await Record.ExceptionAsync(() => call.WaitAsync(TimeLimits.Response)) is RpcException or NotSupportedException);
    }

    // It gives one request and takes no response. Its second read ends when the test says so.
    private sealed class BrokenStream<TRequest, TResponse>(TRequest request) : IAsyncStreamReader<TRequest>, IServerStreamWriter<TResponse>
    {
        private int reads;

        public TaskCompletionSource Cancelled { get; } = new(TaskCreationOptions.RunContinuationsAsynchronously);

        public TaskCompletionSource<bool> LastRead { get; } = new();

        public TRequest Current => request;

        public WriteOptions? WriteOptions { get; set; }

        public Task<bool> MoveNext(CancellationToken cancellationToken)
        {
            cancellationToken.Register(() => Cancelled.TrySetResult());
            return ++reads == 1 ? Task.FromResult(true) : LastRead.Task;
        }

        public Task WriteAsync(TResponse message) => throw new RpcException(new Status(StatusCode.Unavailable, "broken"));

        public Task WriteAsync(TResponse message, CancellationToken cancellationToken) => WriteAsync(message);
    }
}
