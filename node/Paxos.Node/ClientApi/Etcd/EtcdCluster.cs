using System.Globalization;
using System.IO.Hashing;
using System.Text;
using Paxos.Node.Monitoring;
using Paxos.Node.Protos.Etcd;

namespace Paxos.Node.ClientApi.Etcd;

/// <summary>The cluster in etcd's terms. Its members are the client nodes, because etcd's clients connect to members.</summary>
/// <param name="Self">This node's id.</param>
/// <param name="Term">The round of the highest ballot known.</param>
/// <param name="Leader">
/// The client node in the leading proposer's process; without one the first by name that is not dead, so that exactly one member leads. 0
/// while there is no leader.
/// </param>
/// <param name="Members">The members, by name.</param>
internal sealed record EtcdCluster(ulong Id, ulong Self, ulong Term, ulong Leader, IReadOnlyList<Member> Members)
{
    public static EtcdCluster FromStatus(NodeStatus status)
    {
        var id = ulong.Parse(status.ClusterId, NumberStyles.AllowHexSpecifier, CultureInfo.InvariantCulture);
        var members = status.Members
            .Where(member => member.ClientAddress.Length > 0 && member.State != "Left")
            .Select(member => new Member
            {
                ID = IdOf(id, member.Name),
                Name = member.Name,
                PeerURLs = { $"http://{member.PeerAddress}" },
                ClientURLs = { $"http://{member.ClientAddress}" },
            })
            .ToList();
        var dead = status.Members.Where(member => member.State == "Dead").Select(member => member.Name).ToHashSet();
        var leader = status.Leader is null ? null
            : members.FirstOrDefault(member => member.Name == status.Leader)
            ?? members.FirstOrDefault(member => !dead.Contains(member.Name));
        return new EtcdCluster(id, IdOf(id, status.Name), NodeStatus.RoundOf(status.Ballot), leader?.ID ?? 0, members);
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

    // All nodes compute the same id from a name, and the same name in another cluster has another id. 0 would mean no member.
    private static ulong IdOf(ulong cluster, string name) =>
        Math.Max(1, XxHash3.HashToUInt64(Encoding.UTF8.GetBytes(name), (long)cluster));
}
