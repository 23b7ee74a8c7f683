namespace Paxos.Node.Telemetry;

/// <summary>A node's certificates and connections. Whoever issues certificates waits for this before each next step.</summary>
internal sealed record TlsStatus
{
    /// <summary>The ports that accept plaintext beside TLS; with any, the cluster is migrating to TLS.</summary>
    public required IReadOnlyList<string> AllowPlain { get; init; }

    public required IReadOnlyList<CertificateStatus> Certificates { get; init; }

    /// <summary>False while one is not valid or in the last third of its life, or a changed file is refused.</summary>
    public required bool CertificatesValid { get; init; }

    /// <summary>Open connections by port; <c>peer</c> includes those that this node dialled.</summary>
    public required IReadOnlyDictionary<string, int> PlainConnections { get; init; }

    public required IReadOnlyDictionary<string, int> TlsConnections { get; init; }

    /// <summary>Since the start; only those above 0.</summary>
    public required IReadOnlyList<RefusedConnections> RefusedConnections { get; init; }
}

/// <summary>A certificate that is in use.</summary>
/// <param name="Pair"><c>server</c> or <c>peer</c>; with etcd's flags also <c>peer-client</c>.</param>
/// <param name="Fingerprint">SHA-256 of its DER, in lower-case hexadecimal digits.</param>
/// <param name="Trusted">The fingerprints of the CAs that its ports trust.</param>
/// <param name="Refused">Why a changed file of its ports is not in use; null if all are.</param>
internal sealed record CertificateStatus(
    string Pair,
    string Serial,
    DateTimeOffset NotBefore,
    DateTimeOffset NotAfter,
    string Fingerprint,
    IReadOnlyList<string> Trusted,
    string? Refused);

internal sealed record RefusedConnections(string Port, string Reason, long Count);
