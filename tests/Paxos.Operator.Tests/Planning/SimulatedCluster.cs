using System.Globalization;
using System.Text.Json.Nodes;
using k8s;
using k8s.Models;
using Paxos.Api.Status;
using Paxos.Deployment.Access;
using Paxos.Deployment.Changing;
using Paxos.Deployment.Nodes;
using Paxos.Deployment.Resource;
using Paxos.Operator.Clusters;
using Paxos.Operator.Planning;
using Paxos.Operator.Planning.Actions;
using Paxos.Operator.Planning.Objects;
using Paxos.Operator.Planning.Observing;
using Paxos.Operator.Planning.Reporting;
using Paxos.Operator.Planning.Switching;

namespace Paxos.Operator.Tests.Planning;

/// <summary>
/// A cluster as Kubernetes would have it, in memory: objects as they were applied, pods as a controller of workloads makes them, nodes as
/// they would answer. Tests break it and ask the planner.
/// </summary>
internal sealed class SimulatedCluster
{
    private readonly Dictionary<(Type, string), IKubernetesObject<V1ObjectMeta>> objects = [];
    private readonly SortedDictionary<string, Repair> repairs = new(StringComparer.Ordinal);
    private readonly Dictionary<string, string> disks = [];
    private readonly SimulatedWrites writes = new();
    private int uids;
    private SimulatedAcceptors? acceptors;

    public string ClusterId { get; private set; } = "00c0ffee00c0ffee";

    /// <summary>Who the acceptors are.</summary>
    public SimulatedAcceptors Acceptors => acceptors ??= new(() => Pods.Values.Where(pod => pod.Role == NodeNames.Acceptor));

    public SimulatedVolumes Volumes { get; } = new();

    public SimulatedSecrets Secrets => field ??= new(this);

    public SimulatedClosure Closure => field ??= new(this);

    public SimulatedBucket Bucket { get; set; } = new();

    /// <summary>Why a learner refuses to start with an empty store; null if it does not.</summary>
    public Func<SimulatedPod, string?> Refusal { get; set; } = _ => null;

    /// <summary>What a client node says about users.</summary>
    public AccessState? Access { get; set; }

    /// <summary>Whether the operator's calls change <see cref="Access"/>.</summary>
    public bool AppliesAccess { get; set; }

    /// <summary>The nodes whose new pods find no host.</summary>
    public HashSet<string> WithoutHost { get; } = [];

    /// <summary>The actions so far.</summary>
    public List<PlannedAction> Done { get; } = [];

    /// <summary>A moment.</summary>
    public DateTimeOffset Now { get; set; } = new(2026, 1, 2, 3, 4, 5, TimeSpan.Zero);

    /// <summary>The resource.</summary>
    public required PaxosCluster Cluster { get; set; }

    /// <summary>The pods by name.</summary>
    public SortedDictionary<string, SimulatedPod> Pods { get; } = new(StringComparer.Ordinal);

    /// <summary>The versions that crash at start.</summary>
    public HashSet<string> BadVersions { get; } = [];

    /// <summary>The leading proposer's name; null while none leads.</summary>
    public string? Leader { get; set; }

    /// <summary>Whether the acceptors have formed the cluster.</summary>
    public bool IsFormed { get; set; }

    /// <summary>What the nodes say of the whole cluster; null to leave that out of the messages.</summary>
    public string? Sentence { get; set; }

    public string ServiceState { get; set; } = "Serves";

    public string? Mode { get; set; }

    /// <summary>What nodes from 0.8.0 on report.</summary>
    public string? ClusterVersion { get; set; }

    public List<string> Alarms { get; } = [];

    public List<string[]> BrokenLinks { get; } = [];

    public Dictionary<string, ArchiveStatus> Archives { get; } = [];

    public Dictionary<string, ReplicaStatus> Replicas { get; } = [];

    public IReadOnlyList<V1Service> PredecessorServices { get; set; } = [];

    public IReadOnlyList<PaxosCluster> Neighbours { get; set; } = [];

    public PartnerEvidence Partner { get; set; }

    /// <summary>The store's revision; 1 while it is blank.</summary>
    public long Revision { get; set; } = 1;

    /// <summary>How far acceptors have forgotten.</summary>
    public long TrimmedTo { get; set; }

    /// <summary>The learners' snapshots, by name; all others have one of everything.</summary>
    public Dictionary<string, long> Snapshots { get; } = [];

    /// <summary>The objects.</summary>
    public IEnumerable<IKubernetesObject<V1ObjectMeta>> Objects => objects.Values;

