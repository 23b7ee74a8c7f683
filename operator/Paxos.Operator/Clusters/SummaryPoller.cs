using System.Collections.Concurrent;
using k8s.Models;
using Microsoft.Extensions.Hosting;
using Paxos.Api.Status;
using Paxos.Operator.Planning.Observing;
using Paxos.Operator.Runtime;

namespace Paxos.Operator.Clusters;

/// <summary>
/// Polls the leader of each stable cluster for its health summary between reconciliations. Reaching a quota changes no pod, so no watch
/// reports it, and a full reconciliation this often would query every node.
/// </summary>
/// <param name="reconcile">Called for a cluster whose summary has changed.</param>
internal sealed class SummaryPoller(INodeProbe probe, Action<ObjectKey> reconcile, TimeProvider time) : BackgroundService
{
    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(5);

    private readonly ConcurrentDictionary<ObjectKey, PolledCluster> clusters = new();
    private readonly TaskCompletionSource firstClusterAdded = new(TaskCreationOptions.RunContinuationsAsynchronously);

    /// <summary>Starts polling a cluster, and records its current health summary for comparison.</summary>
    public void Follow(ObjectKey cluster, ObservedState observed)
    {
        if (NodeReports.FindLeader(observed.Reports) is { Service: { } summary } leader
            && observed.ActivePods.FirstOrDefault(pod => NodeConnection.NodeOf(pod) == leader.Name) is { } leaderPod)
        {
            clusters[cluster] = new(leaderPod, observed.Secrets, summary);
            firstClusterAdded.TrySetResult();
        }
    }

    public void Forget(ObjectKey cluster) => clusters.TryRemove(cluster, out _);

    public Task PollAsync(CancellationToken cancellationToken) => Task.WhenAll(clusters.Select(async entry =>
    {
        var (leader, secrets, summary) = entry.Value;

        // An unresponsive leader also triggers a reconciliation, because Kubernetes detects a lost host only much later.
        var reports = await probe.ReadStatusAsync([leader], secrets, cancellationToken);
        if (reports.All(report => report.Service != summary) && clusters.TryRemove(entry))
        {
            reconcile(entry.Key);
        }
    }));

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        // Start the timer only once there is a cluster to poll, so that a standby operator stays idle.
        await firstClusterAdded.Task.WaitAsync(stoppingToken);
        var nextPoll = Task.Delay(Interval, time, stoppingToken);
        while (true)
        {
            await nextPoll;
            nextPoll = Task.Delay(Interval, time, stoppingToken);

            // A failure only costs time: the next reconciliation sends the same request, and reports it.
            await PollAsync(stoppingToken).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }

    private sealed record PolledCluster(V1Pod Leader, ObservedSecrets Secrets, ServiceStatus Summary);
}
