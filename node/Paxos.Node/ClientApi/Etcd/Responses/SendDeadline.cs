using Grpc.Core;
using Microsoft.AspNetCore.Http.Features;
using Paxos.Node.Telemetry.Logging;
using Paxos.Node.Telemetry.Metering;

namespace Paxos.Node.ClientApi.Etcd.Responses;

/// <summary>
/// Ends a call whose caller takes a large answer too slowly, so that it holds its room and its view for a bounded time. The node waits for
/// a caller for <see cref="Patience"/>, and every byte that the caller takes earns some of that time back.
/// </summary>
internal sealed class SendDeadline(HttpContext http, SlowCallers callers)
{
    /// <summary>Longer than any pause of a caller that works, and shorter than a learner keeps an unused view.</summary>
    public static readonly TimeSpan Patience = TimeSpan.FromSeconds(30);

    /// <summary>The slowest pace that is served for ever.</summary>
    public const int BytesPerSecondMin = 64 << 10;

    private TimeSpan left = Patience;

    /// <summary>Waits until the caller has taken a write.</summary>
    /// <exception cref="RpcException">The caller is too slow, and its call was reset.</exception>
    public async ValueTask WaitAsync(Task write, long bytes)
    {
        left += TimeSpan.FromSeconds((double)bytes / BytesPerSecondMin);
        if (!write.IsCompleted)
        {
            using var sending = CallTrace.Of(http)?.Measure(CallWait.Send);
            var start = callers.Clock.GetTimestamp();
            await write.WaitAsync(left, callers.Clock).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            left -= callers.Clock.GetElapsedTime(start);
            if (!write.IsCompleted)
            {
                var failure = callers.End(
                    http, $"its caller fell {Patience.TotalSeconds} s behind a pace of {BytesPerSecondMin >> 10} KiB a second");
                await write.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
                throw failure;
            }
        }

        await write;
        left = TimeSpan.FromTicks(Math.Clamp(left.Ticks, 0, Patience.Ticks));
    }
}

/// <summary>Ends the calls of callers that do not read. May be used from any thread.</summary>
internal sealed partial class SlowCallers(TimeProvider timeProvider, LogThrottle throttle, ILogger<SlowCallers> logger)
{
    // HTTP/2's REFUSED_STREAM and ENHANCE_YOUR_CALM, which gRPC's clients report as UNAVAILABLE and RESOURCE_EXHAUSTED.
    private const int RefusedStream = 0x7;
    private const int ExcessiveLoad = 0xB;

    public TimeProvider Clock => timeProvider;

    /// <summary>Breaks a call off in the middle of a response. Clients repeat a read or resume a watch after it, but no write.</summary>
    public static void Reset(HttpContext http)
    {
        if (http.Features.Get<IHttpResetFeature>() is { } stream)
        {
            stream.Reset(OnlyReads(http) ? RefusedStream : ExcessiveLoad);
        }
        else
        {
            http.Abort();
        }
    }

    /// <summary>Resets a call: a status would wait behind the bytes that the caller does not take. So the log has the reason.</summary>
    public RpcException End(HttpContext http, string reason)
    {
        if (throttle.TryEnter(nameof(SlowCallers), out var suppressed))
        {
            LogEnded(http.Request.Path, http.Connection.RemoteIpAddress?.ToString() ?? "a socket", reason, suppressed);
        }

        Reset(http);
        var code = OnlyReads(http) ? StatusCode.Unavailable : StatusCode.ResourceExhausted;
        return new RpcException(new Status(code, $"etcdserver: the call was ended, because {reason}"));
    }

    private static bool OnlyReads(HttpContext http) =>
        Path.GetFileName(http.Request.Path.Value)?.ToUpperInvariant() is "WATCH" or "RANGE" or "RANGESTREAM" or "SNAPSHOT";

    [LoggerMessage(
        3230, LogLevel.Warning, "A call of {Path} from {Caller} was ended, because {Reason} ({Suppressed} more since the last line).")]
    private partial void LogEnded(string path, string caller, string reason, long suppressed);
}
