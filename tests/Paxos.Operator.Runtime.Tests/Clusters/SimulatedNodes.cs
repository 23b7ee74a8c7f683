using System.Text.Json.Nodes;
using k8s.Models;
using Paxos.Api.Status;
using Paxos.ControlPlane.Hosts;
using Paxos.Deployment;
using Paxos.Deployment.Changing;
using Paxos.Deployment.Nodes;
using Paxos.Operator.Clusters;
using Paxos.Operator.Planning.Actions;
using Paxos.Operator.Planning.Observing;

namespace Paxos.Operator.Runtime.Tests.Clusters;

/// <summary>
/// Nodes that answer as real ones would, for pods that only say that they run: they form a cluster when all acceptors are there, the first
/// proposer leads, and a vote is on the disk. Each query of the pods also records whether a quorum ran.
/// </summary>
internal sealed class SimulatedNodes(int acceptors) : IPodRunner, INodeProbe
{
    private const string ClusterId = "00c0ffee00c0ffee";

    private readonly Lock gate = new();
    private readonly HashSet<string> running = [];
    private bool isFormed;
    private string leader = "";
    private TaskCompletionSource nextAsk = NewSource();

    /// <inheritdoc/>
    public event Action? Changed
    {
        add { }
        remove { }
    }

    /// <summary>Images that do not start.</summary>
    public HashSet<string> BadVersions { get; } = [];

    /// <summary>The health summary; null to leave that out.</summary>
    public ServiceStatus? Summary { get; set; }

    /// <summary>What client nodes say of replication; null for a cluster that is no replica.</summary>
    public ReplicaStatus? Replica { get; set; }

    /// <summary>How often one node alone was queried.</summary>
    public int LoneProbes { get; private set; }

    /// <summary>How often the nodes were queried.</summary>
    public int Probes { get; private set; }

    /// <summary>The fewest acceptors that ran at a time since the cluster was formed.</summary>
    public int FewestAcceptors { get; private set; } = int.MaxValue;

    /// <summary>Pods that were stopped, in order.</summary>
    public List<string> Stopped { get; } = [];

    /// <inheritdoc/>
    public PodState Run(JsonObject pod)
    {
        var name = (string)pod["metadata"]!["name"]!;
        if (BadVersions.Contains(((string)pod["spec"]!["containers"]![0]!["image"]!).Split(':')[^1]))
        {
            return new PodState { WaitingReason = "CrashLoopBackOff", Message = "it crashes", Restarts = 3 };
        }

        lock (gate)
        {
            running.Add(name);
            isFormed |= AcceptorsRunning() == acceptors;
            Count();

            // No node is ready before the cluster is formed.
            return isFormed ? PodState.Ready : PodState.NotReady;
        }
    }

    /// <inheritdoc/>
    public bool Stop(JsonObject pod)
    {
        var name = (string)pod["metadata"]!["name"]!;
        lock (gate)
        {
            if (running.Remove(name))
            {
                Stopped.Add(name);
                Count();
            }
        }

        return true;
    }

    /// <inheritdoc/>
    public Task<IReadOnlyList<NodeReport>> ReadStatusAsync(
        IReadOnlyList<V1Pod> pods, ObservedSecrets secrets, CancellationToken cancellationToken)
    {
        lock (gate)
        {
            Probes++;
            LoneProbes += pods.Count == 1 && isFormed ? 1 : 0;
            nextAsk.SetResult();
            nextAsk = NewSource();
            var names = pods.Where(pod => running.Contains(pod.Metadata.Name)).Select(NodeOf).ToList();
            if (!names.Contains(leader))
            {
                leader = names.Where(name => name.StartsWith(NodeNames.Proposer, StringComparison.Ordinal)).Order().FirstOrDefault() ?? "";
            }

            return Task.FromResult<IReadOnlyList<NodeReport>>([.. names.Select(Report)]);
        }
    }

    /// <inheritdoc/>
    public Task TransferLeadershipAsync(V1Pod pod, string target, ObservedSecrets secrets, CancellationToken cancellationToken)
    {
        lock (gate)
        {
            leader = target;
        }

        return Task.CompletedTask;
    }

    /// <inheritdoc/>
    public Task<AcceptorsReport?> ReadAcceptorsAsync(V1Pod pod, ObservedSecrets secrets, CancellationToken cancellationToken)
    {
        lock (gate)
        {
            string[] names = [.. Enumerable.Range(1, acceptors).Select(number => NodeNames.NameOf(NodeNames.Acceptor, number))];
            var disks = names.Select(name => new ReportedDisk(
                name, "d" + name, running.Any(it => it.Contains(name, StringComparison.Ordinal)), IsNeeded: true, IsBlank: false));
            return Task.FromResult<AcceptorsReport?>(new(ClusterId, Epoch: 0, names, ChangePhase.Complete, "", [.. disks]));
        }
    }

    /// <inheritdoc/>
    public Task<bool> ChangeAcceptorsAsync(
        V1Pod pod, ChangeAcceptors change, ObservedSecrets secrets, CancellationToken cancellationToken) =>
        throw new InvalidOperationException("These acceptors never change.");

    /// <summary>Completes when the nodes were queried so often.</summary>
    public async Task UntilProbedAsync(int times)
    {
        while (true)
        {
            Task next;
            lock (gate)
            {
                if (Probes >= times)
                {
                    return;
                }

                next = nextAsk.Task;
            }

            await next;
        }
    }

    private static TaskCompletionSource NewSource() => new(TaskCreationOptions.RunContinuationsAsynchronously);

    private static string NodeOf(V1Pod pod)
    {
        if (pod.Metadata.Labels.TryGetValue(ClusterLabels.Node, out var name))
        {
            return name;
        }

        return pod.Metadata.Labels[ClusterLabels.Role] + pod.Metadata.Name.Split('-')[^1];
    }

    private int AcceptorsRunning() => running.Count(name => name.Contains("-acceptor", StringComparison.Ordinal));

    private void Count()
    {
        if (isFormed)
        {
            FewestAcceptors = Math.Min(FewestAcceptors, AcceptorsRunning());
        }
    }

    private NodeReport Report(string name)
    {
        var isLeader = name == leader && isFormed;
        return SampleReports.Node(name) with
        {
            ClusterId = isFormed ? ClusterId : "0000000000000000",
            Leader = isFormed ? leader : null,
            ChosenSlot = 7,
            Service = Summary,
            Replica = name.StartsWith(NodeNames.Client, StringComparison.Ordinal) ? Replica : null,
            Condition = isFormed ? "Ready" : "Forming",
            Ready = isFormed,
            Proposer = name.StartsWith(NodeNames.Proposer, StringComparison.Ordinal)
                ? SampleReports.Proposer(isLeader, "0.1.5")
                : null,
            Acceptor = name.StartsWith(NodeNames.Acceptor, StringComparison.Ordinal)
                ? SampleReports.Acceptor("d" + name, isFormed ? "Active" : "Blank", 0)
                : null,
            Learner = name.StartsWith(NodeNames.Learner, StringComparison.Ordinal) ? SampleReports.Learner("d" + name, 7, 0) : null,
        };
    }
}
