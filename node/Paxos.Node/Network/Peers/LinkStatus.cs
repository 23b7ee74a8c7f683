using Paxos.Consensus.Links;

namespace Paxos.Node.Network.Peers;

/// <summary>Shows the roles both directions of this process's links.</summary>
internal sealed class LinkStatus(PeerLinks links, PeerBacklogs backlogs) : ILinkStatus
{
    public long DelayTo(string name) => links.FindQueue(name)?.Delay ?? 0;

    public long DelayFrom(string name) => backlogs.DelayFrom(name);

    public long? WindowTo(string name) => links.FindQueue(name)?.Window;
}
