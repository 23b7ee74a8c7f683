using Paxos.Deployment.Changing;
using Paxos.Deployment.Nodes;
using Paxos.Deployment.Resource;

namespace Paxos.Deployment.Validation;

/// <summary>
/// Cross-field validation of a PaxosCluster, shared by the operator and paxosctl. The name of a rule never changes. The CRD has those that
/// the API server can check, under the same names.
/// </summary>
public static class ClusterRules
{
    /// <summary>The journal segments that must fit: the current one, a preallocated one, and two waiting to be trimmed.</summary>
    private const int SegmentsOnDiskMin = 4;

    /// <summary>Checks a resource. Each of its fields must already match its schema.</summary>
    public static IReadOnlyList<Finding> Check(PaxosCluster cluster)
    {
        var findings = new FindingList();
        if (NodeVersion.FindTooOld([cluster.Spec.Version]) is { } tooOld)
        {
            findings.AddError("version-supported", "spec.version", $"spec.version is refused. {tooOld}");
        }

        LayoutRules.Check(cluster, findings);
        CheckReplicas(cluster.Spec, findings);
        CheckDurations(cluster.Spec, findings);
        CheckDisks(cluster.Spec, findings);
        CheckResources(cluster.Spec, findings);
        CheckQuota(cluster, findings);
        CheckRequestSize(cluster.Spec, findings);
        PublishRules.Check(cluster, findings);
        PlacementRules.Check(cluster.Spec, findings);
        PodTemplateRules.Check(cluster.Spec, findings);
        ServiceRules.Check(cluster.Spec, findings);
        CompactionRules.Check(cluster, findings);
        SecurityRules.Check(cluster, findings);
        BackupRules.Check(cluster, findings);
        ReplicaRules.Check(cluster, findings);
        QuotaRules.Check(cluster, findings);
        return findings.All;
    }

    private static void CheckReplicas(ClusterSpec spec, FindingList findings)
    {
        var acceptors = spec.Acceptors.Replicas;
        const string Path = "spec.acceptors.replicas";
        if (acceptors % 2 == 0)
        {
            var toleratedFailures = Quorums.Spare(NodeNames.Acceptor, acceptors);
            if (spec.Acceptors.AllowEven)
            {
                findings.AddWarning("acceptors-odd", Path,
                    $"{Path} is {acceptors}, which tolerates {toleratedFailures} failures, no more than {acceptors - 1} acceptors would.");
            }
            else
            {
                findings.AddError("acceptors-odd", Path,
                    $"{Path} must be odd: an even number adds no fault tolerance. It is {acceptors}. To allow it, set "
                        + "spec.acceptors.allowEven: true.");
            }
        }

        if (acceptors == 1)
        {
            findings.AddWarning("survives-failures", Path, $"{Path} is 1: if that acceptor's disk is lost, all data is lost.");
        }

        if (spec.Proposers.Replicas == 1)
        {
            findings.AddWarning(
                "survives-failures",
                "spec.proposers.replicas",
                "spec.proposers.replicas is 1: writes fail while that proposer restarts.");
        }

        if (spec.Learners.Replicas == 1)
        {
            findings.AddWarning(
                "survives-failures",
                "spec.learners.replicas",
                "spec.learners.replicas is 1: once the acceptors trim their log, that learner's disk holds the only copy of the data.");
        }

        var learners = NodeNames.CountOf(spec, NodeNames.Learner);
        if (spec.Consensus.TrimCopies is { } copies && copies > learners)
        {
            findings.AddError(
                "trim-copies",
                ("spec.consensus.trimCopies", copies),
                ($"spec.{NodeNames.PodRoleOf(spec, NodeNames.Learner)}s.replicas", learners),
                "must be at most",
                "or acceptors never trim their log and their disks fill");
        }
    }

    private static void CheckDurations(ClusterSpec spec, FindingList findings)
    {
        var consensus = spec.Consensus;
        if (consensus.ElectionMinimumMilliseconds < 4 * consensus.HeartbeatMilliseconds)
        {
            findings.AddError(
                "election-heartbeats",
                ("spec.consensus.electionMinimumMilliseconds", consensus.ElectionMinimumMilliseconds),
                ("spec.consensus.heartbeatMilliseconds", consensus.HeartbeatMilliseconds),
                "must be at least four times",
                "so that one lost heartbeat does not start an election");
        }

        if (consensus.ElectionMaximumMilliseconds <= consensus.ElectionMinimumMilliseconds)
        {
            findings.AddError(
                "election-range",
                ("spec.consensus.electionMaximumMilliseconds", consensus.ElectionMaximumMilliseconds),
                ("spec.consensus.electionMinimumMilliseconds", consensus.ElectionMinimumMilliseconds),
                "must be above",
                "so that proposers rarely campaign at the same time");
        }

        if (spec.Gossip.AckTimeoutMilliseconds >= spec.Gossip.ProbeIntervalMilliseconds)
        {
            findings.AddError(
                "gossip-ack",
                ("spec.gossip.ackTimeoutMilliseconds", spec.Gossip.AckTimeoutMilliseconds),
                ("spec.gossip.probeIntervalMilliseconds", spec.Gossip.ProbeIntervalMilliseconds),
                "must be below",
                "to leave time for indirect probes");
        }
    }

