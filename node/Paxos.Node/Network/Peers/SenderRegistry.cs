using System.Collections.Concurrent;

namespace Paxos.Node.Network.Peers;

/// <summary>
/// The recent senders of frames and their addresses: it detects two processes with the same name by their different addresses.
/// Thread-safe.
/// </summary>
internal sealed class SenderRegistry(TimeProvider timeProvider)
{
    /// <summary>
    /// A sender that was silent for so long may have come back at another address. Nodes that work together send several frames a second;
    /// where two nodes rarely send to each other, gossip finds the conflict.
    /// </summary>
    public static readonly TimeSpan SilenceTimeout = TimeSpan.FromSeconds(2);

    /// <summary>The maximum number of entries, equal to gossip's member limit. Conflicts of further senders are not detected.</summary>
    public const int NamesMax = 1_024;

    private readonly ConcurrentDictionary<string, Sender> senders = new(StringComparer.Ordinal);

    /// <summary>Records that a frame arrived from <paramref name="name"/> at <paramref name="address"/>.</summary>
    /// <returns>The address of another process with the same name; null when there is none.</returns>
    public string? Observe(string name, string address)
    {
        var now = timeProvider.GetTimestamp();
        if (senders.TryGetValue(name, out var known) && string.Equals(known.Address, address, StringComparison.Ordinal))
        {
            known.LastContactAt = now;
            return null;
        }

        if (known is not null && timeProvider.GetElapsedTime(known.LastContactAt, now) < SilenceTimeout)
        {
            return known.Address;
        }

        if (known is not null || senders.Count < NamesMax)
        {
            senders[name] = new Sender(address) { LastContactAt = now };
        }

        return null;
    }

    /// <summary>Forgets a sender whose stream has ended. If it has another stream, the next frame registers it again.</summary>
    public void Forget(string name, string address)
    {
        if (senders.TryGetValue(name, out var known) && string.Equals(known.Address, address, StringComparison.Ordinal))
        {
            senders.TryRemove(KeyValuePair.Create(name, known));
        }
    }

    private sealed class Sender(string address)
    {
        public string Address => address;

        public long LastContactAt { get => Volatile.Read(ref field); set => Volatile.Write(ref field, value); }
    }
}
