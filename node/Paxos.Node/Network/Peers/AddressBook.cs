using System.Collections.Concurrent;
using Paxos.Node.Settings;

namespace Paxos.Node.Network.Peers;

/// <summary>This process, as its peers know it.</summary>
/// <param name="PeerAddress">The address where it receives frames (batches of peer messages), as host:port.</param>
internal sealed record NodeIdentity(string Name, string PeerAddress, ClusterToken? Token = null)
{
    /// <summary>The cluster that certificates must name.</summary>
    public string ClusterName { get; init; } = TlsOptions.DefaultClusterName;

    public ClosedMark? Closed { get; init; }

    public PeerPasses Passes { get; } = new();
}

/// <summary>Where an address comes from.</summary>
internal enum AddressSource
{
    /// <summary>The sender address in a frame from that process.</summary>
    Frame = 1,

    /// <summary>Gossip.</summary>
    Gossip = 2,
}

/// <summary>
/// Maps node names to peer addresses. It starts from the settings and is updated from received frames and gossip; the most recently changed
/// report wins. Thread-safe.
/// </summary>
internal sealed class AddressBook(IEnumerable<NamedEndpoint> settings)
{
    /// <summary>The maximum number of entries, equal to gossip's member limit. Further processes get no responses.</summary>
    public const int NamesMax = 1_024;

    private readonly ConcurrentDictionary<string, string> addresses = new(
        settings.DistinctBy(node => node.Name).Select(node => KeyValuePair.Create(node.Name, node.Address)), StringComparer.Ordinal);

    private readonly ConcurrentDictionary<(string Name, AddressSource Source), string> lastReports = new();

    /// <summary>The address of a process as host:port; null when it is unknown.</summary>
    public string? Find(string name) => addresses.GetValueOrDefault(name);

    /// <summary>Records where a process is according to a source. A repeated report changes nothing.</summary>
    /// <returns>False when the book is full.</returns>
    public bool Update(string name, string address, AddressSource source)
    {
        var key = (name, source);
        if (lastReports.TryGetValue(key, out var previous) && string.Equals(previous, address, StringComparison.Ordinal))
        {
            return true;
        }

        if (!addresses.ContainsKey(name) && addresses.Count >= NamesMax)
        {
            return false;
        }

        lastReports[key] = address;
        addresses[name] = address;
        return true;
    }
}
