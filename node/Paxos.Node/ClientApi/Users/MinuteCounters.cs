namespace Paxos.Node.ClientApi.Users;

/// <summary>
/// Per-key event counters for rate limiting, each reset a minute after its first event. Keys come from untrusted clients, so they are
/// hashed, with a per-process seed, onto a fixed number of counters: a flood of keys can neither exhaust memory nor evict another key.
/// Thread-safe.
/// </summary>
internal sealed class MinuteCounters(TimeProvider timeProvider)
{
    private const int CountersMax = 1 << 16;

    private readonly Lock gate = new();
    private readonly Dictionary<int, (long WindowStart, int Count)> counters = [];

    /// <summary>Adds to a key's count; 0 only reads it.</summary>
    public int Add<TKey>(TKey key, int events)
    {
        var index = HashCode.Combine(key) & (CountersMax - 1);
        lock (gate)
        {
            var (windowStart, count) = counters.GetValueOrDefault(index);
            if (count <= 0 || timeProvider.GetElapsedTime(windowStart) >= TimeSpan.FromMinutes(1))
            {
                windowStart = timeProvider.GetTimestamp();
                count = 0;
            }

            counters[index] = (windowStart, count + events);
            return count + events;
        }
    }
}
