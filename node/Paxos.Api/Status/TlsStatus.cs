namespace Paxos.Api.Status;

/// <summary>
/// The status of a node's certificates and connections. A certificate issuer checks it before each step of a rollout or rotation.
/// </summary>
public sealed record TlsStatus
{
    /// <summary>The ports that accept plaintext beside TLS; with any, the cluster is migrating to TLS.</summary>
    public required IReadOnlyList<string> AllowPlain { get; init; }

    public required IReadOnlyList<CertificateStatus> Certificates { get; init; }

    /// <summary>False if a certificate is invalid or in the last third of its lifetime, or a changed file was rejected on reload.</summary>
    public required bool CertificatesValid { get; init; }

    /// <summary>Open connections by port; <c>peer</c> includes those that this node dialled.</summary>
    public required IReadOnlyDictionary<string, int> PlainConnections { get; init; }

    public required IReadOnlyDictionary<string, int> TlsConnections { get; init; }

    /// <summary>The refused connections since startup, by port and reason. Zero counts are omitted.</summary>
    public required IReadOnlyList<RefusedConnections> RefusedConnections { get; init; }
}

/// <summary>A certificate that is in use.</summary>
/// <param name="Pair"><c>server</c> or <c>peer</c>; with etcd's flags also <c>peer-client</c>.</param>
/// <param name="Fingerprint">SHA-256 of its DER, in lower-case hexadecimal digits.</param>
/// <param name="Trusted">The fingerprints of the CAs that its ports trust.</param>
/// <param name="Refused">Why a changed TLS file was rejected on reload; null if none was.</param>
public sealed record CertificateStatus(
    string Pair,
    string Serial,
    DateTimeOffset NotBefore,
    DateTimeOffset NotAfter,
    string Fingerprint,
    IReadOnlyList<string> Trusted,
    string? Refused);

public sealed record RefusedConnections(string Port, string Reason, long Count);
