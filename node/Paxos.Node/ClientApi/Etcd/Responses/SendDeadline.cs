using Grpc.Core;
using Microsoft.AspNetCore.Http.Features;
using Paxos.Node.Telemetry.Logging;
using Paxos.Node.Telemetry.Metering;

namespace Paxos.Node.ClientApi.Etcd.Responses;

/// <summary>
/// Cancels a call whose caller reads a large response too slowly, so that it holds its memory and its read snapshot on the learner (view)
/// for a bounded time. The caller starts with <see cref="StallTimeout"/>, and every byte that it reads earns some of that time back.
/// </summary>
internal sealed class SendDeadline(HttpContext http, SlowCallers callers)
{
    /// <summary>Longer than any pause of a healthy caller, and shorter than a learner keeps an unused view.</summary>
    public static readonly TimeSpan StallTimeout = TimeSpan.FromSeconds(30);

    /// <summary>The lowest read rate that never times out.</summary>
    public const int BytesPerSecondMin = 64 << 10;

    private TimeSpan remainingTime = StallTimeout;

    /// <summary>Waits until the caller has read what was written.</summary>
    /// <exception cref="RpcException">The caller is too slow, and its call was reset.</exception>
    public async ValueTask WaitAsync(Task write, long bytes)
    {
        remainingTime += TimeSpan.FromSeconds((double)bytes / BytesPerSecondMin);
        if (!write.IsCompleted)
        {
            using var sending = CallTrace.Of(http)?.Measure(CallWait.Send);
            var start = callers.Clock.GetTimestamp();
            await write.WaitAsync(remainingTime, callers.Clock).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            remainingTime -= callers.Clock.GetElapsedTime(start);
            if (!write.IsCompleted)
            {
                var failure = callers.End(
                    http, $"its caller fell {StallTimeout.TotalSeconds} s behind the minimum read rate of {BytesPerSecondMin >> 10} KiB/s");
                await write.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
                throw failure;
            }
        }

        await write;
        remainingTime = TimeSpan.FromTicks(Math.Clamp(remainingTime.Ticks, 0, StallTimeout.Ticks));
    }
}

/// <summary>Cancels the calls of callers that do not read. Thread-safe.</summary>
internal sealed partial class SlowCallers(TimeProvider timeProvider, LogThrottle throttle, ILogger<SlowCallers> logger)
{
    // HTTP/2's REFUSED_STREAM and ENHANCE_YOUR_CALM, which gRPC's clients report as UNAVAILABLE and RESOURCE_EXHAUSTED.
    private const int RefusedStream = 0x7;
    private const int ExcessiveLoad = 0xB;

    public TimeProvider Clock => timeProvider;

    /// <summary>Aborts a call in the middle of a response. Clients then retry a read or resume a watch, but do not retry a write.</summary>
    public static void Reset(HttpContext http)
    {
        if (http.Features.Get<IHttpResetFeature>() is { } stream)
        {
            stream.Reset(IsReadOnlyCall(http) ? RefusedStream : ExcessiveLoad);
        }
        else
        {
            http.Abort();
        }
    }

    /// <summary>Resets a call and logs the reason, because a status would queue behind the bytes that the caller does not read.</summary>
    public RpcException End(HttpContext http, string reason)
    {
        if (throttle.TryEnter(nameof(SlowCallers), out var suppressed))
        {
            LogEnded(http.Request.Path, http.Connection.RemoteIpAddress?.ToString() ?? "a socket", reason, suppressed);
        }

        Reset(http);
        var code = IsReadOnlyCall(http) ? StatusCode.Unavailable : StatusCode.ResourceExhausted;
        return new RpcException(new Status(code, $"etcdserver: the call was cancelled because {reason}"));
    }

    private static bool IsReadOnlyCall(HttpContext http) =>
        Path.GetFileName(http.Request.Path.Value)?.ToUpperInvariant() is "WATCH" or "RANGE" or "RANGESTREAM" or "SNAPSHOT";

    [LoggerMessage(
        3230,
        LogLevel.Warning,
        "A call of {Path} from {Caller} was cancelled because {Reason} ({Suppressed} similar messages were suppressed).")]
    private partial void LogEnded(string path, string caller, string reason, long suppressed);
}
