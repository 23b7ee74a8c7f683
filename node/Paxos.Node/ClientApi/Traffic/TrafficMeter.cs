using System.Collections.Concurrent;
using Paxos.Node.Protos;

namespace Paxos.Node.ClientApi.Traffic;

/// <summary>What a node keeps of its recent load, for the web UI and for <c>paxosctl top</c>. Thread-safe.</summary>
internal sealed class TrafficMeter(TimeProvider timeProvider)
{
    private static readonly TimeSpan ReportedLagMin = TimeSpan.FromSeconds(1);

    private readonly HeavyHitters heavyHitters = new(timeProvider.GetUtcNow());
    private readonly ConcurrentDictionary<object, (RequestSource Source, long Since)> laggingWatches =
        new(ReferenceEqualityComparer.Instance);

    public PeriodHistory Periods { get; } = new();

    public void Add(DateTimeOffset now, RequestSource source, string verb, long bytes, TimeSpan duration) =>
        heavyHitters.Add(now, source, verb, bytes, duration);

    /// <summary>Counts a response that is streamed after its request has completed.</summary>
    public void AddBytes(RequestSource source, long bytes) =>
        heavyHitters.Add(timeProvider.GetUtcNow(), source, null, bytes, TimeSpan.Zero);

    /// <summary>Marks a watch as lagging; a null source clears the mark.</summary>
    public void SetLagging(object watch, RequestSource? source)
    {
        if (source is { } lagging)
        {
            laggingWatches[watch] = (lagging, timeProvider.GetTimestamp());
        }
        else
        {
            laggingWatches.TryRemove(watch, out _);
        }
    }

    /// <summary>The heaviest request sources, the slowest requests, and the watches that have lagged longest.</summary>
    public Top ReadTop()
    {
        var top = heavyHitters.Read(timeProvider.GetUtcNow());
        top.Lagging.Add(laggingWatches.Values.Where(watch => timeProvider.GetElapsedTime(watch.Since) >= ReportedLagMin)
            .OrderBy(watch => watch.Since)
            .Take(HeavyHitters.SourcesMax).Select(watch => watch.Source.ToDelay("watch", timeProvider.GetElapsedTime(watch.Since))));
        return top;
    }
}
