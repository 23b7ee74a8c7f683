using k8s.Models;
using Paxos.Deployment;
using Paxos.Deployment.Changing;
using Paxos.Deployment.Resource;
using Paxos.Operator.Planning.Objects;

namespace Paxos.Operator.Planning.Observing;

/// <summary>
/// The current and the desired set of acceptors. The current set comes from the leader, or from PVC annotations if no leader responds. The
/// desired set follows from the spec, move requests and lost hosts.
/// </summary>
/// <remarks>
/// Acceptors are identified by number. The last digit is the position, which a replacement inherits: acceptor12 replaces acceptor2. An
/// epoch is a membership version, and the founders are the acceptors at bootstrap.
/// </remarks>
internal sealed class AcceptorMembership
{
    private readonly PaxosCluster cluster;
    private readonly ObservedState observed;
    private readonly DateTimeOffset now;
    private readonly IReadOnlyList<int> members;
    private readonly ClassMove? classMove;

    /// <param name="clusterId">The cluster's id; null before the cluster is formed.</param>
    public AcceptorMembership(PaxosCluster cluster, ObservedState observed, string? clusterId, RecoveryRecord? recovery, DateTimeOffset now)
    {
        this.cluster = cluster;
        this.observed = observed;
        this.now = now;
        Hosts = new LostHosts(cluster, observed, now);
        Objects = new AcceptorObjects(cluster, observed, recovery?.Generation ?? 1);
        var latestClaim = Objects.Claims.MaxBy(claim => claim.Epoch);
        var newestEpoch = observed.Reports.Where(report => report.KnownCluster == clusterId).Max(report => (long?)report.Epoch) ?? 0;

        // Ignore the report of a leader that belongs to another cluster, or has missed a membership change.
        Report = observed.Acceptors is { } reported && reported.ClusterId == clusterId
            && reported.Epoch >= Math.Max(newestEpoch, latestClaim?.Epoch ?? 0)
            ? reported
            : null;

        CanChange = clusterId is not null;

        // Existing pods may form the cluster at any time, so once they exist a new replica count requires a membership change.
        var founders = Objects.Claims.Where(claim => claim.HasClusterId || Objects.Deployed.Contains(claim.Identity.Number))
            .Select(claim => claim.Founders).FirstOrDefault(count => count is not null) ?? cluster.Spec.Acceptors.Replicas;
        (var epoch, members) = Report is { HasStarted: true }
            ? (Report.Epoch, AcceptorNumbers.FromNames(Report.Names))
            : (latestClaim?.Epoch ?? 0, latestClaim?.Members ?? AcceptorNumbers.First(founders));
        classMove = CanChange ? ChooseClassMove(founders) : null;
        var desired = CanChange ? ChooseDesired() : members;

        // A removed acceptor keeps running until its claim is retired (labelled as no longer needed).
        var unretired = Objects.Claims.Select(claim => claim.Identity.Number)
            .Where(number => Objects.NewestClaimOf(number) is { HasClusterId: true, IsRetired: false, IsTerminating: false });
        Layout = new AcceptorLayout
        {
            Founders = founders,
            Epoch = epoch,
            Members = members,
            Wanted = desired,
            All = [.. members.Union(desired).Union(unretired).Order().Select(number => Identify(number, desired.Contains(number)))],

            // After bootstrap, an acceptor with an empty disk may only join, and must never form a new cluster.
            IsJoinOnly = CanChange,
            ClassMove = classMove,
            Recovery = recovery,
            FirstLearner = LearnerScaling.FindFirst(cluster, observed, recovery),
        };

        // A disk is replaced under the same name, so without the report only the leader's own status shows such a change to its end.
        IsChanging = Report is not null ? Fact.Of(!Report.IsComplete)
            : Layout.All.Count > members.Count || newestEpoch > epoch ? Fact.Yes
            : Fact.Of(NodeReports.FindLeader(observed.Reports)?.Proposer!.ChangesAcceptors);
        Layout = Layout with { NeedsLearners = IsChanging.IsYes || Layout.All.Count > members.Count };
    }

