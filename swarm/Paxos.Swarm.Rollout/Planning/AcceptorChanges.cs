using Paxos.Administration.Failures;
using Paxos.Administration.Reconfiguring;
using Paxos.Deployment.Nodes;
using Paxos.Node.Protos;

namespace Paxos.Swarm.Rollout.Planning;

/// <summary>Decides which acceptors join, move and leave.</summary>
/// <param name="Starting">Those that get a service on a new host now. Movers that are already down are among them.</param>
/// <param name="Joining">Those that one membership change admits.</param>
/// <param name="Moving">Running members that change hosts afterwards, one at a time and unresponsive ones first.</param>
internal sealed record AcceptorChanges(
    IReadOnlyList<ServicePlan> Starting, IReadOnlyList<ServicePlan> Joining, IReadOnlyList<ServicePlan> Moving)
{
    /// <summary>Returns null if no leader responds and the deployment does not need one.</summary>
    /// <exception cref="CommandFailure">The change risks the quorum, or needs a leader.</exception>
    public static AcceptorChanges? Plan(StackDifference difference, LeaderResponse leader, bool allowsDowntime)
    {
        var desired = ListDesired(difference.Stack);
        if (leader.Acceptors is not { } state)
        {
            CheckWithoutLeader(difference, leader.Failure!, allowsDowntime);
            return null;
        }

        ServicePlan[] moving =
        [
            .. desired.Where(it => difference.MustMove(it) && state.DiskOf(it.Name) is { } disk
                    && (disk.Answers || difference.ServiceOf(it)!.Task.Runs))
                .OrderBy(acceptor => state.DiskOf(acceptor.Name)!.Answers),
        ];
        if (moving.Length > 0 && desired.Count < 3 && !allowsDowntime)
        {
            throw CommandFailure.Rejected($"{Join(moving)} would move to an empty volume, but with {desired.Count} acceptors the quorum "
                + "needs all of them. Scale to 3 acceptors first; or stop the node, copy its volume to the new host, and add "
                + "--allow-downtime.");
        }

        var others = desired.Except(moving).ToList();
        ServicePlan[] starting = [.. others.Where(it => difference.ServiceOf(it) is null || difference.MustMove(it))];
        ServicePlan[] joining = [.. starting.Union(others.Where(it => !state.Names.Contains(it.Name) || HasRemovedDisk(state, it)))];
        return ListMembers(difference.Stack, state).Count() > state.Names.Count
            && others.Except(joining).Where(it => !IsReachable(state, it)).ToArray() is [_, ..] down
                ? throw CommandFailure.Rejected($"Acceptors can be added only while all members vote, and {Join(down)} cannot. No service "
                    + "was changed. Repair that first; 'paxosctl swarm status' shows the tasks.")
                : new(starting, joining, moving);
    }

    public static IReadOnlyList<ServicePlan> ListDesired(StackPlan stack) => [.. stack.Services.Where(it => it.Role == NodeNames.Acceptor)];

    /// <summary>The desired membership. It keeps members that run outside the stack, whose names are not "acceptor" and a digit.</summary>
    public static IEnumerable<string> ListMembers(StackPlan stack, AcceptorsState state) => ListDesired(stack).Select(it => it.Name)
        .Concat(state.Names.Where(name => name[..^1] != NodeNames.Acceptor || !char.IsAsciiDigit(name[^1])));

    public static bool IsReachable(AcceptorsState state, ServicePlan acceptor) =>
        state.DiskOf(acceptor.Name) is { Answers: true } || state.Find(acceptor.Name, AcceptorStanding.Blank) is not null;

    public static bool HasRemovedDisk(AcceptorsState state, ServicePlan acceptor) =>
        !IsReachable(state, acceptor) && state.Find(acceptor.Name, AcceptorStanding.Removed) is not null;

    // Missing services may be recreated without a leader, because the cluster may need them to elect one.
    private static void CheckWithoutLeader(StackDifference difference, CommandFailure failure, bool allowsDowntime)
    {
        var desired = ListDesired(difference.Stack);
        var isGrowing = desired.Any(acceptor => difference.ServiceOf(acceptor) is null)
            && !difference.Services.Any(service => KeptSettings.ListsAcceptors(service.Spec, desired.Count));
        if (isGrowing || difference.Surplus(NodeNames.Acceptor).Count > 0)
        {
            throw new CommandFailure(failure.ExitCode, $"spec.acceptors.replicas is {desired.Count} and the stack has "
                + $"{difference.Services.Count(service => service.Role == NodeNames.Acceptor)}, which only the cluster's leader can "
                + $"change. {failure.Message} No service was changed.");
        }

        if (!allowsDowntime
            && desired.Where(it => difference.MustMove(it) && difference.ServiceOf(it)!.Task.Runs).ToArray() is [_, ..] moving)
        {
            throw new CommandFailure(failure.ExitCode, $"{Join(moving)} would move to an empty volume, which only the cluster's leader can "
                + $"admit. {failure.Message} If the new host has the acceptor's volume, pass --allow-downtime.");
        }
    }

    private static string Join(IEnumerable<ServicePlan> acceptors) => string.Join(", ", acceptors.Select(acceptor => acceptor.Name));
}
