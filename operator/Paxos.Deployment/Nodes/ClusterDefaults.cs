using Paxos.Deployment.Resource;

namespace Paxos.Deployment.Nodes;

/// <summary>
/// Fills in the fields whose defaults follow from others. A cluster keeps the defaults that it was founded with, which
/// <see cref="ClusterStatus.Defaults"/> names, so that no upgrade and no revert of its file gives it a limit or restarts it.
/// </summary>
public static class ClusterDefaults
{
    /// <summary>Two learners, no memory limit, and a quota of 2 GiB.</summary>
    public const string Fixed = "0.1";

    /// <summary>Learners and copies follow from the acceptors, and the store's limit from disks and memory. It is closed.</summary>
    public const string Fitted = "0.9";

    /// <summary>The annotation of claims, and the label of Swarm's services, that records them; absent for <see cref="Fixed"/>.</summary>
    public const string Mark = $"{ClusterLabels.Prefix}defaults";

    public const int FixedLearners = 2;
    public const int FixedQuotaMebibytes = 2_048;

    public static readonly Quantity FixedRequest = Quantity.Parse("128Mi");

    private static readonly Quantity LearnerLimit = Quantity.Parse("1Gi");
    private static readonly Quantity OtherLimit = Quantity.Parse("512Mi");

    /// <summary>The defaults of a cluster that is founded now.</summary>
    public static string ForNew(ClusterSpec spec) => NodeVersion.IsAtLeast(spec.Version, NodeVersion.FittedDefaults) ? Fitted : Fixed;

    /// <summary>The copies that let the store lose as many disks as the acceptors may: f + 1 of 2f + 1, and at least two.</summary>
    public static int CopiesFor(ClusterSpec spec) => Math.Max(2, (spec.Acceptors.Replicas + 1) / 2);

    /// <param name="recorded">Null to keep what the status has, or else to take the cluster for a new one.</param>
    public static PaxosCluster Apply(PaxosCluster cluster, string? recorded = null)
    {
        var defaults = recorded ?? cluster.Status.Defaults ?? ForNew(cluster.Spec);
        var spec = defaults == Fixed ? WithFixedSizes(cluster.Spec) : cluster.Spec;
        spec = spec with { Acceptors = spec.Acceptors with { Resources = Fit(spec.Acceptors, holdsStore: spec.IsCombined) } };
        spec = spec.IsCombined ? spec : spec with
        {
            Proposers = spec.Proposers with { Resources = Fit(spec.Proposers, holdsStore: false) },
            Learners = spec.Learners with { Resources = Fit(spec.Learners, holdsStore: true) },
            Clients = spec.Clients with { Resources = Fit(spec.Clients, holdsStore: false) },
        };
        return cluster with { Spec = spec, Status = cluster.Status with { Defaults = defaults } };

        ResourcesSpec Fit(RoleSpec role, bool holdsStore) => defaults == Fixed
            ? WithMemory(role.Resources, FixedRequest, limit: null)
            : WithFittedMemory(role.Resources, holdsStore);
    }

    private static ClusterSpec WithFixedSizes(ClusterSpec spec)
    {
        if (spec is { IsCombined: false, Learners.Replicas: null, Placement.LearnerNodes: [] })
        {
            spec = spec with { Learners = spec.Learners with { Replicas = Math.Max(FixedLearners, spec.Consensus.TrimCopies ?? 0) } };
        }

        return spec with
        {
            Consensus = spec.Consensus with
            {
                QuotaMebibytes = spec.Consensus.QuotaMebibytes ?? FixedQuotaMebibytes,
                TrimCopies = spec.Consensus.TrimCopies ?? Math.Min(FixedLearners, NodeNames.CountOf(spec, NodeNames.Learner)),
            },
        };
    }

    // A learner fills its limit with the store and its cache. Other nodes come near theirs only in a burst.
    private static ResourcesSpec WithFittedMemory(ResourcesSpec resources, bool holdsStore)
    {
        var usual = holdsStore ? LearnerLimit : OtherLimit;
        var limit = resources.Limits.Memory ?? (resources.Requests.Memory is { } request && request.Value > usual.Value ? request : usual);
        return WithMemory(resources, holdsStore ? limit : Quantity.Parse($"{Math.Floor(limit.Value / (2 << 20))}Mi"), limit);
    }

    private static ResourcesSpec WithMemory(ResourcesSpec resources, Quantity request, Quantity? limit) => resources with
    {
        Requests = resources.Requests with
        {
            Memory = resources.Requests.Memory ?? (resources.Limits.Memory is { } given && given.Value < request.Value ? given : request),
        },
        Limits = resources.Limits with { Memory = resources.Limits.Memory ?? limit },
    };
}