    /// <summary>A resource as a server stores it.</summary>
    public static PaxosCluster Stored(PaxosCluster cluster) => cluster with
    {
        Metadata = cluster.Metadata with { Namespace = "prod", Uid = "uid-of-cluster", Generation = 3 },
    };

    /// <summary>The planner's input.</summary>
    public ObservedState Observe()
    {
        var observed = ObserveNodes();
        if (Access is not null && new ClusterView(Cluster, observed, Now).AccessNode is not null)
        {
            observed = observed with { Access = new("paxos-client-1", Access) };
        }

        return NodeArchive.ReadsCredentials(RecordedDefaults.Apply(Cluster, observed).Spec)
            ? observed with { Credentials = Bucket.Exchange(new ClusterView(Cluster, observed, Now)) }
            : observed;
    }

    private ObservedState ObserveNodes() => new()
    {
        Objects = [.. objects.OrderBy(pair => pair.Key.Item1.Name + pair.Key.Item2, StringComparer.Ordinal).Select(pair => pair.Value)],
        Pods = [.. Pods.Values.Select(pod => pod.ToPod(Acceptors.FaultOf(pod) is null))],
        Reports = [.. Pods.Values.Where(pod => pod.IsResponding && Secrets.IsVerified(pod)).Select(Report)],
        Secrets = new(Secrets.Names, Secrets.All),
        SourceSecrets = new(Secrets.Names, Secrets.All),
        PredecessorServices = PredecessorServices,
        Partner = Partner,
        Linked = LinkedCluster.FindAll(Cluster, Neighbours),
        Acceptors = Pods.Values.Any(pod => pod.Node == Leader && pod.IsResponding) ? Acceptors.Report(ClusterId) : null,
        Repairs = [.. repairs.Values],
    };

    /// <summary>Returns the current plan.</summary>
    public Plan Plan() => Planner.Plan(Cluster, Observe(), Now);

    /// <summary>The status that the planner's finding gives.</summary>
    public ClusterStatus Status() => Look().Status;

    /// <summary>Returns the current plan, and writes its status to the resource, as a pass of the operator does.</summary>
    public Plan PlanAndReport()
    {
        var (plan, status) = Look();
        Cluster = Cluster with { Status = status };
        StatusProperties.Check(this, plan);
        return plan;
    }

    /// <summary>Does what is planned, up to the first write of a Secret, as an operator that is killed then.</summary>
    public void Execute(Plan plan)
    {
        foreach (var action in plan.Actions)
        {
            Execute(action);
            if (action is WriteSecret)
            {
                return;
            }
        }
    }

    /// <summary>Does one thing.</summary>
    public void Execute(PlannedAction action)
    {
        Done.Add(action);
        switch (action)
        {
            case PointService point:
                point.Target.Spec.Selector = point.Patch.Spec.Selector;
                point.Target.Metadata.OwnerReferences = point.Patch.Metadata.OwnerReferences;
                break;
            case WriteSecret write:
                Secrets.All[write.Metadata.Name] = new(SecretIssuer.Build(write));
                break;
            case DeleteObject { Target: V1Secret secret }:
                Secrets.All.Remove(secret.Name());
                break;
            case ApplyObject { Target: CertManagerCertificate request }:
                objects[(request.GetType(), request.Name())] = request;
                break;
            case ReplaceClaim replace:
                Put(replace.Target);
                break;
            case RetireClaim retire:
                Assert.False(Acceptors.IsNeeded(DiskIn(retire.Target.Metadata.Name) ?? ""), retire.Message);
                Put(retire.Target);
                break;
            case RemoveAcceptor remove:
                Assert.False(Acceptors.IsNeeded(Pods.GetValueOrDefault($"{remove.Target.Metadata.Name}-0")?.Disk ?? ""), remove.Message);
                Remove<V1StatefulSet>(remove.Target.Metadata.Name);
                break;
            case ChangeAcceptors change:
                Acceptors.Change(change);
                break;
            case ApplyObject apply:
                Put(apply.Target);
                if (!apply.IsNew)
                {
                    var subject = Repair.SubjectOf(apply.Target);
                    repairs[subject] = Repair.Next(apply.Target, repairs.GetValueOrDefault(subject), Now);
                }

                break;
            case GrowClaim grow:
                Put(grow.Target);
                break;
            case DeleteObject delete:
                objects.Remove((delete.Target.GetType(), delete.Target.Metadata.Name));
                break;
            case DeletePod delete when Pods.TryGetValue(delete.Pod, out var pod) && pod.Uid == delete.Uid:
                Pods.Remove(delete.Pod);
                ElectLeader(delete.Node);
                break;
            case AnnotatePod annotate when Pods.TryGetValue(annotate.Target.Name(), out var pod) && pod.Uid == annotate.Target.Uid():
                pod.Annotate(annotate.Patch.Metadata.Annotations);
                break;
            case ChangeAccess change when AppliesAccess && Access is not null:
                Closure.CheckChange(change.Changes);
                Access = change.Changes.Aggregate(Access, SimulatedUsers.Apply);
                break;
            case RequestLeadershipTransfer hand:
                Leader = hand.Target;
                break;
        }
    }

