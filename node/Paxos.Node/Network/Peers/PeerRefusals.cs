using System.Collections.Concurrent;

namespace Paxos.Node.Network.Peers;

/// <summary>Records why peer links were refused, by either end, with at most one entry per link. Thread-safe.</summary>
internal sealed class PeerRefusals(TimeProvider timeProvider)
{
    /// <summary>An entry expires unless the refusal recurs within this time, because this node then no longer dials that peer.</summary>
    private static readonly TimeSpan Lifetime = TimeSpan.FromMinutes(1);

    private readonly ConcurrentDictionary<string, (string Sentence, long At)> refusals = new(StringComparer.Ordinal);

    /// <summary>The reasons, sorted by node name.</summary>
    public IReadOnlyList<string> Sentences =>
    [
        .. refusals.ToArray().Where(entry => timeProvider.GetElapsedTime(entry.Value.At) < Lifetime)
            .OrderBy(entry => entry.Key, StringComparer.Ordinal).Select(entry => entry.Value.Sentence),
    ];

    public void Set(string name, string reason) => refusals[name] = (reason, timeProvider.GetTimestamp());

    public void Clear(string name) => refusals.TryRemove(name, out _);
}
