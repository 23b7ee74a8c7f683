using Microsoft.AspNetCore.Connections.Features;

namespace Paxos.Node.Telemetry.Metering;

/// <summary>What a call can wait for.</summary>
internal enum CallWait
{
    /// <summary>For the rest of its request to arrive.</summary>
    Receive,

    /// <summary>For memory for its request or its response, for space in the store, or for the node to start.</summary>
    Admission,

    /// <summary>In the scheduler's fair queue.</summary>
    Queue,

    /// <summary>For the leader, the acceptors or a learner.</summary>
    Cluster,

    /// <summary>For the caller to read its response.</summary>
    Send,
}

/// <summary>
/// Records a call's user and where its time goes, for the <see cref="SlowCallLog"/>. A call's waits are sequential, so no lock is needed.
/// The object is pooled with the web server's stream state, so tracing allocates nothing per call.
/// </summary>
internal sealed class CallTrace(TimeProvider timeProvider)
{
    private static readonly object StateKey = new();

    private readonly TimeSpan[] waits = new TimeSpan[(int)CallWait.Send + 1];
    private TimeSpan totalWait;
    private long startedAt;
    private bool isActive;

    /// <summary>The caller's user name; empty if authentication is disabled.</summary>
    public string User { get; set; } = string.Empty;

    /// <summary>The prefix of the call's first key, by which <c>paxosctl top</c> groups traffic.</summary>
    public ReadOnlyMemory<byte> Prefix { get; private set; }

    /// <summary>The size of the keys and values in the request.</summary>
    public long RequestBytes { get; private set; }

    /// <summary>The size of the keys and values in the response.</summary>
    public long ResponseBytes { get; private set; }

    public TimeSpan Elapsed => timeProvider.GetElapsedTime(startedAt);

    private TimeSpan TimeOutsideWaits => Elapsed - totalWait;

    public TimeSpan this[CallWait wait] => waits[(int)wait];

    /// <summary>The trace of a call; null if it is not traced.</summary>
    public static CallTrace? Of(HttpContext http) =>
        http.Features.Get<IPersistentStateFeature>()?.State.TryGetValue(StateKey, out var pooled) == true
        && pooled is CallTrace { isActive: true } trace
            ? trace
            : null;

    /// <summary>Starts to trace a call; null if an earlier part of the pipeline has done so.</summary>
    public static CallTrace? TryBegin(HttpContext http, TimeProvider timeProvider)
    {
        if (http.Features.Get<IPersistentStateFeature>()?.State is not { } state)
        {
            return null;
        }

        if (!state.TryGetValue(StateKey, out var pooled) || pooled is not CallTrace trace)
        {
            trace = new CallTrace(timeProvider);
            state[StateKey] = trace;
        }

        if (trace.isActive)
        {
            return null;
        }

        trace.isActive = true;
        trace.startedAt = timeProvider.GetTimestamp();
        return trace;
    }

    /// <summary>Starts a wait, which ends when the result is disposed. Waits within it are not counted twice.</summary>
    public Measurement Measure(CallWait wait) => new(this, wait, TimeOutsideWaits);

    public void Add(CallWait wait, TimeSpan duration)
    {
        waits[(int)wait] += duration;
        totalWait += duration;
    }

    public void AddOperation(ReadOnlyMemory<byte> prefix, long requestBytes, long responseBytes)
    {
        Prefix = Prefix.IsEmpty ? prefix : Prefix;
        RequestBytes += requestBytes;
        ResponseBytes += responseBytes;
    }

    /// <summary>Resets the trace for reuse. Otherwise <see cref="Prefix"/> would keep the whole request in memory.</summary>
    public void End()
    {
        isActive = false;
        User = string.Empty;
        Prefix = default;
        RequestBytes = 0;
        ResponseBytes = 0;
        Array.Clear(waits);
        totalWait = TimeSpan.Zero;
    }

    public readonly struct Measurement(CallTrace trace, CallWait wait, TimeSpan start) : IDisposable
    {
        public void Dispose() => trace.Add(wait, trace.TimeOutsideWaits - start);
    }
}