    public AcceptorObjects Objects { get; }

    public LostHosts Hosts { get; }

    /// <summary>The result: the current members, the desired members (Wanted), and all acceptors that need a pod.</summary>
    public AcceptorLayout Layout { get; }

    /// <summary>The leader's report; null if none responds, or a newer epoch is known than the one that it reports.</summary>
    public AcceptorsReport? Report { get; }

    /// <summary>Whether the cluster is formed, so that its acceptors can change.</summary>
    public bool CanChange { get; }

    /// <summary>Whether lost disks and hosts are replaced.</summary>
    public bool ReplacesLosses => CanChange && cluster.Spec.Acceptors.OnDataLoss.Policy == DataLossPolicy.Replace;

    /// <summary>Whether the cluster is between two sets of acceptors, and needs a quorum of both.</summary>
    public Fact IsChanging { get; }

    /// <summary>The acceptors whose StatefulSet is left over.</summary>
    public IEnumerable<int> Surplus => Objects.Deployed.Except(Layout.All.Select(identity => identity.Number));

    /// <summary>
    /// Returns when a member's host first appeared lost; null if it does not. A host appears lost if neither the leader nor the operator
    /// can reach the acceptor, and its pod either shows no cause or cannot be scheduled with its volume. Pods that are starting, crashing
    /// or missing their image do not count, because another host would not help.
    /// </summary>
    public DateTimeOffset? SilentSince(int number)
    {
        var name = AcceptorNumbers.NameOf(number);
        if (!CanChange || !members.Contains(number) || observed.ReportOf(name) is not null || Report?.Votes(name) == true
            || Objects.PodOf(number) is not { } pod || Hosts.AwaitsCordonedHost(pod))
        {
            return null;
        }

        var scheduling = pod.Status?.Conditions?.FirstOrDefault(condition => condition.Type == "PodScheduled");
        var isUnschedulable = scheduling?.Status == "False"
            && Objects.NewestClaimOf(number) is { Claim.Status.Phase: "Bound", IsTerminating: false, IsRetired: false };
        var seemsToRun = pod.Status?.ContainerStatuses?.Any(container =>
            container is { Name: NodePod.Container, State.Running: not null, Started: not false }) == true;
        if (!isUnschedulable && !seemsToRun && pod.Metadata.DeletionTimestamp is null)
        {
            return null;
        }

        // Ignore the time before this pod was scheduled: it says nothing about the pod's host.
        var recordedSince = cluster.Status.Members.FirstOrDefault(member => member.Id == name)?.SilentSince;
        var scheduledAt = (scheduling?.Status == "True" ? scheduling.LastTransitionTime : null) ?? pod.Metadata.CreationTimestamp;
        return recordedSince is null || recordedSince < NodeView.ToUtc(scheduledAt) ? now : recordedSince;
    }

    public bool HasLostHost(int number) => now >= SilentSince(number) + cluster.Spec.Acceptors.OnDataLoss.ParseNodeLossDelay();

    public bool IsMoveRequested(int number) => Objects.NewestClaimOf(number)?.Claim.GetAnnotation(ObjectMetadata.MoveAnnotation) == "true";

    // Keeps up to spec.acceptors.replicas members, one per position, preferring those that vote and can stay on their host. A kept member
    // that must move is exchanged for a new acceptor at its position, and new acceptors fill any shortfall.
    private List<int> ChooseDesired()
    {
        var count = cluster.Spec.Acceptors.Replicas;
        var staying = members
            .Where(number => cluster.Spec.Placement.AcceptorNodes.Count == 0 || AcceptorNumbers.PositionOf(number) <= count)
            .OrderBy(number => Report?.Votes(AcceptorNumbers.NameOf(number)) == false)
            .ThenBy(MustMove)
            .ThenBy(AcceptorNumbers.PositionOf)
            .DistinctBy(AcceptorNumbers.PositionOf)
            .Take(count)
            .ToList();
        var newPositions = AcceptorNumbers.First(count).Except(staying.Select(AcceptorNumbers.PositionOf)).Take(count - staying.Count);
        var kept = staying.Select(number => MustMove(number) || number == classMove?.Number ? JoinerFor(number) : number);
        return [.. kept.Concat(newPositions.Select(JoinerFor)).Order()];
    }