    private static void CheckDisks(ClusterSpec spec, FindingList findings)
    {
        CheckDisk("spec.acceptors.storage.size", spec.Acceptors.Storage.Size);
        CheckDisk("spec.learners.storage.size", spec.Learners.Storage.Size);
        CheckMaximum("spec.acceptors.storage", spec.Acceptors.Storage.Size, spec.Acceptors.Storage.MaxSize);
        CheckMaximum("spec.learners.storage", spec.Learners.Storage.Size, spec.Learners.Storage.MaxSize);

        void CheckMaximum(string path, Quantity? size, Quantity? maxSize)
        {
            if (maxSize?.Value < size?.Value)
            {
                findings.AddError(
                    "storage-max", ($"{path}.maxSize", maxSize), ($"{path}.size", size), "must be at least", "the initial size");
            }
        }

        void CheckDisk(string path, Quantity? size)
        {
            var minMebibytes = SegmentsOnDiskMin * spec.Consensus.JournalSegmentMebibytes;
            if (size is not null && size.Value < (decimal)minMebibytes * (1 << 20))
            {
                findings.AddError("storage-size", path,
                    $"{path} must be at least {minMebibytes}Mi, to hold {SegmentsOnDiskMin} journal segments "
                        + $"(spec.consensus.journalSegmentMebibytes is {spec.Consensus.JournalSegmentMebibytes}). It is {size}.",
                    "spec.consensus.journalSegmentMebibytes");
            }
        }
    }

    private static void CheckResources(ClusterSpec spec, FindingList findings)
    {
        CheckRole("spec.acceptors", spec.Acceptors);
        CheckRole("spec.proposers", spec.Proposers);
        CheckRole("spec.learners", spec.Learners);
        CheckRole("spec.clients", spec.Clients);

        void CheckRole(string path, RoleSpec role)
        {
            CheckAmount(path, "cpu", role.Resources.Requests.Cpu, role.Resources.Limits.Cpu);
            CheckAmount(path, "memory", role.Resources.Requests.Memory, role.Resources.Limits.Memory);
        }

        void CheckAmount(string path, string resource, Quantity? request, Quantity? limit)
        {
            if (request is not null && limit?.Value < request.Value)
            {
                findings.AddError(
                    "requests-limits",
                    ($"{path}.resources.limits.{resource}", limit),
                    ($"{path}.resources.requests.{resource}", request),
                    "must be at least",
                    "the reserved amount");
            }
        }
    }

    private static void CheckRequestSize(ClusterSpec spec, FindingList findings)
    {
        if (spec.Consensus is { MaxRequestBytes: > 1_572_864 and var request, JournalSegmentMebibytes: < 16 and var segment })
        {
            findings.AddError("request-segment", "spec.consensus.journalSegmentMebibytes",
                "spec.consensus.journalSegmentMebibytes must be at least 16 when spec.consensus.maxRequestBytes is above 1572864, so that "
                    + $"a vote fits into the journal. They are {segment} and {request}.",
                "spec.consensus.maxRequestBytes");
        }
    }

    private static void CheckQuota(PaxosCluster cluster, FindingList findings)
    {
        // A file does not say whether its cluster has the default limit.
        var spec = cluster.Spec;
        var field = NodeMemory.FieldOf(NodeNames.PodRoleOf(spec, NodeNames.Learner));
        if (ClusterDefaults.Apply(cluster).Spec.Consensus.QuotaMebibytes is not { } quota
            || NodeNames.SpecOf(spec, NodeNames.Learner).Resources.Limits.Memory is not { } limit)
        {
            return;
        }

        if (NodeMemory.FindShortfall((long)Math.Min(limit.Value, long.MaxValue), quota, cluster.Spec) is { } shortfall)
        {
            findings.AddWarning("quota-memory", "spec.consensus.quotaMebibytes",
                $"spec.consensus.quotaMebibytes is {quota}, but {field} is {limit}: {shortfall}");
        }
    }
}
