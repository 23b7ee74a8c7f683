using System.Collections.Immutable;
using Paxos.Deployment.Schema;

namespace Paxos.Deployment.Resource;

/// <summary>
/// A cluster as the user specifies it. <c>paxosctl swarm generate</c> turns it into a Swarm stack, and the operator runs it in Kubernetes.
/// The properties of the types in this folder are the only source of each field's description, unit, default and range, and
/// <see cref="ObjectSchema"/> reads them.
/// </summary>
public sealed record PaxosCluster
{
    /// <summary>The schema of the whole resource.</summary>
    public static ObjectSchema Schema { get; } = ObjectSchema.Of(typeof(PaxosCluster));

    public const string Group = "paxos.dev";

    public const string Version = "v1alpha1";

    public const string KindName = "PaxosCluster";

    /// <summary>Group and version, as in <c>apiVersion</c>.</summary>
    public const string GroupVersion = $"{Group}/{Version}";

    [Field("The version of this schema.", Values = [GroupVersion])]
    [Required]
    public string ApiVersion { get; init; } = GroupVersion;

    [Field("The kind of this resource.", Values = [KindName])]
    [Required]
    public string Kind { get; init; } = KindName;

    [Field("The resource's name, namespace, labels and annotations.")]
    public ClusterMetadata Metadata { get; init; } = new();

    [Field("The cluster's desired state.")]
    public ClusterSpec Spec { get; init; } = new();

    /// <summary>The status, which only the operator writes. A resource that was read from a file has none.</summary>
    public ClusterStatus Status { get; init; } = new();

    /// <summary>What was decided about TLS and users; null in a spec as it was written.</summary>
    public SecurityDecision? Security { get; init; }
}

public sealed record ClusterMetadata
{
    /// <summary>Names of pods and services begin with it and have at most 63 characters, such as <c>orders-acceptor9-0</c>.</summary>
    public const int NameLengthMax = 40;

    [Field(
        "The cluster's name; names of services, volumes and labels begin with it.",
        Pattern = TextPatterns.LabelPattern,
        PatternText = TextPatterns.LabelText,
        LengthMax = NameLengthMax)]
    [Required]
    public string Name { get; init; } = "";

    [Field(
        "The namespace in Kubernetes. Not used by Swarm.",
        Pattern = TextPatterns.LabelPattern,
        PatternText = TextPatterns.LabelText,
        LengthMax = TextPatterns.LabelLengthMax)]
    public string? Namespace { get; init; }

    [Field(
        "Labels of the resource itself; those of the pods are podTemplate.labels.",
        Pattern = TextPatterns.ValuePattern,
        PatternText = TextPatterns.ValueText,
        ItemsMax = 64)]
    public IReadOnlyDictionary<string, string> Labels { get; init; } = ImmutableSortedDictionary<string, string>.Empty;

    [Field("Annotations of the resource itself; those of the pods are podTemplate.annotations.", ItemsMax = 64)]
    public IReadOnlyDictionary<string, string> Annotations { get; init; } = ImmutableSortedDictionary<string, string>.Empty;

    /// <summary>Set by the API server, as all properties below. Empty in a resource that was read from a file.</summary>
    public string Uid { get; init; } = "";

    /// <summary>The spec's generation, starting at 1.</summary>
    public long Generation { get; init; }

    public string ResourceVersion { get; init; } = "";

    public DateTimeOffset? CreationTimestamp { get; init; }

    /// <summary>When its deletion was requested; null if it was not.</summary>
    public DateTimeOffset? DeletionTimestamp { get; init; }
}
