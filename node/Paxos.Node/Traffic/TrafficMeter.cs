using System.Collections.Concurrent;
using Paxos.Node.Protos;

namespace Paxos.Node.Traffic;

/// <summary>What a node keeps of its recent load, for the page and for <c>paxosctl top</c>. May be used from any thread.</summary>
internal sealed class TrafficMeter(TimeProvider timeProvider)
{
    private static readonly TimeSpan LaggingTime = TimeSpan.FromSeconds(1);

    private readonly HeavyHitters hitters = new(timeProvider.GetUtcNow());
    private readonly ConcurrentDictionary<object, (RequestSource Source, long Since)> behind = new();

    public PeriodHistory Periods { get; } = new();

    public void Add(DateTimeOffset now, RequestSource source, string verb, long bytes, TimeSpan duration) =>
        hitters.Add(now, source, verb, bytes, duration);

    /// <summary>Counts an answer that flows after its request has ended.</summary>
    public void AddBytes(RequestSource source, long bytes) => hitters.Add(timeProvider.GetUtcNow(), source, null, bytes, TimeSpan.Zero);

    /// <summary>Counts a watch as behind until it has caught up.</summary>
    public async Task FollowAsync(RequestSource source, Task catchingUp)
    {
        behind[catchingUp] = (source, timeProvider.GetTimestamp());
        await catchingUp.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        behind.TryRemove(catchingUp, out _);
    }

    public Top ReadTop()
    {
        var top = hitters.Read(timeProvider.GetUtcNow());
        top.Lagging.Add(behind.Values.Where(watch => timeProvider.GetElapsedTime(watch.Since) >= LaggingTime).OrderBy(watch => watch.Since)
            .Take(HeavyHitters.SourcesMax).Select(watch => watch.Source.ToDelay("watch", timeProvider.GetElapsedTime(watch.Since))));
        return top;
    }
}
