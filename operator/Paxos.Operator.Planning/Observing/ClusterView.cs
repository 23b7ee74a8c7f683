using k8s;
using k8s.Models;
using Paxos.Deployment;
using Paxos.Deployment.Changing;
using Paxos.Deployment.Nodes;
using Paxos.Deployment.Resource;
using Paxos.Operator.Planning.Objects;

namespace Paxos.Operator.Planning.Observing;

/// <summary>
/// The desired and the actual state of a cluster, joined by the nodes' names. The planner's rules and the status read it.
/// </summary>
/// <remarks>
/// It is rebuilt for each reconciliation. A node is a process of the store, not a Kubernetes Node. It has one or all of four roles:
/// acceptors vote and store the log, one of the proposers is the leader, learners apply the log to the key-value store, and client nodes
/// serve the etcd API.
/// </remarks>
public sealed class ClusterView
{
    private readonly IReadOnlyList<string> unplaced;

    public ClusterView(PaxosCluster cluster, ObservedState observed, DateTimeOffset now)
    {
        cluster = RecordedDefaults.Apply(cluster, observed);
        Recovery = RecoveryProgress.Follow(cluster, observed);
        cluster = Recovery?.WithoutFormerStatus(cluster) ?? cluster;
        Cluster = cluster;
        Observed = observed;
        Now = now;
        ClusterIds = CollectClusterIds(cluster, observed, Recovery);
        Membership = new AcceptorMembership(cluster, observed, ClusterId, Recovery, now);
        Learners = LearnerScaling.Decide(cluster, observed, Membership, now);
        TlsStage = TlsMove.Decide(cluster, observed);
        Restore = RestoreProgress.Follow(cluster, observed, isFormed: cluster.Status.Initialized == true || ClusterIds.Count > 0, now);
        ArchiveSuspendedSince = ArchiveSuspension.Decide(cluster, observed, now);
        HasProvisionalCredentials = observed.Secrets.AreProvisional(cluster);

        // New pods keep the restore source until its credentials are read.
        var restore = HasProvisionalCredentials ? null : Restore;
        var status = cluster.Status with { Restore = restore, Backup = new() { SuspendedSince = ArchiveSuspendedSince } };

        PodsCreateRoot = RootSecretMount.IsWanted(cluster, observed);
        var security = new PodSecurity(TlsStage, PodsCreateRoot, HasUsers: PodsCreateRoot || cluster.Security!.Record.Auth.Enabled);
        var forPods = cluster with { Status = status, Spec = ServiceExposure.Restrict(cluster, observed) };
        var layout = Membership.Layout with { FirstLearner = Learners.First };
        layout = layout with { Unplaced = FirstPlacement.ListUnplaced(cluster, observed, layout, Learners.Replicas, now) };
        unplaced = layout.Unplaced;
        Desired = DesiredObjects.Build(
            RecoveryPods.WithSource(forPods, Recovery), ClusterId, Learners.Replicas, layout, security, observed.OperatorNamespace);
        Nodes = BuildNodeViews();
        Leader = FindLeader();
        Replica = ReplicaView.Of(cluster, OfRole(NodeNames.Client));
    }

    public PaxosCluster Cluster { get; }

    public ObservedState Observed { get; }

    /// <summary>When the actual state was read.</summary>
    public DateTimeOffset Now { get; }

    /// <summary>
    /// The cluster's ids according to its status, its acceptors' claims (PVCs) and its acceptors. More than one means that disks of
    /// different clusters are mixed up.
    /// </summary>
    public IReadOnlyList<string> ClusterIds { get; }

    /// <summary>The cluster's id; null before it is formed, or if there are several.</summary>
    public string? ClusterId => ClusterIds is [var id] ? id : null;

    /// <summary>The highest cluster version that this cluster's nodes report now; null if none does.</summary>
    internal string? ReportedClusterVersion => VersionChange.Highest(Observed.Reports
        .Where(report => report.ClusterId == (Cluster.Status.ClusterId ?? ClusterId))
        .Select(report => report.ClusterVersion));

    internal AcceptorMembership Membership { get; }

    internal RestoreStatus? Restore { get; }

    /// <summary>Whether an archive's CA and passwords may still replace those of the Secrets.</summary>
    public bool HasProvisionalCredentials { get; }

    /// <summary>The newest recovery from a lost majority that has begun; null if none has.</summary>
    internal RecoveryRecord? Recovery { get; }

