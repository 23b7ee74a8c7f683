using Paxos.Consensus.Log;
using Paxos.Consensus.Nodes;
using Paxos.Primitives;

namespace Paxos.Consensus.Proposing;

/// <summary>The state of the leader's links to the best phase-2 quorum of the acceptors that run.</summary>
internal sealed class QuorumLinks(BaseNode node, Configuration configuration)
{
    /// <summary>Whether data waits on a link to an acceptor. Round trips then measure that queue, which any leader would have.</summary>
    public bool IsAnyFull => configuration.Acceptors.Any(acceptor => IsFull(acceptor.Name));

    private IEnumerable<string> Names =>
        configuration.Acceptors.Select(acceptor => acceptor.Name).Where(node.Membership.AliveWith(Role.Acceptor).Contains);

    /// <summary>The smallest window among them. A link that is not measured sets no limit.</summary>
    public long FindWindow() => Names.Select(name => node.Context.Links.WindowTo(name) ?? int.MaxValue)
        .OrderDescending().Take(configuration.Phase2Quorum).LastOrDefault(int.MaxValue);

    /// <summary>The longest delay among them.</summary>
    public long FindDelay() => Names.Select(node.Context.Links.DelayTo).Order().Take(configuration.Phase2Quorum).LastOrDefault();

    private bool IsFull(string name) =>
        node.Context.Links.DelayTo(name) > node.Options.OverdueMilliseconds / 2 && node.Context.Links.WindowTo(name) is not null;
}
