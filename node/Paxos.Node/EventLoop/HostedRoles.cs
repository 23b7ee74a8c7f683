using Paxos.Consensus.Gossip.Swim;
using Paxos.Consensus.Nodes;
using Paxos.Node.Disk.Threads;

namespace Paxos.Node.EventLoop;

/// <summary>
/// The state machines that this process runs (proposer, acceptor, learner, client), recovered from their disks. They are not thread-safe:
/// only the thread that currently runs the event loop may read their state.
/// </summary>
/// <param name="All">The first one handles gossip.</param>
/// <param name="Membership">The gossip state that they share.</param>
internal sealed record HostedRoles(IReadOnlyList<HostedRole> All, Membership Membership)
{
    /// <summary>Null if the node does not have the role.</summary>
    public TRole? Find<TRole>()
        where TRole : BaseNode => All.FirstOrDefault(hosted => hosted.Role is TRole)?.Role as TRole;

    /// <summary>The role's storage; null if the node does not have the role, or its disk was too damaged to open.</summary>
    public RoleDisk? FindDisk<TRole>()
        where TRole : BaseNode => All.FirstOrDefault(hosted => hosted.Role is TRole)?.Disk;
}
