using k8s.Models;
using Paxos.Deployment.Certificates;
using Paxos.Operator.Planning.Observing;

namespace Paxos.Operator.Planning.Actions;

/// <summary>
/// Writes a complete Secret. The planner is deterministic, so it only describes new keys and passwords; they are generated later.
/// </summary>
public sealed record WriteSecret(V1ObjectMeta Metadata, IReadOnlyList<SecretPart> Parts, string Reason)
    : PlannedAction(Reason, $"Secret/{Metadata.Name}")
{
    /// <summary>The resource's uid, if the generated value is to be marked as fresh for it.</summary>
    public string? FreshFor { get; init; }
}

/// <summary>
/// One entry or key pair of a planned Secret. <c>SecretIssuer</c> generates the values of the <c>New…</c> kinds when the plan is executed.
/// </summary>
/// <param name="Name">The key in the Secret. For a key pair, the name without <c>.crt</c> or <c>.key</c>.</param>
public abstract record SecretPart(string Name)
{
    /// <summary>Keeps keys and passwords out of logs.</summary>
    public sealed override string ToString() => Name;
}

/// <summary>A Secret entry whose value is known at planning time, unlike the generated ones below.</summary>
public sealed record KnownText(string Name, string Text) : SecretPart(Name)
{
    public static IEnumerable<KnownText> Of(string name, CertificatePair? pair) =>
        pair is null ? [] : [new($"{name}.crt", pair.Certificate), new($"{name}.key", pair.Key)];

    /// <summary>Returns the entries for a certificate, its key and its issuing CAs.</summary>
    public static IReadOnlyList<SecretPart> Of(string name, StoredPair? pair) =>
        pair is null ? [] : [.. Of(name, pair.Pair), new KnownText(StoredPair.IssuerKey(name), pair.Issuers.ToBundle())];
}

public sealed record NewPassword(string Name) : SecretPart(Name);

public sealed record NewAuthority(string Name, string CommonName, Validity Validity) : SecretPart(Name);

public sealed record NewCertificate(string Name, CertificatePair Issuer, CertificateProfile Profile, Validity Validity)
    : SecretPart(Name);

/// <summary>The state of a cluster's certificates, for the condition CertificatesValid.</summary>
public sealed record CertificateState(bool IsValid, string Reason, string Message)
{
    /// <summary>Whether the next step waits for nodes, which are then polled more often.</summary>
    public bool WaitsForNodes { get; init; }
}
