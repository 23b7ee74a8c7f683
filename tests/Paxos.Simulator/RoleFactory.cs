using System.Diagnostics;
using Paxos.Consensus.Gossip;
using Paxos.Consensus.Gossip.Swim;
using Paxos.Consensus.Nodes;
using Paxos.Consensus.Roles;
using Paxos.Primitives;
using Paxos.Serving;
using Paxos.Serving.Roles;

namespace Paxos.Simulator;

/// <summary>Makes the role objects of a process; the only place that knows their constructors.</summary>
internal static class RoleFactory
{
    /// <summary>The role's object for a new incarnation.</summary>
    public static BaseNode Make(Role role, ServingContext context, Prng random, bool carriesGossip) => role switch
    {
        Role.Proposer => new Proposer(context, random, carriesGossip),
        Role.Acceptor => new Acceptor(context, random, carriesGossip),
        Role.Learner => new Learner(context, random, carriesGossip),
        Role.Client => new Client(context, random, carriesGossip),
        _ => throw new UnreachableException($"No role {role}."),
    };

    /// <summary>The process's gossip for a new incarnation. Everybody is a seed, as in a deployment that lists its nodes.</summary>
    public static Membership MakeMembership(ProcessPlan plan, string version, Topology topology, ulong bootNonce, Prng random)
    {
        var details = new MemberDetails(RoleSet.Of([.. plan.Roles]), "", "", "", version, bootNonce);
        var seeds = topology.Processes.Select(process => process.Name).ToArray();
        return new Membership(plan.Name, details, seeds, new GossipOptions(), random);
    }
}
