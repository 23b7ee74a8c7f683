using Paxos.Consensus.Reports;
using Paxos.Primitives.Modes;
using Paxos.Serving.Health;

namespace Paxos.Node.Telemetry.Events;

/// <summary>Turns changes of a node's readiness, of the cluster's mode and of its problems into events.</summary>
/// <param name="add">Takes an event's text, and whether it is a warning.</param>
internal sealed class HealthEvents(string node, Action<string, bool> add)
{
    private IReadOnlyList<Problem> problems = [];
    private NodeCondition? condition;
    private ClusterMode? mode;

    public void Observe(Assessment assessment)
    {
        foreach (var ended in problems.ExceptBy(assessment.Problems.Select(problem => problem.End), problem => problem.End))
        {
            add(ended.End, false);
        }

        foreach (var begun in assessment.Problems.ExceptBy(problems.Select(problem => problem.Text), problem => problem.Text))
        {
            add(begun.Text, true);
        }

        if (mode is not null && assessment.Mode is { } next && next != mode)
        {
            add($"the cluster's mode is {next}", next is ClusterMode.Superseded or ClusterMode.AwaitingPartner);
        }

        problems = assessment.Problems;
        mode = assessment.Mode ?? mode;
        ObserveReadiness(assessment);
    }

    // A start and a stop have events of their own. Causes may alternate quickly, so only the first is named.
    private void ObserveReadiness(Assessment assessment)
    {
        if (assessment.Condition == NodeCondition.Stopping || assessment.IsReady == (condition == NodeCondition.Ready))
        {
            return;
        }

        if (condition is not null)
        {
            add(EventKeys.OfReadiness(node, assessment.Condition), !assessment.IsReady);
        }

        condition = assessment.Condition;
    }
}
