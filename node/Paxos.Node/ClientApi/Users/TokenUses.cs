using System.Collections.Concurrent;
using System.Runtime.CompilerServices;

namespace Paxos.Node.ClientApi.Users;

/// <summary>
/// Tracks when each token was last used at this node. As in etcd, a token in use does not expire, and each node knows only its own uses.
/// Thread-safe.
/// </summary>
/// <param name="timeToLive">How long a token stays valid after each use.</param>
internal sealed class TokenUses(TimeSpan timeToLive, TimeProvider timeProvider)
{
    /// <summary>Beyond this, the least recently used half is dropped.</summary>
    public const int TokensMax = 20_000;

    private readonly ConcurrentDictionary<string, StrongBox<long>> usedAt = new(StringComparer.Ordinal);
    private readonly Lock gate = new();

    /// <summary>Tracks nothing: for tokens with a fixed lifetime.</summary>
    public static TokenUses None { get; } = new(TimeSpan.Zero, TimeProvider.System);

    public bool IsInUse(string token) =>
        usedAt.TryGetValue(token, out var lastUse) && timeProvider.GetElapsedTime(Volatile.Read(ref lastUse.Value)) < timeToLive;

    public void Add(string token)
    {
        if (usedAt.TryGetValue(token, out var lastUse))
        {
            Volatile.Write(ref lastUse.Value, timeProvider.GetTimestamp());
        }
        else if (timeToLive > TimeSpan.Zero)
        {
            lock (gate)
            {
                if (usedAt.Count >= TokensMax)
                {
                    usedAt.OrderBy(use => use.Value.Value).Take(TokensMax / 2).ToList().ForEach(use => usedAt.TryRemove(use));
                }

                usedAt[token] = new(timeProvider.GetTimestamp());
            }
        }
    }
}
