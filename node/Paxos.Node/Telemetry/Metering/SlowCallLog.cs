using System.Buffers;
using Grpc.Core;
using Paxos.Node.Settings;
using Paxos.Node.Telemetry.Logging;

namespace Paxos.Node.Telemetry.Metering;

/// <summary>
/// Logs a warning for each slow call. It starts with "request stats", as in etcd, so existing log searches work. Thread-safe.
/// </summary>
internal sealed partial class SlowCallLog(NodeOptions options, LogThrottle throttle, TimeProvider timeProvider, ILogger<SlowCallLog> logger)
{
    // W3C Trace Context, section 3.2. Later versions may append fields.
    private const int TraceParentLength = 55;

    private static readonly SearchValues<char> TraceParentCharacters = SearchValues.Create("0123456789abcdef-");

    /// <summary>Traces a call until the result is disposed. Does nothing if the call is already being traced.</summary>
    public Scope Begin(HttpContext http, IMethod method) =>
        options.SlowCallTime is not null && !IsLongRunningByDesign(method) && CallTrace.TryBegin(http, timeProvider) is { } trace
            ? new Scope(this, http, method, trace)
            : default;

    private static bool IsLongRunningByDesign(IMethod method) =>
        method.Type == MethodType.Unary ? method.Name is "Lock" or "Campaign" or "BackUp" : method.Name != "RangeStream";

    private static string TraceParentOf(HttpContext http) => http.Request.Headers.TraceParent switch
    {
        [] => "-",
        [{ Length: >= TraceParentLength } text] when !text.AsSpan(0, TraceParentLength).ContainsAnyExcept(TraceParentCharacters) =>
            text[..TraceParentLength],
        _ => "malformed",
    };

    private void End(HttpContext http, IMethod method, CallTrace trace)
    {
        var duration = trace.Elapsed;
        if (duration > options.SlowCallTime && throttle.TryEnter(method.FullName, out var suppressed))
        {
            LogSlow(
                method.FullName,
                AuditLog.From(http),
                duration.TotalMilliseconds,
                trace[CallWait.Receive].TotalMilliseconds,
                trace[CallWait.Admission].TotalMilliseconds,
                trace[CallWait.Queue].TotalMilliseconds,
                trace[CallWait.Cluster].TotalMilliseconds,
                trace[CallWait.Send].TotalMilliseconds,
                trace.RequestBytes,
                trace.ResponseBytes,
                TraceParentOf(http),
                suppressed,
                AuditLog.Escape(trace.User),
                AuditLog.Escape(AuditLog.Range(trace.Prefix.Span, end: default)));
        }

        trace.End();
    }

    [LoggerMessage(
        LogRedaction.SlowCallEventId,
        LogLevel.Warning,
        "request stats: {Method} from {Caller} took {Milliseconds:0.#} ms: receive={Receive:0.#} admission={Admission:0.#} "
            + "queue={Queue:0.#} cluster={Cluster:0.#} send={Send:0.#} request_bytes={RequestBytes} response_bytes={ResponseBytes} "
            + "traceparent={TraceParent} others={Suppressed}" + LogRedaction.FirstPrivateField + "\"{User}\" prefix=\"{Prefix}\"")]
    private partial void LogSlow(
        string method,
        string caller,
        double milliseconds,
        double receive,
        double admission,
        double queue,
        double cluster,
        double send,
        long requestBytes,
        long responseBytes,
        string traceParent,
        long suppressed,
        string user,
        string prefix);

    public readonly struct Scope(SlowCallLog? log, HttpContext http, IMethod method, CallTrace trace) : IDisposable
    {
        public void Dispose() => log?.End(http, method, trace);
    }
}
