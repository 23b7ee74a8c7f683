using Paxos.Deployment.Nodes;

namespace Paxos.Deployment.Changing;

/// <summary>What a rolling update knows of one node.</summary>
/// <param name="Role">Its primary role, which is part of its name.</param>
public sealed record RollingNode(string Name, string Role)
{
    public IReadOnlyList<string> Roles { get => field ?? [Role]; init; }

    /// <summary>False for an acceptor that has not joined yet, or has left.</summary>
    public bool IsMember { get; init; } = true;

    public bool IsOutdated { get; init; }

    public Fact Runs { get; init; }

    /// <summary>Whether it does its role's work.</summary>
    public Fact IsReady { get; init; }

    /// <summary>Whether it is an acceptor whose disk belongs to the cluster. It may vote although it is not ready.</summary>
    public Fact Votes { get; init; }

    public bool IsLeader { get; init; }

    public TimeSpan ReadyFor { get; init; }

    /// <summary>Whether it has been down for too long to be restarting.</summary>
    public bool HasFailed { get; init; }

    /// <summary>Whether it has failed, and the update cannot be the cause. Any other failure may show a bad version.</summary>
    public bool IsExcused { get; init; }

    internal bool IsAcceptor => Role == NodeNames.Acceptor;
}