    /// <summary>Puts an object there, as an API server keeps it: another copy, with what servers add.</summary>
    public void Put(IKubernetesObject<V1ObjectMeta> made)
    {
        var key = (made.GetType(), made.Metadata.Name);
        var known = objects.GetValueOrDefault(key);
        var copy = writes.Apply(made, known);
        copy.Metadata.Uid = known?.Metadata.Uid ?? NewUid();
        copy.Metadata.CreationTimestamp = known?.Metadata.CreationTimestamp ?? Now.UtcDateTime;
        objects[key] = copy switch
        {
            V1StatefulSet workload => WithObservedGeneration(workload),
            V1PersistentVolumeClaim claim => Volumes.Provide(claim, (V1PersistentVolumeClaim?)known, Now),
            _ => copy,
        };
    }

    /// <summary>Changes an object as somebody other than the operator.</summary>
    /// <param name="what">Kind and name.</param>
    public void Change(string what, Action<JsonNode> change)
    {
        var (key, present) = objects.Single(pair => Repair.SubjectOf(pair.Value) == what);
        objects[key] = SimulatedWrites.Change(present, change);
    }

    /// <summary>Takes an object away.</summary>
    public void Remove<T>(string name) => objects.Remove((typeof(T), name));

    /// <summary>An object.</summary>
    public T Find<T>(string name) => (T)objects[(typeof(T), name)];

    /// <summary>Lets the controller of workloads make the pods that are missing and take those that are too many.</summary>
    public void MakePods()
    {
        var wanted = new HashSet<string>();
        foreach (var workload in objects.Values.OfType<V1StatefulSet>())
        {
            var first = workload.Spec.Ordinals?.Start ?? 0;
            foreach (var ordinal in Enumerable.Range(first, workload.Spec.Replicas!.Value))
            {
                var name = string.Create(CultureInfo.InvariantCulture, $"{workload.Metadata.Name}-{ordinal}");
                wanted.Add(name);
                if (!Pods.ContainsKey(name))
                {
                    Pods[name] = new SimulatedPod(name, NewUid(), workload.Spec.Template, Now);
                    Pods[name].Disk = DiskIn(Pods[name].Claim) ?? "";
                }
            }
        }

        foreach (var name in Pods.Keys.Where(name => !wanted.Contains(name)).ToList())
        {
            ElectLeader(Pods[name].Node);
            Pods.Remove(name);
        }
    }

    /// <summary>Lets every pod start that can.</summary>
    public void StartPods()
    {
        foreach (var pod in Pods.Values.Where(pod => pod.State == PodState.Starting))
        {
            var claim = objects.GetValueOrDefault((typeof(V1PersistentVolumeClaim), pod.Claim ?? $"data-{pod.Name}"));
            if (!Volumes.Mount(claim as V1PersistentVolumeClaim))
            {
                continue;
            }

            var ready = RefusalOf(pod) is null ? PodState.Ready : PodState.Unready;
            var hasNoHost = WithoutHost.Contains(pod.Node) || (pod.Claim is not null && DiskIn(pod.Claim) is null);
            pod.Set(hasNoHost ? PodState.NoHost : BadVersions.Contains(pod.Version) ? PodState.Crashing : ready, Now);
        }

        Secrets.Mount();
        Closure.Check();
        if (!IsFormed && Pods.Count > 0 && Pods.Values.All(pod => pod.Role != NodeNames.Acceptor || HasStarted(pod)))
        {
            IsFormed = true;
            Acceptors.Form();
            Closure.Found();
        }

        if (IsFormed && (Leader is null || !Pods.Values.Any(pod => pod.Node == Leader && pod.IsRunning)))
        {
            Leader = Pods.Values.FirstOrDefault(pod => pod.Has(NodeNames.Proposer) && HasStarted(pod))?.Node;
        }

        bool HasStarted(SimulatedPod pod) => pod.State == PodState.Ready || (pod.IsResponding && RefusalOf(pod) is not null);
    }

