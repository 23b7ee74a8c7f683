using Paxos.Primitives;

namespace Paxos.Consensus.Reports;

/// <summary>Why a member, or one of its roles, is not ready.</summary>
public readonly record struct ReportedCondition(NodeCondition Kind)
{
    /// <summary>For <see cref="NodeCondition.Starting"/>: whether only the client role starts.</summary>
    public bool IsOfClient { get; init; }

    /// <summary>For <see cref="NodeCondition.NotServing"/>: whether reads still work.</summary>
    public bool IsOfWrites { get; init; }

    /// <summary>For <see cref="NodeCondition.DiskStalled"/>: how long the sync has been running.</summary>
    public RoughTime? Duration { get; init; }

    /// <summary>Those of a member's <paramref name="roles"/> that cannot do their work in this condition.</summary>
    public RoleSet BlockedRoles(RoleSet roles) => Kind switch
    {
        // A client node that waits for its session does not block the other roles of its process.
        NodeCondition.Starting when IsOfClient => RoleSet.Of(Role.Client),
        NodeCondition.Starting when roles.Has(Role.Acceptor) => RoleSet.Of(Role.Acceptor),
        NodeCondition.Starting or NodeCondition.Forming or NodeCondition.Stopping or NodeCondition.NameConflict
            or NodeCondition.Outdated => RoleSet.All,
        NodeCondition.Blank or NodeCondition.Quarantined or NodeCondition.NoSpace or NodeCondition.DiskStalled
            or NodeCondition.Removed => RoleSet.Of(Role.Acceptor),
        NodeCondition.NotServing => RoleSet.Of(Role.Client),
        NodeCondition.Diverged => RoleSet.Of(Role.Learner),
        NodeCondition.CatchingUp => RoleSet.Of(Role.Learner, Role.Client),
        _ => RoleSet.None,
    };
}
