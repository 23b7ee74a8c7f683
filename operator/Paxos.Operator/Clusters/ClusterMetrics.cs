using Microsoft.Extensions.Hosting;
using Paxos.Operator.Runtime;
using Paxos.Operator.Runtime.Watching;

namespace Paxos.Operator.Clusters;

/// <summary>Tells Prometheus which clusters exist, so that it can miss one whose nodes it never scrapes.</summary>
internal sealed class ClusterMetrics(OperatorMetrics metrics, EntityStore<ClusterResource> resources) : IHostedService
{
    // Prometheus gives the label "namespace" to the operator's own pod.
    public Task StartAsync(CancellationToken cancellationToken)
    {
        metrics.AddInfo("paxos_operator_cluster_info", () => resources.All.Where(cluster => cluster.Metadata.DeletionTimestamp is null)
            .Select(ObjectKey.Of).Select(key => new[] { ("cluster_namespace", key.Namespace), ("paxos_dev_cluster", key.Name) }));
        return Task.CompletedTask;
    }

    public Task StopAsync(CancellationToken cancellationToken) => Task.CompletedTask;
}
