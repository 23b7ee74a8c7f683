using System.Collections.Immutable;
using System.Diagnostics;
using System.Globalization;
using Paxos.Operator.Api.Resource;

namespace Paxos.Operator.Api.Nodes;

/// <summary>The roles and names of a cluster's nodes.</summary>
public static class NodeNames
{
    public const string Proposer = "proposer";

    public const string Acceptor = "acceptor";

    public const string Learner = "learner";

    public const string Client = "client";

    public static ImmutableArray<string> AllRoles { get; } = [Proposer, Acceptor, Learner, Client];

    /// <summary>Returns a node's name, such as <c>acceptor1</c>. Numbers begin at 1.</summary>
    public static string NameOf(string role, int number) => role + number.ToString(CultureInfo.InvariantCulture);

    /// <summary>Returns the roles with the number of their nodes. Published ports are numbered in this order.</summary>
    public static IReadOnlyList<(string Role, int Replicas)> Roles(PaxosCluster cluster) =>
    [
        (Proposer, cluster.Spec.Proposers.Replicas),
        (Acceptor, cluster.Spec.Acceptors.Replicas),
        (Learner, cluster.Spec.Learners.Replicas),
        (Client, cluster.Spec.Clients.Replicas),
    ];

    public static RoleSpec SpecOf(ClusterSpec spec, string role) => role switch
    {
        Proposer => spec.Proposers,
        Acceptor => spec.Acceptors,
        Learner => spec.Learners,
        Client => spec.Clients,
        _ => throw new UnreachableException($"A role '{role}'."),
    };

    public static bool HasDisk(string role) => role is Acceptor or Learner;
}
