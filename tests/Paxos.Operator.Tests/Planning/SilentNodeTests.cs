using Paxos.Deployment.Resource;
using Paxos.Operator.Planning;
using Paxos.Operator.Planning.Observing;
using Paxos.Operator.Planning.Reporting;

namespace Paxos.Operator.Tests.Planning;

public sealed class SilentNodeTests
{
    [Theory]
    [InlineData("Alive", 3, "Unknown", "False")]
    [InlineData("Dead", 2, "False", "True")]
    public void The_peers_decide_whether_a_silent_node_with_a_ready_pod_counts(string state, int count, string ready, string degraded)
    {
        var simulation = SimulatedClusters.Settled(NodeLayout.Combined);
        var observed = simulation.Observe();
        var silent = observed.Reports.First(report => report.Name != simulation.Leader).Name;
        var reports = observed.Reports.Where(report => report.Name != silent)
            .Select(it => it with { Members = [SampleReports.Member(silent, state)] });
        var view = new ClusterView(simulation.Cluster, observed with { Reports = [.. reports] }, simulation.Now);

        var plan = Planner.Plan(view);
        var status = StatusReport.Build(view, plan);

        Assert.Empty(plan.Actions);
        Assert.Equal((count, ready, degraded), (status.Acceptors!.Ready, status.Find("Ready")!.Status, status.Find("Degraded")!.Status));
    }
}
