using Paxos.Operator.Clusters;
using Paxos.Operator.Runtime.Watching;

namespace Paxos.Operator.Runtime.Tests.Clusters;

public sealed class ClusterMetricsTests
{
    [Fact]
    public async Task A_cluster_has_a_sample_for_as_long_as_it_exists_also_with_a_spec_that_is_refused()
    {
        var (metrics, resources) = (new OperatorMetrics(), new EntityStore<ClusterResource>());
        await new ClusterMetrics(metrics, resources).StartAsync(CancellationToken.None);
        foreach (var space in new[] { "prod", "test" })
        {
            resources.Put(new() { Metadata = new() { NamespaceProperty = space, Name = "orders", ResourceVersion = "1" } });
        }

        resources.Remove(new ObjectKey("test", "orders"));

        Assert.Equal(
            ["""paxos_operator_cluster_info{cluster_namespace="prod",paxos_dev_cluster="orders"} 1"""],
            metrics.Render().Split('\n').Where(line => line.StartsWith("paxos_", StringComparison.Ordinal)));
    }
}
