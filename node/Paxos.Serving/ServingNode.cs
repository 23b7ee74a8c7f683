using Paxos.Consensus.Nodes;
using Paxos.Primitives;
using Paxos.Serving.Messages;

namespace Paxos.Serving;

/// <summary>The base class of the roles that know the store: learner and client.</summary>
public abstract class ServingNode(Role role, ServingContext context, Prng random, bool carriesGossip)
    : AdoptingNode(role, context, random, carriesGossip)
{
    /// <inheritdoc cref="BaseNode.Context"/>
    internal new ServingContext Context { get; } = context;

    /// <inheritdoc cref="BaseNode.Options"/>
    internal new ProtocolOptions Options { get; } = context.Options;

    /// <inheritdoc/>
    protected override bool MaySend(Role sender, Message message) => ServingSenders.MaySend(sender, message);
}
