using System.Collections.Concurrent;
using Paxos.Node.Protos;

namespace Paxos.Node.ClientApi.Traffic;

/// <summary>What a node keeps of its recent load, for the web UI and for <c>paxosctl top</c>. Thread-safe.</summary>
internal sealed class TrafficMeter(TimeProvider timeProvider)
{
    private static readonly TimeSpan LaggingTime = TimeSpan.FromSeconds(1);

    private readonly HeavyHitters hitters = new(timeProvider.GetUtcNow());
    private readonly ConcurrentDictionary<object, (RequestSource Source, long Since)> behind = new(ReferenceEqualityComparer.Instance);

    public PeriodHistory Periods { get; } = new();

    public void Add(DateTimeOffset now, RequestSource source, string verb, long bytes, TimeSpan duration) =>
        hitters.Add(now, source, verb, bytes, duration);

    /// <summary>Counts a response that is streamed after its request has completed.</summary>
    public void AddBytes(RequestSource source, long bytes) => hitters.Add(timeProvider.GetUtcNow(), source, null, bytes, TimeSpan.Zero);

    /// <summary>Marks a watch as lagging; a null source clears the mark.</summary>
    public void SetLagging(object watch, RequestSource? source)
    {
        if (source is { } lagging)
        {
            behind[watch] = (lagging, timeProvider.GetTimestamp());
        }
        else
        {
            behind.TryRemove(watch, out _);
        }
    }

    public Top ReadTop()
    {
        var top = hitters.Read(timeProvider.GetUtcNow());
        top.Lagging.Add(behind.Values.Where(watch => timeProvider.GetElapsedTime(watch.Since) >= LaggingTime).OrderBy(watch => watch.Since)
            .Take(HeavyHitters.SourcesMax).Select(watch => watch.Source.ToDelay("watch", timeProvider.GetElapsedTime(watch.Since))));
        return top;
    }
}