    public ReplicaView Replica { get; }

    /// <summary>Whether the client nodes mount root's Secret.</summary>
    internal bool PodsCreateRoot { get; }

    /// <summary>Since when the learners run without the backup volume, because it kept them from starting; null if they do not.</summary>
    internal DateTimeOffset? ArchiveSuspendedSince { get; }

    /// <summary>The number of learners to run now, which can differ from the spec during scale-down or after a host loss.</summary>
    public LearnerScaling Learners { get; }

    /// <summary>The stage of the migration between plaintext and TLS that pods should be in now.</summary>
    public TlsStage TlsStage { get; }

    /// <summary>
    /// The client node through which users are managed. Null if the operator does not manage authentication (it owns no Secret for root),
    /// there is no leader, a pod has no TLS yet, or the cluster is a replica that may lack its source's users. Nodes refuse to disable
    /// authentication until they have restarted with the setting <c>insecure</c>, so it is also null until then.
    /// </summary>
    public NodeView? AccessNode => Observed.Secrets.Own(Observed.Secrets.Names.Root) is not null && Leader is not null
        && Replica is { MayBeReadOnly: false } or { Report: { Healthy: true, State: not NodeReplica.Copying } }
        && Observed.ActivePods.All(pod => PodTls.StageOf(pod) != TlsStage.None)
        && !(Cluster.Spec.IsOpen && NodeVersion.IsAtLeast(Cluster, NodeVersion.ClosedClusters) && Nodes.Any(node => node.IsOutdated))
            ? OfRole(NodeNames.Client).FirstOrDefault(node => node is { IsReady: true, IsResponding: true })
            : null;

    /// <summary>The client node through which quotas are managed; null on a replica.</summary>
    public NodeView? QuotaNode => Leader is not null && !Replica.MayBeReadOnly
        ? OfRole(NodeNames.Client).FirstOrDefault(node => node is { IsReady: true, IsResponding: true })
        : null;

    /// <summary>
    /// When the newest pod was created or the cluster became unready, whichever is later. Deadlines of steps that follow a rolling update
    /// start here, so that the update's own duration does not count.
    /// </summary>
    public DateTimeOffset LastDisruptedAt => Nodes.Select(node => node.CreatedAt ?? default).Append(UnreadySince).Max();

    /// <summary>Like <see cref="LastDisruptedAt"/> for claims, so that each of several moves in a row has the whole deadline.</summary>
    internal DateTimeOffset LastMoveAt =>
        Nodes.Select(node => NodeView.ToUtc(node.Claim?.CreationTimestamp()) ?? default).Append(UnreadySince).Max();

    /// <summary>The objects that Kubernetes should have now.</summary>
    public IReadOnlyList<IKubernetesObject<V1ObjectMeta>> Desired { get; }

    /// <summary>Every node that should exist now, ordered by role.</summary>
    public IReadOnlyList<NodeView> Nodes { get; }

    /// <summary>The leading proposer; null while none reports that it leads.</summary>
    public NodeView? Leader { get; }

    /// <summary>The acceptors that are members, without those that join or have left.</summary>
    public IEnumerable<NodeView> Acceptors => OfRole(NodeNames.Acceptor).Where(node => node.IsMember);

    public int Majority => Quorums.Majority(Membership.Layout.Members.Count);

    /// <summary>
    /// Whether the cluster has been bootstrapped. After that, an acceptor with an empty disk has lost its votes. Acceptors become ready
    /// only after bootstrap, so a ready pod proves it even if no node responds.
    /// </summary>
    public bool IsFormed => Cluster.Status.Initialized == true || ClusterIds.Count > 0 || Acceptors.Any(node => node.IsPodReady);

    /// <summary>Whether the cluster may have been bootstrapped: it is known to be, or a running acceptor does not respond.</summary>
    public bool MayBeFormed => IsFormed || Acceptors.Any(node => node is { IsRunning: true, IsResponding: false });

    /// <summary>Returns the nodes that have a role, alone or among others.</summary>
    public IEnumerable<NodeView> OfRole(string role) => Nodes.Where(node => node.Identity.Has(role));

    /// <summary>Returns the existing StatefulSet of a node; null if there is none.</summary>
    public V1StatefulSet? WorkloadOf(NodeView node) => Observed.Find<V1StatefulSet>(node.Identity.Workload);

