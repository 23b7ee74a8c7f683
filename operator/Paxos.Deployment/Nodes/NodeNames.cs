using System.Collections.Immutable;
using System.Diagnostics;
using System.Globalization;
using Paxos.Deployment.Resource;

namespace Paxos.Deployment.Nodes;

/// <summary>
/// The roles and names of a cluster's nodes. Proposers order writes (one is the leader), acceptors vote on them, learners apply them to the
/// store and serve reads, and client nodes serve etcd's API. In the Separate layout each node has one role. In the Combined layout each has
/// all four, like an etcd member, and is named as an acceptor.
/// </summary>
public static class NodeNames
{
    public const string Proposer = "proposer";

    public const string Acceptor = "acceptor";

    public const string Learner = "learner";

    public const string Client = "client";

    public static ImmutableArray<string> AllRoles { get; } = [Proposer, Acceptor, Learner, Client];

    /// <summary>Returns a node's name, such as <c>acceptor1</c>. Numbers begin at 1.</summary>
    public static string NameOf(string role, int number) => role + number.ToString(CultureInfo.InvariantCulture);

    /// <summary>Returns each group of nodes, by its primary role, with its size. Published ports are numbered in this order.</summary>
    public static IReadOnlyList<(string Role, int Replicas)> Roles(PaxosCluster cluster) =>
        [.. AllRoles.Where(role => PodRoleOf(cluster.Spec, role) == role).Select(role => (role, CountOf(cluster.Spec, role)))];

    /// <summary>
    /// Returns the primary role of the nodes that perform a role: the role itself, or acceptor in the Combined layout. The primary role
    /// determines their names, labels and section of the spec.
    /// </summary>
    public static string PodRoleOf(ClusterSpec spec, string role) => spec.IsCombined ? Acceptor : role;

    /// <summary>Returns all roles of the nodes with this primary role.</summary>
    public static IReadOnlyList<string> RolesOf(NodeLayout? layout, string role) => layout == NodeLayout.Combined ? AllRoles : [role];

    /// <summary>Returns how many nodes have a role.</summary>
    public static int CountOf(ClusterSpec spec, string role) => PodRoleOf(spec, role) switch
    {
        Proposer => spec.Proposers.Replicas,
        Acceptor => spec.Acceptors.Replicas,
        Learner => spec.Learners.Replicas
            ?? (spec.Placement.LearnerNodes is [_, ..] hosts ? hosts.Count : ClusterDefaults.CopiesFor(spec)),
        Client => spec.Clients.Replicas,
        _ => throw new UnreachableException($"Unknown role '{role}'."),
    };

    /// <summary>Returns the section of the spec for the nodes that have a role.</summary>
    public static RoleSpec SpecOf(ClusterSpec spec, string role) => PodRoleOf(spec, role) switch
    {
        Proposer => spec.Proposers,
        Acceptor => spec.Acceptors,
        Learner => spec.Learners,
        Client => spec.Clients,
        _ => throw new UnreachableException($"Unknown role '{role}'."),
    };

    public static bool HasDisk(string role) => role is Acceptor or Learner;
}
