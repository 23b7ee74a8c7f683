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

    public AddressBook? Addresses { get; init; }

    /// <summary>
    /// Its address in etcd's member API; empty if that is none or <see cref="PeerAddress"/>. Frames carry it, because a member that has
    /// missed the update can read it from the log only when it reaches the others.
    /// </summary>
    public string AssignedAddress => Addresses?.FindAssigned(Name) is { } address && address != PeerAddress ? address : "";
}

/// <summary>Who reports the address that a process advertises.</summary>
internal enum AddressSource
{
    /// <summary>The sender address in a frame from that process.</summary>
    Frame = 1,

    /// <summary>Gossip.</summary>
    Gossip = 2,
}

/// <summary>
/// Maps node names to peer addresses. Each source may be outdated: a setting, the data folder, what a node advertises, and the URL from
/// etcd's member API. So a name keeps a few addresses, and links try them all. Thread-safe.
/// </summary>
internal sealed class AddressBook
{
    /// <summary>The maximum number of entries, equal to gossip's member limit. Further processes get no responses.</summary>
    public const int NamesMax = 1_024;

    private readonly ConcurrentDictionary<string, Entry> entries = new(StringComparer.Ordinal);
    private readonly ILookup<string, string> given;
    private readonly Lock changing = new();

    /// <param name="settings">They are dialled until the process is heard of, because an outdated one may be a stranger's by now.</param>
    /// <param name="saved">What the data folder has, the likeliest address of a name first. It beats the settings.</param>
    public AddressBook(IEnumerable<NamedEndpoint> settings, IReadOnlyList<NamedEndpoint>? saved = null)
    {
        var savedAddresses = (saved ?? []).ToLookup(node => node.Name, node => node.Address);
        HasSaved = savedAddresses.Count > 0;
        given = (saved ?? []).Concat(settings).ToLookup(node => node.Name, node => node.Address);
        foreach (var named in given)
        {
            string[] before = [.. savedAddresses[named.Key]];
            entries[named.Key] = new Entry(named.First()) { Given = [.. named], Saved = before, Former = before };
        }
    }

    /// <summary>Whether it began with addresses from the data folder.</summary>
    public bool HasSaved { get; }

    /// <summary>The book of a starting node, with an entry for itself that etcd's member list and the data folder use.</summary>
    public static AddressBook For(
        string ownName, string ownAddress, IEnumerable<NamedEndpoint> settings, IReadOnlyList<NamedEndpoint> saved)
    {
        var book = new AddressBook(settings, saved);
        book.Change(ownName, ownAddress, entry => entry with { Address = ownAddress, Reached = ownAddress });

        // If it advertises what it did before, an update of its address still holds.
        var before = saved.Where(node => node.Name == ownName).Select(node => node.Address).ToList();
        if (before.Contains(ownAddress) && before[0] != ownAddress)
        {
            book.Assign(ownName, before[0], isNew: true);
        }

        return book;
    }

    /// <summary>Where a process was last found, or was since said to be, as host:port; null when it is unknown.</summary>
    public string? Find(string name) => entries.GetValueOrDefault(name)?.Address;

    /// <summary>Where to dial a process, the likeliest first; empty when it is unknown.</summary>
    public IReadOnlyList<string> FindAll(string name) => entries.TryGetValue(name, out var entry)
        ? Distinct([entry.IsLinked ? entry.Reached : null, .. entry.Learnt, .. entry.Given])
        : [];

    /// <summary>What a restart should know: the result of <see cref="Find"/>, and then the other addresses that were learnt.</summary>
    public IReadOnlyList<string> FindLearnt(string name) => entries.TryGetValue(name, out var entry) ? Distinct(entry.Learnt) : [];

    /// <summary>A member's address in the member API; null if it has none, or has since moved on by its settings.</summary>
    public string? FindAssigned(string name) => entries.TryGetValue(name, out var entry) ? entry.Assigned : null;

