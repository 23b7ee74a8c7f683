using Grpc.Core;
using Microsoft.AspNetCore.Connections.Features;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Time.Testing;
using Paxos.Node.Settings;
using Paxos.Node.Telemetry.Logging;
using Paxos.Node.Telemetry.Metering;

namespace Paxos.Node.Tests.Telemetry.Metering;

public sealed class CallTraceTests
{
    private readonly DefaultHttpContext http = new();

    public CallTraceTests() => http.Features.Set<IPersistentStateFeature>(new StreamState());

    [Fact]
    public void A_wait_within_another_is_counted_once()
    {
        var clock = new FakeTimeProvider();
        var trace = CallTrace.TryBegin(http, clock)!;

        using (trace.Measure(CallWait.Receive))
        {
            clock.Advance(TimeSpan.FromSeconds(1));
            using var waiting = trace.Measure(CallWait.Admission);
            clock.Advance(TimeSpan.FromSeconds(2));
        }

        Assert.Equal((1, 2), (trace[CallWait.Receive].Seconds, trace[CallWait.Admission].Seconds));
    }

    [Fact]
    public void A_call_that_is_not_slow_allocates_nothing()
    {
        string[] settings = ["--name", "client1", "--role", "client", "--acceptors", "a1=127.0.0.1:1"];
        var options = NodeOptionsReader.Read(settings, new Dictionary<string, string>(), out _)!;
        var clock = new FakeTimeProvider();
        var log = new SlowCallLog(options, new LogThrottle(clock), clock, NullLogger<SlowCallLog>.Instance);
        var method = new Method<string, string>(MethodType.Unary, "KV", "Put", Marshallers.StringMarshaller, Marshallers.StringMarshaller);
        Call();

        var before = GC.GetAllocatedBytesForCurrentThread();
        Call();

        Assert.Equal(before, GC.GetAllocatedBytesForCurrentThread());

        void Call()
        {
            using var traced = log.Begin(http, method);
            using var inCluster = CallTrace.Of(http)?.Measure(CallWait.Cluster);
            CallTrace.Of(http)!.AddOperation(prefix: default, requestBytes: 1, responseBytes: 1);
        }
    }

    private sealed class StreamState : IPersistentStateFeature
    {
        public IDictionary<object, object?> State { get; } = new Dictionary<object, object?>();
    }
}
