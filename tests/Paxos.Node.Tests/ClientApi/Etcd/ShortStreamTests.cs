using Grpc.Core;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using Paxos.Node.Protos.Etcd;
using Paxos.Node.Telemetry.Metering;

namespace Paxos.Node.Tests.ClientApi.Etcd;

/// <summary>Streams that their callers cancel after one response, as etcd's <c>KeepAliveOnce</c> does.</summary>
public sealed class ShortStreamTests
{
    private const int Streams = 300;

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task They_all_end_and_none_as_an_error(bool closesFirst)
    {
        using var errors = new Errors();
        await using var port = await EtcdPort.StartAsync(services => services.AddLogging(logging =>
            logging.AddProvider(errors).AddFilter<Errors>(null, LogLevel.Error)));
        var lease = (await port.Lease.LeaseGrantAsync(new LeaseGrantRequest { TTL = 600 })).ID;
        var watch = new WatchRequest { CreateRequest = new() { Key = EtcdPort.Bytes("k") } };

        await Parallel.ForAsync(0, Streams, new ParallelOptions { MaxDegreeOfParallelism = 16 }, async (_, _) =>
        {
            await CallOnceAsync(port.Lease.LeaseKeepAlive(cancellationToken: default), new() { ID = lease }, closesFirst);
            await CallOnceAsync(new Watch.WatchClient(port.Channel).Watch(cancellationToken: default), watch, closesFirst);
        });

        var calls = port.Services.GetRequiredService<NodeMeters>().Calls.Where(call => call.Method.Name is "Watch" or "LeaseKeepAlive");
        await Wait.UntilAsync("all streams are counted", () =>
            calls.Sum(call => Enum.GetValues<StatusCode>().Sum(call.CountHandled)) == 2 * Streams);
        Assert.Empty(errors.Lines);
        Assert.All(calls, call => Assert.Equal(Streams, call.CountHandled(StatusCode.Cancelled) + call.CountHandled(StatusCode.OK)));
    }

    private static async Task CallOnceAsync<TRequest, TResponse>(
        AsyncDuplexStreamingCall<TRequest, TResponse> call, TRequest request, bool closesFirst)
    {
        using (call)
        {
            await call.RequestStream.WriteAsync(request);
            Assert.True(await call.ResponseStream.MoveNext(CancellationToken.None));
            await (closesFirst ? call.RequestStream.CompleteAsync() : Task.CompletedTask);
        }
    }

    private sealed class Errors : ILoggerProvider, ILogger
    {
        public System.Collections.Concurrent.ConcurrentQueue<string> Lines { get; } = [];

        public ILogger CreateLogger(string categoryName) => this;

        public IDisposable? BeginScope<TState>(TState state)
            where TState : notnull => null;

        public bool IsEnabled(LogLevel logLevel) => true;

        public void Log<TState>(
            LogLevel logLevel, EventId eventId, TState state, Exception? exception, Func<TState, Exception?, string> formatter) =>
            Lines.Enqueue($"{formatter(state, exception)} {exception}");

        public void Dispose()
        {
        }
    }
}
