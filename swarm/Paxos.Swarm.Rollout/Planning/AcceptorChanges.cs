using Paxos.Administration.Failures;
using Paxos.Deployment.Changing;
using Paxos.Deployment.Nodes;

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

        var report = AcceptorsReport.From(state);
        ServicePlan[] moving =
        [
            .. desired.Where(it => difference.MustMove(it) && report.Names.Contains(it.Name)
                    && (report.Votes(it.Name) || difference.ServiceOf(it)!.Task.Runs))
                .OrderBy(acceptor => report.Votes(acceptor.Name)),
        ];
        if (moving.Length > 0 && Quorums.Spare(NodeNames.Acceptor, desired.Count) < 1 && !allowsDowntime)
        {
            throw CommandFailure.Rejected($"{Join(moving)} would move to an empty volume, but with {desired.Count} acceptors the quorum "
                + "needs all of them. Scale to 3 acceptors first; or stop the node, copy its volume to the new host, and add "
                + "--allow-downtime.");
        }

        var others = desired.Except(moving).ToList();
        ServicePlan[] starting = [.. others.Where(it => difference.ServiceOf(it) is null || difference.MustMove(it))];
        ServicePlan[] joining = [.. starting.Union(others.Where(it => !report.Names.Contains(it.Name) || report.HasRemovedDisk(it.Name)))];
        var change = ToChange(difference.Stack, report, joining);
        if (!change.IsDone(report) && change.ListMissingVoters(report) is [_, ..] down)
        {
            var rule = change.Grows(report) ? "can be added only while all members vote" : "can change only while a majority of them vote";
            throw CommandFailure.Rejected($"Acceptors {rule}, and {string.Join(", ", down)} cannot. No service was changed. Repair that "
                + "first; 'paxosctl swarm status' shows the tasks.");
        }

        return new(starting, joining, moving);
    }

    public static IReadOnlyList<ServicePlan> ListDesired(StackPlan stack) => [.. stack.Services.Where(it => it.Role == NodeNames.Acceptor)];

    /// <summary>The change keeps members that run outside the stack, whose names are not "acceptor" and a digit.</summary>
    public static AcceptorChange ToChange(StackPlan stack, AcceptorsReport report, IEnumerable<ServicePlan> joining) => new(
        [
            .. ListDesired(stack).Select(it => it.Name),
            .. report.Names.Where(name => name[..^1] != NodeNames.Acceptor || !char.IsAsciiDigit(name[^1])),
        ],
        [.. joining.Select(it => it.Name)]);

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