    /// <summary>
    /// When the cluster became unready, according to its status. Deadlines start here if a problem has no timestamp.
    /// </summary>
    public DateTimeOffset UnreadySince => Cluster.Status.FindUnreadySince() ?? Now;

    /// <summary>
    /// Returns when a node became unready. If its pod is still Ready, the time comes from the node's entry in the status, because the pod's
    /// last transition may be days old, and the cluster's may be the start of a long update.
    /// </summary>
    public DateTimeOffset UnreadySinceOf(NodeView node) => node switch
    {
        { IsTerminating: true } => NodeView.ToUtc(node.Pod!.Metadata.DeletionTimestamp)!.Value,
        { IsPodReady: true } => Cluster.Status.Members.FirstOrDefault(member => member.Id == node.Identity.Name)?.UnreadySince is { } since
            && !(since < node.CreatedAt) ? since : Now,
        _ => node.LastTransition ?? UnreadySince,
    };

    private static List<string> CollectClusterIds(PaxosCluster cluster, ObservedState observed, RecoveryRecord? recovery) =>
    [
        .. new[] { cluster.Status.ClusterId }
            .Concat(observed.Objects.OfType<V1PersistentVolumeClaim>()
                .Where(claim => claim.GetLabel(ClusterLabels.Role) == NodeNames.Acceptor && recovery?.IsFormer(claim) != true)
                .Select(claim => claim.GetLabel(ObjectMetadata.ClusterIdLabel)))
            .Concat(observed.Reports.Where(report => report.Acceptor?.DiskState == "Active").Select(report => report.KnownCluster))
            .OfType<string>()
            .Where(id => id != recovery?.FormerCluster)
            .Distinct(StringComparer.Ordinal)
            .Order(StringComparer.Ordinal),
    ];

    private List<NodeView> BuildNodeViews()
    {
        var templateHashes = Desired.OfType<V1StatefulSet>().ToDictionary(
            workload => workload.Metadata.Name,
            workload => workload.Spec.Template.Metadata.Annotations[ObjectMetadata.TemplateHash]);
        var identities = NodeNames.Roles(Cluster)
            .Select(role => (role.Role, Replicas: role.Role == NodeNames.Learner ? Learners.Replicas : role.Replicas))
            .SelectMany(role => role.Role == NodeNames.Acceptor
                ? Membership.Layout.All
                : PodIdentity.ForRole(Cluster, role.Role, role.Replicas, Learners.First))
            .ToList();

        // What has not helped one volume is not tried on the next.
        var mayRestartToResize = !identities.Where(identity => identity.HasDisk)
            .Select(identity => new VolumeResize(Observed.Find<V1PersistentVolumeClaim>(identity.Claim!), Observed.FindPod(identity.Pod)))
            .Any(resize => resize.FailsOnHost || resize.WasRestarted);
        return identities.ConvertAll(identity => BuildNodeView(identity, templateHashes[identity.Workload], mayRestartToResize));
    }

    private NodeView BuildNodeView(PodIdentity identity, string templateHash, bool mayRestartToResize)
    {
        var pod = Observed.FindPod(identity.Pod);
        var layout = Membership.Layout;

        return new NodeView(
            identity,
            templateHash,
            pod,
            identity.Claim is { } claim ? Observed.Find<V1PersistentVolumeClaim>(claim) : null,
            Observed.ReportOf(identity.Name),
            pod is not null && RestartRequests.IsRequested(Cluster, identity, Observed.Find<V1StatefulSet>(identity.Workload), pod, Now))
        {
            IsMember = !identity.IsAcceptor || layout.Members.Contains(identity.Number),
            IsWanted = !identity.IsAcceptor || layout.Wanted.Contains(identity.Number),
            IsVotingForLeader = Membership.Report?.Votes(identity.Name) == true,
            Epoch = layout.Epoch,
            Now = Now,
            NeedsSeeds = pod is not null && !layout.AreEnough(AcceptorLayout.SeedsOf(pod, layout.Founders)),
            HasLapsedSpread = FirstPlacement.IsRequiredOf(pod) && !unplaced.Contains(identity.Workload),
            MayRestartToResize = mayRestartToResize,
        };
    }

    // Includes terminating pods, which still lead during their preStop delay.
    private NodeView? FindLeader() =>
        NodeReports.FindLeader(OfRole(NodeNames.Proposer).Where(node => node.Pod is not null).Select(node => node.Report)) is { } leader
            ? Nodes.First(node => node.Identity.Name == leader.Name)
            : null;
}
