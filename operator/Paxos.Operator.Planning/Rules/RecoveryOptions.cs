using Paxos.Api.Status;
using Paxos.Deployment.Nodes;
using Paxos.Deployment.Resource;
using Paxos.Operator.Planning.Observing;

namespace Paxos.Operator.Planning.Rules;

/// <summary>What a cluster without a majority can be recovered from, and what each source would lose.</summary>
internal sealed class RecoveryOptions
{
    private readonly ClusterView view;

    private RecoveryOptions(ClusterView view)
    {
        this.view = view;
        var status = view.Cluster.Status;
        var since = status.Find("QuorumAvailable") is { Status: "False" } quorum ? quorum.LastTransitionTime : view.Now;
        Outage = $"{view.ClusterId}-{since.ToUnixTimeSeconds()}";
        Request = RecoveryRequest.Find(view.Cluster, Outage);
        Survivor = view.OfRole(NodeNames.Learner)
            .Where(node => node.Report is { Learner.AppliedTo: > 0, Condition: not "Diverged" } && node.Report.ClusterId == view.ClusterId)
            .MaxBy(node => (node.Report!.Learner!.AppliedTo, !node.HasLostDisk));
        ArchivedUntil = view.Observed.Reports.Select(report => report.Archive?.RestorableTo)
            .Concat([End?.LastWrite, status.Recovery?.ArchivedUntil, status.Backup?.RestorableTo, status.Backup?.LastBackup]).Max();
        Sources = view.Replica.MayBeReadOnly && status.Replica?.ReadOnly != false && view.Cluster.Spec.ReplicaOf is { } source
            ? DescribeForReplica(source)
            : [.. new[] { DescribeSurvivors(), DescribeArchive() }.Select(RefuseWhileArchiveGrows)];
    }

    public string Outage { get; }

    public RecoveryRequest? Request { get; }

    /// <summary>The learner that has applied most; null if none responds.</summary>
    public NodeView? Survivor { get; }

    public DateTimeOffset? ArchivedUntil { get; }

    public IReadOnlyList<RecoverySourceStatus> Sources { get; }

    /// <summary>The source that is known to lose least, and makes no second primary; null if a person has to choose.</summary>
    public string? Recommended => Sources.FirstOrDefault(source => source.Obstacle is null)?.Name switch
    {
        RecoverySourceStatus.Primary => RecoverySourceStatus.Primary,
        _ when view.Cluster.Status.Replica is { ReadOnly: true } or { State: NodeReplica.AwaitingPartner } => null,
        _ when SilentLearners.Count > 0 => null,
        not null when ArchiveLead > 0 => ChosenSlot <= End!.Slot ? RecoverySourceStatus.Archive : null,
        RecoverySourceStatus.Survivors when ArchiveLead is null && view.Cluster.Spec.Backup is not null => null,
        RecoverySourceStatus.Archive => null,
        var name => name,
    };

    /// <summary>Whether the survivor cannot tell yet if the archive still grows.</summary>
    public bool IsWatchingArchive => End?.Motion == "Watched" && Request?.Source != RecoverySourceStatus.Primary;

    /// <summary>The survivor's report on saving its state for the request; null before it has begun.</summary>
    public RescueStatus? Saved => Survivor?.Report!.Rescue is { } rescue && rescue.Request == $"{Request}" ? rescue : null;

    /// <summary>Why the request cannot be carried out; null if it can, or there is none.</summary>
    public string? Failure => Request?.Source switch
    {
        null => null,
        var name when !CanUse(name) => Sources.FirstOrDefault(source => source.Name == name)?.Obstacle ?? $"There is no source '{name}'.",
        RecoverySourceStatus.Survivors when Saved?.Failure is { } cause => $"{Survivor!.Identity.Name} cannot save its state: {cause}",
        _ => null,
    };

    // A survivor that was cut off before the others were lost has not heard of the last uploads, so only a reading counts.
    private ArchiveEndStatus? End => Survivor?.Report!.Archive?.End;

    // The log entries that the archive has beyond the survivor's; null if that is unknown. It may have grown since it was last read.
    private long? ArchiveLead => End?.Motion == "Unknown" ? null : End?.Slot - Survivor?.Report!.Learner!.AppliedTo;

