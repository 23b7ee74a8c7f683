using System.Security.Cryptography;

namespace Paxos.Node.Network.Tls;

/// <summary>Why a TLS connection is refused.</summary>
/// <param name="Text">Sentences: what was shown, what was expected, and what to do.</param>
internal sealed record TlsRefusal(RefusalReason Reason, string Text)
{
    /// <summary>The refusal for a certificate that has expired or is not yet valid; null within its validity period.</summary>
    public static TlsRefusal? ForTime(string name, DateTimeOffset notBefore, DateTimeOffset notAfter, DateTimeOffset now)
    {
        if (now > notAfter)
        {
            return new(RefusalReason.Expired, $"{name} expired at {CertificateNames.Format(notAfter)}. Renew it.");
        }

        if (now < notBefore)
        {
            return new(RefusalReason.Early, $"{name} is not valid before {CertificateNames.Format(notBefore)}. Check the clocks.");
        }

        return null;
    }

    public static TlsRefusal ForUsage(string name, Oid usage) =>
        new(RefusalReason.Usage, $"{name} or its CA lacks the extended key usage {usage.FriendlyName}. Reissue it.");
}

/// <summary>In lower case, the label <c>reason</c> of <c>paxos_tls_refused_total</c>.</summary>
internal enum RefusalReason
{
    Plaintext,

    /// <summary>No common version or suite, or the caller gave up.</summary>
    Handshake,
    Timeout,

    /// <summary>No certificate.</summary>
    Missing,
    Untrusted,
    Expired,
    Early,
    Usage,
    Revoked,
    Name,
}
