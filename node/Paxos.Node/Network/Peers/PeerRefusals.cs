using System.Collections.Concurrent;

namespace Paxos.Node.Network.Peers;

/// <summary>Records why peer links were refused, by either end, with at most one entry per link. Thread-safe.</summary>
internal sealed class PeerRefusals(TimeProvider timeProvider)
{
    /// <summary>A refusal that is not repeated for so long is of a node that this one no longer calls.</summary>
    private static readonly TimeSpan Lifetime = TimeSpan.FromMinutes(1);

    private readonly ConcurrentDictionary<string, (string Sentence, long At)> refusals = new(StringComparer.Ordinal);

    /// <summary>In the order of the nodes' names.</summary>
    public IReadOnlyList<string> Sentences =>
    [
        .. refusals.ToArray().Where(entry => timeProvider.GetElapsedTime(entry.Value.At) < Lifetime)
            .OrderBy(entry => entry.Key, StringComparer.Ordinal).Select(entry => entry.Value.Sentence),
    ];

    public void Set(string name, string sentence) => refusals[name] = (sentence, timeProvider.GetTimestamp());

    public void Clear(string name) => refusals.TryRemove(name, out _);
}
