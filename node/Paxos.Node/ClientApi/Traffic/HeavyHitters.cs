using Google.Protobuf;
using Paxos.Node.Protos;
using Paxos.Node.Telemetry.Logging;

namespace Paxos.Node.ClientApi.Traffic;

/// <summary>
/// Finds the heaviest sources of requests (user, address and key prefix) in the current and the previous ten-second window. Load is
/// measured in requests, bytes and summed latency (<c>Waiting</c>). When there are too many sources, it drops the lighter half.
/// Thread-safe.
/// </summary>
internal sealed class HeavyHitters(DateTimeOffset start)
{
    /// <summary>The maximum number of sources per window, which keeps both windows below a megabyte.</summary>
    public const int SourcesMax = 1_024;

    /// <summary>How many of the slowest requests a window keeps.</summary>
    public const int SlowMax = 10;

    private const int WindowSeconds = 10;

    private static readonly TimeSpan SlowThreshold = TimeSpan.FromMilliseconds(100);

    private readonly Lock gate = new();
    private Window current = new(0);
    private Window previous = new(0);

    /// <param name="verb">Null to add bytes to a request that was already counted.</param>
    public void Add(DateTimeOffset now, RequestSource source, string? verb, long bytes, TimeSpan duration)
    {
        lock (gate)
        {
            RotateWindows(now);
            if (!current.Sums.TryGetValue(source, out var sum))
            {
                current.EvictIfFull();
                current.Sums.Add(source.Detach(), sum = new Load());
            }

            sum.Requests += verb is null ? 0 : 1;
            sum.Bytes += bytes;
            sum.Waiting += duration.TotalSeconds;
            if (duration >= SlowThreshold && (current.Slow.Count < SlowMax || duration.TotalSeconds > current.Slow[^1].Seconds))
            {
                current.Slow = [.. current.Slow.Append(source.ToDelay(verb!, duration)).OrderByDescending(it => it.Seconds).Take(SlowMax)];
            }
        }
    }

    /// <summary>Returns one entry per source and window. A source's entries add up to its rate over both windows.</summary>
    public Top Read(DateTimeOffset now)
    {
        lock (gate)
        {
            RotateWindows(now);
            var seconds = Math.Max(1, Math.Min((now - start).TotalSeconds, (now.ToUnixTimeMilliseconds() / 1e3) - previous.FirstSecond));
            var loads = previous.Sums.Concat(current.Sums).Select(pair => new Load
            {
                User = pair.Key.User,
                Address = AuditLog.From(pair.Key.Address),
                Prefix = ByteString.CopyFrom(pair.Key.Prefix.Span),
                Requests = pair.Value.Requests / seconds,
                Bytes = pair.Value.Bytes / seconds,
                Waiting = pair.Value.Waiting / seconds,
            });
            return new Top { Callers = { loads }, Slow = { previous.Slow, current.Slow } };
        }
    }

    /// <summary>
    /// Ranks items by the sum of their shares of requests, bytes and latency, so that an item heavy in any of them ranks high.
    /// </summary>
    public static IEnumerable<T> HeaviestFirst<T>(IReadOnlyCollection<T> items, Func<T, Load> loadOf)
    {
        var requests = Total(it => it.Requests);
        var bytes = Total(it => it.Bytes);
        var waiting = Total(it => it.Waiting);
        return items.OrderByDescending(item =>
            (loadOf(item).Requests / requests) + (loadOf(item).Bytes / bytes) + (loadOf(item).Waiting / waiting));

        double Total(Func<Load, double> measure) => Math.Max(double.Epsilon, items.Sum(item => measure(loadOf(item))));
    }

    // Timestamps from different threads may arrive out of order, so one from the previous window must not cause a rotation.
    private void RotateWindows(DateTimeOffset now)
    {
        var windowStart = now.ToUnixTimeSeconds() / WindowSeconds * WindowSeconds;
        if (windowStart != current.FirstSecond && windowStart != previous.FirstSecond)
        {
            previous = current.FirstSecond == windowStart - WindowSeconds ? current : new(windowStart - WindowSeconds);
            current = new(windowStart);
        }
    }

    private sealed record Window(long FirstSecond)
    {
        public Dictionary<RequestSource, Load> Sums { get; private set; } = [];

        public List<Delay> Slow { get; set; } = [];

        public void EvictIfFull()
        {
            if (Sums.Count == SourcesMax)
            {
                Sums = HeaviestFirst(Sums, pair => pair.Value).Take(SourcesMax / 2).ToDictionary();
            }
        }
    }
}
