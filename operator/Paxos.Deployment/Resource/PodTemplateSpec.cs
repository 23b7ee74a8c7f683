using System.Collections.Immutable;
using Paxos.Deployment.Schema;

namespace Paxos.Deployment.Resource;

/// <summary>
/// Additions to the pods and their containers. Parts that exist in a Kubernetes pod have the same name and form as there.
/// </summary>
public record PodTemplateSpec
{
    [Field(
        "Labels to add to every pod. On Swarm they are added to every service and container.",
        Pattern = TextPatterns.ValuePattern,
        PatternText = TextPatterns.ValueText,
        ItemsMax = 32)]
    public IReadOnlyDictionary<string, string> Labels { get; init; } = ImmutableSortedDictionary<string, string>.Empty;

    [Field("Annotations of every pod.", ItemsMax = 32)]
    public IReadOnlyDictionary<string, string> Annotations { get; init; } = ImmutableSortedDictionary<string, string>.Empty;

    [Field("The pods' tolerations, as in a pod's spec.tolerations.")]
    public PodPart? Tolerations { get; init; }

    [Field(
        "The pods' PriorityClass.",
        Pattern = TextPatterns.HostPattern,
        PatternText = "the name of a priority class")]
    public string? PriorityClassName { get; init; }

    [Field("Affinity rules, as in a pod's spec.affinity. They are added to those from spec.placement.")]
    public PodPart? Affinity { get; init; }

    [Field("The pods' security context, as in a pod's spec.securityContext. Fields set here override the operator's defaults.")]
    public PodPart? SecurityContext { get; init; }

    [Field("Additional environment variables for the node's container. Names starting with PAXOS_ are reserved; use this resource's fields "
        + "instead.")]
    public PodPart? Env { get; init; }

    [Field("Additional volumes for the pods, as in a pod's spec.volumes.")]
    public PodPart? Volumes { get; init; }

    [Field("Additional volume mounts for the node's container.")]
    public PodPart? VolumeMounts { get; init; }
}

/// <summary>Additions to the pods of one role.</summary>
public sealed record RolePodTemplateSpec : PodTemplateSpec
{
    [Field(
        "Labels that a host must have to run one of these nodes, besides those of spec.placement.nodeSelector.",
        Pattern = TextPatterns.ValuePattern,
        PatternText = TextPatterns.ValueText,
        ItemsMax = 16)]
    public IReadOnlyDictionary<string, string> NodeSelector { get; init; } = ImmutableSortedDictionary<string, string>.Empty;
}
