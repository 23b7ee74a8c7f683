using Paxos.Node.Settings;
using Paxos.Node.Telemetry;
using Paxos.Primitives;

namespace Paxos.Node.Network.Peers;

/// <summary>
/// Decides who is a member for a node with etcd's flags, whose peer port may have no certificates. As in etcd, that is whoever has the
/// cluster's id, or was added. It keeps out other nodes and tools, but not somebody who forges a member's messages. Thread-safe.
/// </summary>
internal sealed class MemberAdmission(NodeOptions options, NodeIdentity self, AddressBook addresses, INodeStatusSource status)
{
    /// <summary>Why a sender that knows no cluster is no member; null if it is one.</summary>
    public string? FindRefusal(string name, string address)
    {
        var known = status.Last;
        var listed = options.Acceptors.Concat(options.Peers).Where(node => node.Name == name).Select(node => node.Address)
            .Concat(addresses.FindLearnt(name)).ToList();

        // The flags and gossip still name a member that was removed.
        var isVoter = known.Acceptors.Any(acceptor => acceptor.Name == name);
        var isNamed = isVoter || options.Peers.Any(node => node.Name == name)
            || known.Members.Any(member => member.Name == name && !member.Roles.Contains(NodeOptions.NameOf(Role.Acceptor)));

        // Responses go to the sender's address, so a stranger gains nothing from a member's name with that member's address. While a
        // cluster forms, the flags may spell an address otherwise than its member does.
        var isMember = known.Acceptors.Count > 0 ? isNamed && listed.Contains(address, StringComparer.OrdinalIgnoreCase) : listed.Count > 0;
        if (isMember || known.Expected.Members.Any(member => member.IsAt(address)))
        {
            return null;
        }

        var add = $"'etcdctl member add {name} --peer-urls {(options.Tls.Peer is null ? "http" : "https")}://{address}'";
        return $"'{name}' at {address} is not a member. " + (isVoter
            ? $"The member of this name has another address: remove it, and run {add}."
            : $"Run {add}; or, for a node without a vote, give the members PAXOS_PEERS={name}={address}.");
    }

    /// <summary>
    /// Whether a call comes from a member, by its <see cref="PeerPasses.ShownHeader"/>. During a rolling upgrade, the members of 0.8.0
    /// forward calls without one.
    /// </summary>
    public bool AdmitsCall(string? pass) => self.Passes.IsOwn(pass) || status.Last.Members.Any(member =>
        member.State is not ("Dead" or "Left") && member.Version.StartsWith("0.8.", StringComparison.Ordinal));
}
