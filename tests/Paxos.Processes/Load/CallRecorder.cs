using System.Collections.Concurrent;
using System.Diagnostics;
using System.Net.Sockets;
using Grpc.Core;
using Paxos.Administration.Failures;
using Paxos.Linearizability;
using Paxos.Linearizability.Etcd;
using Paxos.Linearizability.Models;
using Paxos.Store;

namespace Paxos.Processes.Load;

/// <summary>Calls etcd's API and records each call with its result, as a history. Times are microseconds of one clock.</summary>
internal sealed class CallRecorder
{
    private readonly Stopwatch clock = Stopwatch.StartNew();
    private readonly ConcurrentQueue<StoreCall> calls = new();
    private readonly ConcurrentQueue<WatchCall> watches = new();
    private readonly ConcurrentDictionary<string, int> failures = new();
    private readonly ConcurrentDictionary<int, bool> doubted = new();
    private int number;

    /// <summary>The history's clock.</summary>
    public TimeSpan Now => clock.Elapsed;

    /// <summary>The same in the history's unit.</summary>
    public long Microseconds => (long)clock.Elapsed.TotalMicroseconds;

    /// <summary>The calls that have ended, in the order in which they ended.</summary>
    public IReadOnlyCollection<StoreCall> Calls => calls;

    /// <summary>The calls and the watches that have ended. The queues are copied first, because they may grow meanwhile.</summary>
    public IReadOnlyList<Call> History => [.. calls.ToArray().Select(WithDoubt), .. watches.ToArray()];

    /// <summary>How many calls have failed, by cause. A watch that breaks is no failure: it goes on.</summary>
    public IReadOnlyDictionary<string, int> Failures => failures;

    /// <summary>Microseconds as a time.</summary>
    public static TimeSpan Time(long microseconds) => TimeSpan.FromMicroseconds(microseconds);

    /// <summary>Whether an exception is one with which a call on a route ends.</summary>
    public static bool IsFailure(Exception failure) => failure is RpcException or CommandFailure or OperationCanceledException;

    /// <summary>Makes a call once and records how it ended. It does not throw for a call that failed.</summary>
    /// <param name="process">The name of the caller, which makes one call at a time.</param>
    /// <param name="isSerializable">Whether a read may be old.</param>
    /// <param name="cancellationToken">Ends the wait; the call is pending then.</param>
    public async Task<StoreCall> CallAsync(
        string process, IRoute route, Operation operation, bool isSerializable = false, CancellationToken cancellationToken = default)
    {
        var call = new StoreCall
        {
            Number = Interlocked.Increment(ref number),
            Process = process,
            InvokedAt = Microseconds,
            Outcome = Outcome.Unknown,
            Operation = operation,
            IsSerializable = isSerializable,
        };
        try
        {
            var result = await route.CallAsync(
                operation is RangeOperation or RenewLeaseOperation ? CallKind.Query : CallKind.Write,
                (invoker, options) => EtcdCalls.RunAsync(invoker, options, operation, isSerializable),
                cancellationToken);
            call = call with { Outcome = Outcome.Answered, ReturnedAt = Microseconds, Result = result };
        }
        catch (Exception failure) when (IsFailure(failure))
        {
            var isRefused = IsRefusal(failure) && !cancellationToken.IsCancellationRequested;
            call = call with { Outcome = isRefused ? Outcome.Refused : Outcome.Unknown };
            failures.AddOrUpdate(NameOf(failure), 1, (_, count) => count + 1);
        }

        calls.Enqueue(call);
        return call;
    }

    /// <summary>Puts an answered call into the history as one that may or may not have taken effect.</summary>
    public void Doubt(StoreCall call) => doubted[call.Number] = true;

    /// <summary>Records a watch that has ended.</summary>
    public void Add(string process, long invokedAt, ChangesOperation asked, IReadOnlyList<WatchAnswer> answers) => watches.Enqueue(new()
    {
        Number = Interlocked.Increment(ref number),
        Process = process,
        InvokedAt = invokedAt,
        Outcome = Outcome.Unknown,
        Asked = asked,
        Answers = answers,
    });

    // With these texts a node promises that nothing was stored. A connection that broke promises nothing, one that never was does.
    private static bool IsRefusal(Exception failure) => failure
        is RpcException { Status.Detail: "etcdserver: no leader" or "etcdserver: too many requests" or "etcdserver: corrupt cluster" }
        or RpcException { Status.DebugException: HttpRequestException { HttpRequestError: HttpRequestError.ConnectionError } }
        or RpcException { Status.DebugException: SocketException { SocketErrorCode: SocketError.ConnectionRefused } }
        or CommandFailure { MayHaveHappened: false }
        || (failure is RpcException { Status.Detail: var detail } && detail.Contains("is a read-only replica", StringComparison.Ordinal));

    private static string NameOf(Exception failure)
    {
        if (failure is not RpcException { Status: var status })
        {
            return failure.Message;
        }

        if (status is { DebugException: null, Detail.Length: > 0 })
        {
            return status.Detail;
        }

        return $"{status.StatusCode} by the caller";
    }

    private StoreCall WithDoubt(StoreCall call) =>
        doubted.ContainsKey(call.Number) ? call with { Outcome = Outcome.Unknown, ReturnedAt = Call.Never, Result = null } : call;
}
