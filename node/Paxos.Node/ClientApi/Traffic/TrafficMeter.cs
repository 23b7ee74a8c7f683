using System.Collections.Concurrent;
using Paxos.Node.Protos;

namespace Paxos.Node.ClientApi.Traffic;

/// <summary>What a node keeps of its recent load, for the page and for <c>paxosctl top</c>. May be used from any thread.</summary>
internal sealed class TrafficMeter(TimeProvider timeProvider)
{
    private static readonly TimeSpan LaggingTime = TimeSpan.FromSeconds(1);

    private readonly HeavyHitters hitters = new(timeProvider.GetUtcNow());
    private readonly ConcurrentDictionary<object, (RequestSource Source, long Since)> behind = new(ReferenceEqualityComparer.Instance);

    public PeriodHistory Periods { get; } = new();

    public void Add(DateTimeOffset now, RequestSource source, string verb, long bytes, TimeSpan duration) =>
        hitters.Add(now, source, verb, bytes, duration);

    /// <summary>Counts an answer that flows after its request has ended.</summary>
    public void AddBytes(RequestSource source, long bytes) => hitters.Add(timeProvider.GetUtcNow(), source, null, bytes, TimeSpan.Zero);

    /// <summary>Counts a watch as behind from now on; without a source, no longer.</summary>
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