    public bool IsLinked(string name) => entries.GetValueOrDefault(name)?.IsLinked == true;

    /// <summary>Whether the settings or the data folder had this address at the start.</summary>
    public bool WasGiven(string name, string address) => given[name].Contains(address, StringComparer.OrdinalIgnoreCase);

    /// <summary>Records what a process advertises according to a source. A repeated report changes nothing.</summary>
    /// <returns>False when the book is full.</returns>
    public bool Update(string name, string address, AddressSource source)
    {
        // Every frame comes here, so a repetition takes no lock and allocates nothing.
        var isRepeated = entries.TryGetValue(name, out var known)
            && address == (source == AddressSource.Frame ? known.Frame : known.Gossip);
        return isRepeated || Advertise(name, address, source);
    }

    /// <summary>Records a member's URL in etcd's member API. It beats what the member advertises, perhaps by an old flag.</summary>
    /// <param name="isNew">False if it is from before this node's start, so that the member may have moved on since.</param>
    public void Assign(string name, string address, bool isNew) => Change(name, address, entry => isNew
        ? entry with { Assigned = address, Address = address, Former = [entry.Reached ?? entry.Address] }
        : (entry with { Assigned = address }).AfterReaching(entry.Reached ?? address));

    /// <summary>A member says which address the member API has for it; empty for none. It may have missed a later update.</summary>
    public void OnClaimed(string name, string address)
    {
        if (address.Length > 0 && entries.GetValueOrDefault(name)?.Claimed != address)
        {
            Change(name, address, entry => entry with { Claimed = address });
        }
    }

    /// <summary>A link to the process has opened at this address.</summary>
    public void OnLinked(string name, string address) =>
        Change(name, address, entry => entry.AfterReaching(address) with { Address = address, Reached = address, IsLinked = true });

    public void OnUnlinked(string name)
    {
        if (Find(name) is { } address)
        {
            Change(name, address, entry => entry with { IsLinked = false });
        }
    }

    private static string[] Distinct(IEnumerable<string?> addresses) =>
        [.. addresses.OfType<string>().Distinct(StringComparer.OrdinalIgnoreCase)];

    private bool Advertise(string name, string address, AddressSource source) => Change(name, address, entry => entry with
    {
        Address = entry.Assigned is null && !entry.IsLinked ? address : entry.Address,
        Advertised = address,
        Frame = source == AddressSource.Frame ? address : entry.Frame,
        Gossip = source == AddressSource.Gossip ? address : entry.Gossip,
        Given = entry.Saved,
    });

    private bool Change(string name, string address, Func<Entry, Entry> change)
    {
        lock (changing)
        {
            if (!entries.TryGetValue(name, out var entry) && entries.Count >= NamesMax)
            {
                return false;
            }

            entries[name] = change(entry ?? new Entry(address));
            return true;
        }
    }

    private sealed record Entry(string Address)
    {
        public IReadOnlyList<string> Given { get; init; } = [];

        public IReadOnlyList<string> Saved { get; init; } = [];

        public string? Frame { get; init; }

        public string? Gossip { get; init; }

        /// <summary>Whichever of <see cref="Frame"/> and <see cref="Gossip"/> has changed last.</summary>
        public string? Advertised { get; init; }

        public string? Assigned { get; init; }

        public string? Claimed { get; init; }

        /// <summary>Where the member may still be found until it moves to <see cref="Assigned"/>.</summary>
        public IReadOnlyList<string> Former { get; init; } = [];

        /// <summary>Where the last link was opened.</summary>
        public string? Reached { get; init; }

        public bool IsLinked { get; init; }

        public string?[] Learnt => [Address, Assigned, Advertised, Claimed, Reached];

        public Entry AfterReaching(string address) =>
            address.Equals(Assigned, StringComparison.OrdinalIgnoreCase) || Former.Contains(address) ? this : this with { Assigned = null };
    }
}
