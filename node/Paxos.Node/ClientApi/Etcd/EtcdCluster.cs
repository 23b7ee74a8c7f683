using Paxos.Api.Status;
using Paxos.Node.Protos.Etcd;
using Paxos.Node.Telemetry;

namespace Paxos.Node.ClientApi.Etcd;

/// <summary>The cluster in etcd's terms. Its members are the processes that vote or serve clients.</summary>
/// <param name="Self">This node's id.</param>
/// <param name="Term">The round of the highest ballot known.</param>
/// <param name="Leader">
/// The member reported as etcd's leader: the client node in the leading proposer's process, or else the first live client node by name, so
/// that exactly one member leads. 0 while there is no leader.
/// </param>
/// <param name="Members">Client nodes sorted by name, then the other acceptors, then added members that do not vote yet.</param>
internal sealed record EtcdCluster(ulong Id, ulong Self, ulong Term, ulong Leader, IReadOnlyList<Member> Members)
{
    public static EtcdCluster FromStatus(NodeStatus status)
    {
        var voters = status.Acceptors.Select(acceptor => acceptor.Name).ToHashSet();

        // A process whose acceptor was removed, or is not admitted yet, is no member although it serves clients.
        var clients = status.Members
            .Where(member => member.ClientAddress.Length > 0 && member.State != "Left")
            .Where(member => voters.Count == 0 || !member.Roles.Contains("acceptor"))
            .Select(member => member.Name);

        // Expected members were added with 'member add', but have not joined as voters yet.
        var joining = status.Expected.Members.Where(member => !voters.Contains(member.Name)).Select(member => new Member
        {
            ID = member.Id,
            Name = member.Name,
            PeerURLs = { member.PeerUrls },
            ClientURLs = { ToClientUrls(status, status.Members.FirstOrDefault(gossiped => gossiped.Name == member.Name)) },
            IsLearner = member.AwaitsPromotion,
        });
        var members = clients.Union(voters)
            .Select(name => ToMember(status, name))
            .OrderBy(member => member.ClientURLs.Count == 0).ThenBy(member => member.Name, StringComparer.Ordinal)
            .Concat(joining)
            .ToList();
        var serving = members.Where(member => member.ClientURLs.Count > 0 && !member.IsLearner).ToList();
        var dead = status.Members.Where(member => member.State is "Dead" or "Left").Select(member => member.Name).ToHashSet();

        // Checks the role rather than the client URL, because gossip has no address for a node that serves only on Unix sockets.
        var isLeaderClient = status.Members.Any(member => member.Name == status.Leader && member.Roles.Contains("client"))
            && voters.Contains(status.Leader!);
        var leader = status.Leader is null ? null
            : members.FirstOrDefault(member => member.Name == status.Leader && (isLeaderClient || serving.Contains(member)))
            ?? serving.FirstOrDefault(member => !dead.Contains(member.Name));
        return new EtcdCluster(
            status.ClusterNumber, status.MemberIdOf(status.Name), NodeStatus.RoundOf(status.Ballot), leader?.ID ?? 0, members);
    }

    /// <summary>A response's header.</summary>
    /// <param name="revision">The store's revision when the request was done; 0 where the request does not concern the store.</param>
    public ResponseHeader HeaderAt(long revision) => new()
    {
        ClusterId = Id,
        MemberId = Self,
        RaftTerm = Term,
        Revision = revision,
    };

    private static Member ToMember(NodeStatus status, string name)
    {
        var gossiped = status.Members.FirstOrDefault(member => member.Name == name);
        return new Member
        {
            ID = status.MemberIdOf(name),
            Name = name,
            PeerURLs = { ToUrls(gossiped?.PeerAddress, status.Tls?.Certificates.Any(certificate => certificate.Pair == "peer") == true) },
            ClientURLs = { name == status.Name && status.ClientUrls.Count > 0 ? status.ClientUrls : ToClientUrls(status, gossiped) },
        };
    }

    // Gossiped addresses have no URL scheme, so other members are assumed to use TLS if this node does.
    private static string[] ToClientUrls(NodeStatus status, ClusterMember? member) =>
        ToUrls(member?.ClientAddress, status.ClientUrls.Any(url => url.StartsWith("https://", StringComparison.Ordinal)));

    private static string[] ToUrls(string? address, bool isTls) =>
        string.IsNullOrEmpty(address) ? [] : [$"{(isTls ? "https" : "http")}://{address}"];
}