    // Members move to another storage class one at a time. A move that has begun continues, and the next begins only in a whole cluster.
    private ClassMove? ChooseClassMove(int founders)
    {
        var due = members.Where(number => Objects.NewestClaimOf(number) is { Claim: { Status.Phase: "Bound" } claim, IsTerminating: false }
            && Claims.HasOtherClass(claim, cluster.Spec.Acceptors.Storage) && !MustMove(number)).ToList();
        var begun = due.Where(number => Objects.NewestClaimOf(JoinerFor(number)) is { IsRetired: false, BelongedToMember: false });
        return begun.Concat(due.Count > 0 && IsWhole(founders) ? due : [])
            .Select(number => new ClassMove(number, members.Count(other => HostOf(other) == HostOf(number)) == 1))
            .FirstOrDefault();

        string? HostOf(int number) => Objects.PodOf(number)?.Spec?.NodeName;
    }

    // Pods get new seeds between two moves, or one that restarts after the last would know no member.
    private bool IsWhole(int founders) => Report is { IsComplete: true }
        && members.Count == cluster.Spec.Acceptors.Replicas
        && Objects.Deployed.SequenceEqual(members)
        && members.All(number => !MustMove(number) && observed.ReportOf(AcceptorNumbers.NameOf(number)) is { Ready: true })
        && observed.ActivePods.All(pod => AcceptorLayout.AreEnough(AcceptorLayout.SeedsOf(pod, founders), members) || CannotRestart(pod));

    private bool CannotRestart(V1Pod pod) => cluster.Status.Members.Any(member => member.Pod == pod.Name()
        && new VolumeResize(observed.Find<V1PersistentVolumeClaim>(member.Claim ?? ""), pod).FailsOnHost);

    // Whether a member must be replaced on another host: a user asked for it, the spec names another host, or its host is lost.
    private bool MustMove(int number)
    {
        if (PodPlacement.HostOf(cluster, number) is { } host)
        {
            return IsMoveRequested(number) || (PodPlacement.HostOf(Objects.WorkloadOf(number)) ?? host) != host;
        }

        // Only a leader with a quorum can distinguish a lost host from a partitioned operator. An existing replacement is kept during an
        // election.
        return IsMoveRequested(number)
            || (ReplacesLosses && HasLostHost(number) && (Report?.HasQuorum == true || Objects.Deployed.Contains(JoinerFor(number))));
    }

    // Picks the number of a joining acceptor. It skips numbers that still have a pod: a pod on a lost host remains until the host is
    // removed.
    private int JoinerFor(int number) => Objects.Deployed
        .Where(other => AcceptorNumbers.PositionOf(other) == AcceptorNumbers.PositionOf(number) && !IsUnreachable(other))
        .Concat(AcceptorNumbers.AtPosition(AcceptorNumbers.PositionOf(number)).Where(other => Objects.PodOf(other) is null))
        .First(other => !members.Contains(other));

    // An unreachable acceptor is not chosen to join, because the change would wait for it forever. A former member that does not respond
    // counts too: it was probably removed because its host was lost.
    private bool IsUnreachable(int number) => Hosts.IsLost(Objects.IdentityOf(number))
        || (Objects.NewestClaimOf(number) is { IsRetired: false, BelongedToMember: true }
            && observed.ReportOf(AcceptorNumbers.NameOf(number)) is null);

    // An acceptor that is to leave stays on the host that has its disk.
    private PodIdentity Identify(int number, bool isDesired) => Objects.Identify(number, members.Contains(number)) with
    {
        Host = cluster.Spec.Placement.AcceptorNodes.Count == 0
            ? null
            : (isDesired ? PodPlacement.HostOf(cluster, number) : null) ?? PodPlacement.HostOf(Objects.WorkloadOf(number)),
    };
}
