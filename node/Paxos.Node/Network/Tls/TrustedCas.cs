using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using Paxos.Api.Certificates;
using Paxos.Node.Settings;

namespace Paxos.Node.Network.Tls;

/// <summary>The CAs of one file. Chains are built against them alone, and nothing is downloaded.</summary>
internal sealed class TrustedCas(SettingFile file, RevocationList? revoked) : WatchedFiles([file])
{
    private volatile Bundle bundle = new([], []);

    public IReadOnlyList<string> Fingerprints => bundle.Fingerprints;

    public override string Summary => $"CAs {string.Join(", ", Fingerprints)}";

    /// <summary>Returns why the certificate is refused, or null if it is valid; <paramref name="verified"/> is set only if valid.</summary>
    /// <param name="now">Null skips the check of validity periods.</param>
    public TlsRefusal? Verify(
        X509Certificate2 leaf, X509Certificate2Collection intermediates, Oid usage, DateTimeOffset? now, out VerifiedChain? verified)
    {
        var chain = CertificateChain.Find(leaf, intermediates, bundle.Certificates, usage, now);
        var path = chain.Certificates;
        var refusal = CheckChain(leaf, chain, usage, now);
        verified = refusal is not null ? null : new VerifiedChain(
            this, path[^1].Fingerprint(), [.. path.Select(CertificateId.Of)], path.Min(each => each.NotAfter.ToUniversalTime()));
        return refusal;
    }

    /// <summary>Null if a chain that was verified earlier is still trusted, whatever its dates are.</summary>
    public TlsRefusal? VerifyAgain(VerifiedChain chain) => Fingerprints.Contains(chain.CaFingerprint)
        ? FindRevoked(chain.Ids)
        : new TlsRefusal(RefusalReason.Untrusted, $"The certificate's CA is no longer in {File.Setting}.");

    protected override void Apply(IReadOnlyList<FileContent> contents, bool isFirst)
    {
        var certificates = contents[0].ToCertificates();
        bundle = new Bundle(certificates, [.. certificates.Select(certificate => certificate.Fingerprint()).Distinct()]);
    }

    private TlsRefusal? CheckChain(X509Certificate2 leaf, CertificateChain chain, Oid usage, DateTimeOffset? now)
    {
        var name = $"The certificate '{leaf.Subject}' (valid until {CertificateNames.Format(leaf.NotAfter)})";
        if (!chain.IsSigned)
        {
            return new TlsRefusal(
                RefusalReason.Untrusted,
                $"{name} is issued by '{leaf.Issuer}', and not signed by a CA of {File.Setting}"
                + $"{(chain.Faults == X509ChainStatusFlags.PartialChain ? "" : $" ({chain.Faults})")}. "
                + "Use a trusted certificate with its intermediates, or add its CA to that file.");
        }

        if (chain.Faults.HasFlag(X509ChainStatusFlags.NotValidForUsage))
        {
            return TlsRefusal.ForUsage(name, usage);
        }

        return FindRevoked(chain.Certificates.Select(CertificateId.Of)) ?? (now is null ? null : chain.Certificates
            .Select(each => TlsRefusal.ForTime($"The certificate '{each.Subject}'", each.NotBefore, each.NotAfter, now.Value))
            .FirstOrDefault(refusal => refusal is not null));
    }

    private TlsRefusal? FindRevoked(IEnumerable<CertificateId> ids) => revoked is not null && ids.FirstOrDefault(revoked.Contains) is { } id
        ? new TlsRefusal(RefusalReason.Revoked, $"The certificate with serial {id.Serial} is revoked in {revoked.File.Setting}.")
        : null;

    private sealed record Bundle(X509Certificate2Collection Certificates, IReadOnlyList<string> Fingerprints);
}

/// <summary>Enough of a chain to revalidate it without any cryptography.</summary>
/// <param name="NotAfter">The earliest expiry of its certificates.</param>
internal sealed record VerifiedChain(TrustedCas Cas, string CaFingerprint, IReadOnlyList<CertificateId> Ids, DateTimeOffset NotAfter);
