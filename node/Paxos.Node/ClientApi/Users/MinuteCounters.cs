namespace Paxos.Node.ClientApi.Users;

/// <summary>
/// Counts events by keys that callers choose, for a minute from each key's first one. Keys share a fixed number of counters by a hash
/// that differs in each process, so that no flood of keys takes memory or pushes another key out. Thread-safe.
/// </summary>
internal sealed class MinuteCounters(TimeProvider timeProvider)
{
    private const int CountersMax = 1 << 16;

    private readonly Lock gate = new();
    private readonly Dictionary<int, (long Since, int Count)> counters = [];

    /// <summary>Adds to a key's count; 0 only reads it.</summary>
    public int Add<TKey>(TKey key, int events)
    {
        var index = HashCode.Combine(key) & (CountersMax - 1);
        lock (gate)
        {
            var (since, count) = counters.GetValueOrDefault(index);
            if (count <= 0 || timeProvider.GetElapsedTime(since) >= TimeSpan.FromMinutes(1))
            {
                since = timeProvider.GetTimestamp();
                count = 0;
            }

            counters[index] = (since, count + events);
            return count + events;
        }
    }
}
