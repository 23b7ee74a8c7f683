using System.Diagnostics;
using Grpc.Core;

namespace Paxos.Node.Telemetry.Metering;

/// <summary>Counts the calls of one gRPC method. Thread-safe.</summary>
internal sealed class CallMeter(IMethod method)
{
    private readonly long[] countsByStatusCode = new long[(int)StatusCode.Unauthenticated + 1];

    public IMethod Method => method;

    public Counter Started { get; } = new();

    public DurationHistogram Durations { get; } = new([0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1, 2.5, 5, 10]);

    /// <summary>The request type by which etcd's metrics label this method; null if it is not a request to the store.</summary>
    public string? RequestType { get; } = method switch
    {
        { ServiceName: "etcdserverpb.Auth", Name: var name } => name.StartsWith("Auth", StringComparison.Ordinal) ? name : $"Auth{name}",
        { Name: "Compact" } => "Compaction",
        { Name: "Range" or "Put" or "DeleteRange" or "Txn" or "LeaseGrant" or "LeaseRevoke" or "Alarm" } => method.Name,
        _ => null,
    };

    public DurationHistogram Successes { get; } = DurationHistogram.Doubling(firstSeconds: 0.001, count: 14);

    public DurationHistogram Failures { get; } = DurationHistogram.Doubling(firstSeconds: 0.001, count: 14);

    /// <returns>The timestamp for <see cref="End"/>.</returns>
    public long Begin()
    {
        Started.Add();
        return Stopwatch.GetTimestamp();
    }

    public void End(long startedAt, StatusCode code)
    {
        Interlocked.Increment(ref countsByStatusCode[(int)code]);
        var duration = Stopwatch.GetElapsedTime(startedAt);
        Durations.Add(duration);
        (code == StatusCode.OK ? Successes : Failures).Add(duration);
    }

    public long CountHandled(StatusCode code) => Interlocked.Read(ref countsByStatusCode[(int)code]);
}
