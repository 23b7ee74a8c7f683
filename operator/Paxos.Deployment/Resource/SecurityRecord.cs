using Paxos.Deployment.Schema;

namespace Paxos.Deployment.Resource;

/// <summary>
/// The TLS and the users that a cluster has, which a resource that leaves them out keeps. Kubernetes and Swarm store it as text with the
/// things that outlive the resource. It names Secrets, and holds none.
/// </summary>
public sealed record SecurityRecord
{
    /// <summary>The annotation of claims, and the label of Swarm's services.</summary>
    public const string Mark = $"{ClusterLabels.Prefix}security";

    [Field("What applies while spec.tls is left out. It always has a source.")]
    public TlsSpec Tls { get; init; } = new();

    [Field("What applies while spec.auth is left out.")]
    public AuthSpec Auth { get; init; } = new();

    [Field("Whether the cluster has the user app, whatever spec.auth lists.")]
    public bool DefaultUser { get; init; }

    /// <summary>Only then can a single revert remove the whole section, which must end its users. Any other removal is a loss.</summary>
    [Field("A hash of spec.auth while that is as one edit has added it to a running cluster; none while it lists nothing.")]
    public string? AddedAuth { get; init; }

    [Field("Whether the resource had spec.insecure.")]
    public bool Insecure { get; init; }

    [Field("Whether the users and roles were too many to be recorded.")]
    public bool Incomplete { get; init; }

    public bool IsClosed => Tls.IsEnabled && Auth.Enabled;

    /// <summary>The record of a cluster that is older than records, from what it is seen to have.</summary>
    public static SecurityRecord Of(bool hasTls, bool hasUsers) =>
        new() { Tls = new() { Source = hasTls ? TlsSource.Operator : TlsSource.None }, Auth = new() { Enabled = hasUsers } };
}

/// <summary>What was decided about a cluster's TLS and users.</summary>
/// <param name="Record">What to record now.</param>
/// <param name="Errors">Why the resource must be refused. Its effective spec then has the TLS and the users that were recorded.</param>
public sealed record SecurityDecision(SecurityRecord Record, IReadOnlyList<(string Rule, string Text)> Errors)
{
    /// <summary>Whether the cluster has users although the resource does not say <c>spec.auth.enabled</c>.</summary>
    public bool IsByDefault { get; init; }

    /// <summary>The sections that the resource leaves out, and for which the record has more than the defaults.</summary>
    public IReadOnlyList<string> Kept { get; init; } = [];
}