    /// <summary>Lets the next pods form another cluster.</summary>
    public void StartOver()
    {
        ClusterId = $"{uids:x16}";
        IsFormed = false;
        Leader = null;
        Revision = 1;
        acceptors = null;
    }

    /// <summary>Lets it run until the planner is content, or for so many passes.</summary>
    public void Run(int passes = 100)
    {
        for (var pass = 0; pass < passes; pass++)
        {
            var plan = PlanAndReport();
            if (!plan.IsChanging && plan.Withheld.Count == 0)
            {
                return;
            }

            Acceptors.Advance();
            Execute(plan);
            MakePods();
            StartPods();
            Now += TimeSpan.FromSeconds(11);
        }
    }

    private (Plan Plan, ClusterStatus Status) Look()
    {
        var view = new ClusterView(Cluster, Observe(), Now);
        var plan = Planner.Plan(view);
        return (plan, StatusReport.Build(view, plan));
    }

    // Each claim has a disk of its own, also one that is made again under the same name.
    private string? DiskIn(string? claim)
    {
        if (claim is null || !objects.TryGetValue((typeof(V1PersistentVolumeClaim), claim), out var present))
        {
            return null;
        }

        var first = $"disk-{claim.Split('-')[^2]}";
        disks.TryAdd(present.Uid(), disks.ContainsValue(first) ? $"{first}-{present.Uid()}" : first);
        return disks[present.Uid()];
    }

    private void ElectLeader(string node)
    {
        if (Leader == node)
        {
            Leader = Pods.Values.FirstOrDefault(pod =>
                pod.Has(NodeNames.Proposer) && pod.Node != node && pod.State == PodState.Ready)?.Node;
        }
    }

    private string? RefusalOf(SimulatedPod pod) => pod.Has(NodeNames.Learner) ? Refusal(pod) : null;

    private NodeReport Report(SimulatedPod pod) => SampleReports.Node(pod.Node) with
    {
        Version = pod.Version,
        ClusterId = IsFormed ? ClusterId : "0000000000000000",
        ClusterVersion = ClusterVersion,
        Leader = Leader,
        ChosenSlot = 1_000,
        Epoch = (uint)Acceptors.Changes.Count,
        Condition = Acceptors.FaultOf(pod) ?? (pod.State == PodState.Ready ? "Ready" : "NoLeader"),
        Reason = Acceptors.FaultOf(pod) is not null ? "It does not vote."
            : pod.State == PodState.Ready ? "" : RefusalOf(pod) ?? "No leader is known.",
        Start = RefusalOf(pod) is null ? null : "WaitBesideBackups",
        Ready = pod.State == PodState.Ready && Acceptors.FaultOf(pod) is null,
        Tls = Secrets.Report(pod),
        Service = Sentence is null ? null : new(ServiceState, BrokenLinks.Count > 0 ? 0 : 1, Sentence),
        Health = new(ServesReads: true, ServesWrites: true, Mode, Problems: [], BrokenLinks),
        Alarms = Alarms,
        Mode = pod.Has(NodeNames.Client) ? Mode ?? "Primary" : null,
        Archive = Archives.GetValueOrDefault(pod.Node),
        Replica = Replicas.GetValueOrDefault(pod.Node),
        Proposer = pod.Has(NodeNames.Proposer)
            ? SampleReports.Proposer(Leader == pod.Node, "0.7.1") with { ChangesAcceptors = Acceptors.Phase != ChangePhase.Complete }
            : null,
        Acceptor = pod.Role == NodeNames.Acceptor
            ? SampleReports.Acceptor(pod.Disk, Acceptors.FaultOf(pod) == "Blank" || !IsFormed ? "Blank" : "Active", TrimmedTo) with
            {
                DiskFullInSeconds = pod.DiskFullInSeconds,
            }
            : null,
        Learner = pod.Has(NodeNames.Learner)
            ? SampleReports.Learner($"disk-{pod.Node}", 1_000, Snapshots.GetValueOrDefault(pod.Node, 1_000)) with { Revision = Revision }
            : null,
        Disk = pod.Usage,
        Rescue = pod.Rescue,
    };

    private static V1StatefulSet WithObservedGeneration(V1StatefulSet workload)
    {
        workload.Metadata.Generation = 1;
        workload.Status = new V1StatefulSetStatus { ObservedGeneration = 1, Replicas = workload.Spec.Replicas!.Value };
        workload.Status.UpdateRevision = workload.Spec.Template.GetAnnotation(ObjectMetadata.TemplateHash);
        workload.Spec.MinReadySeconds = 0;
        return workload;
    }

    private string NewUid() => string.Create(CultureInfo.InvariantCulture, $"uid-{++uids}");
}