    // Combined nodes are named as missing acceptors already.
    private List<string> SilentLearners => [.. view.Nodes
        .Where(node => node is { Identity.Role: NodeNames.Learner, IsResponding: false, HasLostDisk: false })
        .Select(node => node.Identity.Name)];

    private long ChosenSlot => view.Observed.Reports.Max(report => report.ChosenSlot);

    /// <summary>
    /// Returns null unless the majority is lost. A node that is served reaches acceptors that Kubernetes and the operator do not. Nor is
    /// there a second recovery before the first has its data.
    /// </summary>
    public static RecoveryOptions? Find(ClusterView view) => IsMajorityLost(view)
        && !view.Observed.Reports.Any(report => report.Service is { State: not ServiceStatus.DoesNotServe })
        && view.Recovery is not { IsRestored: false }
            ? new(view)
            : null;

    /// <summary>Acceptors that are ready count even if the operator cannot reach them.</summary>
    public static bool IsMajorityLost(ClusterView view) => view.ClusterId is not null
        && view.Acceptors.Count(node => node.IsVoting || node is { IsPodReady: true, IsResponding: false }) < view.Majority;

    public bool CanUse(string name) => Sources.Any(source => source.Name == name && source.Obstacle is null);

    private List<RecoverySourceStatus> DescribeForReplica(ReplicaSpec source)
    {
        const string Obstacle = "That would make this replica a second primary. If its primary is lost, remove spec.replicaOf first.";
        return
        [
            new()
            {
                Name = RecoverySourceStatus.Primary,
                Has = $"the data at {string.Join(", ", source.Endpoints)}",
                Loses = "nothing if that still has its data; it was not asked",
            },
            DescribeSurvivors() with { Obstacle = Obstacle },
            DescribeArchive() with { Obstacle = Obstacle },
        ];
    }

    private RecoverySourceStatus RefuseWhileArchiveGrows(RecoverySourceStatus source) => End?.Motion != "Growing" ? source : source with
    {
        Obstacle = "The archive still grows, so a majority serves somewhere, and a recovery would make a second primary. "
            + "Repair the network, or stop those nodes.",
    };

    private RecoverySourceStatus DescribeSurvivors()
    {
        var source = new RecoverySourceStatus { Name = RecoverySourceStatus.Survivors };
        if (Survivor is not { Report.Learner: { } learner, Identity: var node })
        {
            return source with { Obstacle = "No learner with data responds." };
        }

        var known = (ArchiveLead, ChosenSlot - learner.AppliedTo) switch
        {
            ( > 0, _) => $"the archive has {ArchiveLead} more log entries",
            (null, _) when view.Cluster.Spec.Backup is not null => "the archive has not been read, and may have some",
            (_, > 0 and var missing) => $"up to {missing} committed log entries are known",
            _ => "none is known",
        };
        return source with
        {
            Has = $"revision {learner.Revision} on {node.Name}",
            Host = Survivor.Pod?.Spec?.NodeName,
            Loses = $"writes that only {string.Join(" or ", SilentLearners.Prepend("the lost disks"))} had; {known}",
            Obstacle = Survivor is { HasLostDisk: true } or { HasFormerClaim: true }
                ? $"The volume of {node.Name} cannot be mounted again under the claim {node.Claim}. Keep its pod, and save its state with "
                    + "paxosctl rescue plan."
                : null,
        };
    }

    private RecoverySourceStatus DescribeArchive()
    {
        var source = new RecoverySourceStatus { Name = RecoverySourceStatus.Archive };
        if (view.Cluster.Spec.Backup is null || ArchivedUntil is null)
        {
            return source with { Obstacle = view.Cluster.Spec.Backup is null ? "spec.backup is not set." : "No backup is known." };
        }

        var name = Survivor?.Identity.Name;
        var (has, beyond) = ArchiveLead switch
        {
            null => ($"the writes until at least {ArchivedUntil:u}", $". {End?.Failure ?? "No learner has read it."}"),
            < 0 => ($"the writes until {End!.LastWrite:u}", $"; {name} has {-ArchiveLead} more log entries"),
            _ => ($"the writes until {End!.LastWrite:u}", $"; {name} has applied none"),
        };
        return source with { Has = has, Loses = $"writes after its last upload{beyond}" };
    }
}
