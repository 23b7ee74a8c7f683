using Paxos.Node.ClientApi.Requests;
using Paxos.Protocol.Store;

namespace Paxos.Node.Lifecycle;

/// <summary>What a client node knows of its cluster's mode.</summary>
/// <param name="Stored">The mode in the store; null until this node has read it.</param>
/// <param name="ReplicaClosure">Why the rights at a replica are unknown; null if they are known.</param>
/// <param name="Restore">The mode and the reason of a learner that restores, unless the store is known to have data.</param>
/// <param name="ExpectsUsers">Whether root is still to be created, or a learner that this node cannot ask has users.</param>
/// <param name="HasSourceLogin">Whether the node has a password for its source, which suggests that the cluster has users.</param>
/// <param name="IsOpen">Whether a learner serves this node, so that it is about to read the store.</param>
internal sealed record NodeMode(
    ClusterMode? Stored,
    string? ReplicaClosure,
    (ClusterMode Mode, string Reason)? Restore,
    bool ExpectsUsers,
    bool HasSourceLogin,
    bool IsOpen)
{
    /// <summary>Null if it is not known.</summary>
    public ClusterMode? Mode => Restore?.Mode ?? Stored;

    /// <summary>Null if callers are admitted as the store's users allow (rule U4 in protocol.md).</summary>
    public Closure? Closure => this switch
    {
        { Restore: var (mode, reason) } when ModeRules.Of(mode).Users == UserOwner.Nobody =>
            new($"the cluster serves nobody until it is restored: {reason}", IsPending: IsOpen && Stored is null),
        { ExpectsUsers: true } => new("this node cannot check users yet", IsPending: true),
        { ReplicaClosure: null } => null,
        { Stored: null } => new("this node does not know yet whether its cluster is a replica", IsPending: true, !HasSourceLogin),
        _ => new(ReplicaClosure),
    };
}
