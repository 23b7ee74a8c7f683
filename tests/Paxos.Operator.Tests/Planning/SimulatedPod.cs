using k8s.Models;
using Paxos.Api.Status;
using Paxos.Deployment;
using Paxos.Deployment.Nodes;

namespace Paxos.Operator.Tests.Planning;

/// <summary>How a pod is.</summary>
internal enum PodState
{
    /// <summary>Its container does not run yet.</summary>
    Starting,

    /// <summary>It does its work.</summary>
    Ready,

    /// <summary>It runs, votes and answers, and is not ready.</summary>
    Unready,

    /// <summary>It runs for all that Kubernetes knows, and does not answer.</summary>
    Silent,

    /// <summary>It is ready according to Kubernetes, but does not respond to the operator.</summary>
    Unheard,

    /// <summary>It crashes again and again.</summary>
    Crashing,

    /// <summary>Its image cannot be pulled.</summary>
    NoImage,

    /// <summary>No host takes it.</summary>
    NoHost,

    /// <summary>It is being deleted.</summary>
    Terminating,

    /// <summary>Kubernetes has called it not ready for its kubelet, which is silent.</summary>
    HostLost,

    /// <summary>No host takes it, and a cordoned one is among the reasons.</summary>
    Cordoned,
}

/// <summary>A pod of <see cref="SimulatedCluster"/>.</summary>
internal sealed class SimulatedPod(string name, string uid, V1PodTemplateSpec template, DateTimeOffset created)
{
    private readonly DateTimeOffset created = created;
    private IDictionary<string, string> annotations = template.Metadata.Annotations;
    private DateTimeOffset since = created;
    private DateTimeOffset? scheduled;

    /// <summary>Its name.</summary>
    public string Name { get; } = name;

    /// <summary>Its identity.</summary>
    public string Uid { get; } = uid;

    /// <summary>The node's name.</summary>
    public string Node => Role == NodeNames.Acceptor
        ? template.Metadata.Labels[ClusterLabels.Node]
        : Role + Name[(Name.LastIndexOf('-') + 1)..];

    /// <summary>Its role.</summary>
    public string Role => template.Metadata.Labels[ClusterLabels.Role];

    /// <summary>Its host; one of its own unless a test says otherwise.</summary>
    public string Host { get => field ?? $"host-{Node}"; set; }

    /// <summary>What the scheduler says while it is <see cref="PodState.Cordoned"/>.</summary>
    public string Drain { get; set; } = "were unschedulable";

    public DiskStatus? Usage { get; set; }

    public RescueStatus? Rescue { get; set; }

    /// <summary>Whether a webhook has removed its annotations.</summary>
    public bool IsStripped { get; set; }

    /// <summary>Its version.</summary>
    public string Version => template.Metadata.Labels[ClusterLabels.Version];

    /// <summary>The claim of an acceptor.</summary>
    public string? Claim => template.Spec.Volumes.FirstOrDefault(volume => volume.Name == "data")?.PersistentVolumeClaim.ClaimName;

    /// <summary>The disk that an acceptor has found in its claim.</summary>
    public string Disk { get; set; } = "";

    /// <summary>Its spec.</summary>
    public V1PodSpec Spec => template.Spec;

    /// <summary>How it is.</summary>
    public PodState State { get; private set; } = PodState.Starting;

    /// <summary>Whether its disk is empty though the cluster is formed.</summary>
    public bool IsBlank { get; set; }

    /// <summary>The limit that a LimitRange gave it.</summary>
    public string? DefaultMemoryLimit { get; set; }

    /// <summary>How its container last ended.</summary>
    public V1ContainerStateTerminated? LastEnd { get; set; }

    public long? DiskFullInSeconds { get; set; }

    /// <summary>Whether its program runs.</summary>
    public bool IsRunning => State is PodState.Ready or PodState.Unready or PodState.Silent or PodState.Unheard;

    /// <summary>Whether it answers.</summary>
    public bool IsResponding => State is PodState.Ready or PodState.Unready;

    /// <summary>The value of a node's setting; null if it has none.</summary>
    public string? Setting(string name) => Spec.Containers[0].Env.FirstOrDefault(one => one.Name == NodeImage.VariableOf(name))?.Value;

    public bool Has(string role) => Setting("role")!.Split(',').Contains(role);

    /// <summary>Changes how it is.</summary>
    public void Set(PodState state, DateTimeOffset now)
    {
        scheduled = State is PodState.NoHost or PodState.Cordoned ? now : scheduled;
        State = state;
        since = now;
    }

    public void Annotate(IDictionary<string, string> added) => annotations = added.UnionBy(annotations, pair => pair.Key).ToDictionary();

    /// <summary>As an API server gives it.</summary>
    public V1Pod ToPod(bool hasGoodDisk = true) => new()
    {
        ApiVersion = "v1",
        Kind = "Pod",
        Metadata = new V1ObjectMeta
        {
            Name = Name,
            Uid = Uid,
            Labels = new Dictionary<string, string>(template.Metadata.Labels)
            {
                ["controller-revision-hash"] = template.GetAnnotation("paxos.dev/template-hash"),
            },
            Annotations = IsStripped ? null : annotations,
            CreationTimestamp = created.UtcDateTime,
            DeletionTimestamp = State == PodState.Terminating ? since.UtcDateTime : null,
        },
        Spec = new V1PodSpec { NodeName = State is PodState.NoHost or PodState.Cordoned ? null : Host, Containers = Containers() },
        Status = new V1PodStatus
        {
            Phase = IsRunning ? "Running" : "Pending",
            Conditions = Conditions(hasGoodDisk),
            ContainerStatuses = State is PodState.NoHost or PodState.Cordoned ? null : [ContainerStatus()],
        },
    };

    private V1ContainerStatus ContainerStatus() =>
        new() { Name = "node", Ready = State == PodState.HostLost, State = ContainerState(), LastState = new() { Terminated = LastEnd } };

    private IList<V1Container> Containers() => DefaultMemoryLimit is not { } limit
        ? template.Spec.Containers
        : [new() { Name = "node", Resources = new() { Limits = new Dictionary<string, ResourceQuantity> { ["memory"] = new(limit) } } }];

    private List<V1PodCondition> Conditions(bool hasGoodDisk)
    {
        var conditions = new List<V1PodCondition>
        {
            new()
            {
                Type = "Ready",
                Status = State is PodState.Ready or PodState.Unheard && hasGoodDisk ? "True" : "False",
                LastTransitionTime = since.UtcDateTime,
            },
        };
        if (State is PodState.NoHost or PodState.Cordoned)
        {
            var message = State == PodState.NoHost ? "0/3 nodes are available." : $"0/3 nodes are available: 1 node(s) {Drain}.";
            conditions.Add(new V1PodCondition { Type = "PodScheduled", Status = "False", Message = message });
        }
        else
        {
            conditions.Add(new V1PodCondition { Type = "PodScheduled", Status = "True", LastTransitionTime = scheduled?.UtcDateTime });
        }

        return conditions;
    }

    private V1ContainerState ContainerState() => State switch
    {
        PodState.Crashing => Waiting("CrashLoopBackOff"),
        PodState.NoImage => Waiting("ImagePullBackOff"),
        PodState.Starting => Waiting("ContainerCreating"),
        _ => new V1ContainerState { Running = new V1ContainerStateRunning { StartedAt = created.UtcDateTime } },
    };

    private static V1ContainerState Waiting(string reason) => new() { Waiting = new V1ContainerStateWaiting { Reason = reason } };
}
