using System.Net.Security;
using System.Security.Authentication;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;

namespace Paxos.Api.Certificates;

/// <summary>
/// Builds and validates a certificate chain by Go's rules, as etcd and Kubernetes do: any trusted certificate ends a chain, even an
/// intermediate, and every issuer with the right name is tried. .NET requires a self-signed root, and tries only one issuer.
/// </summary>
/// <param name="Certificates">The leaf first; empty if no sequence of issuer names leads to a trusted certificate.</param>
/// <param name="Faults">Why it must not be trusted.</param>
public sealed record CertificateChain(IReadOnlyList<X509Certificate2> Certificates, X509ChainStatusFlags Faults)
{
    /// <summary>The maximum number of issuers tried for one leaf, as in Go, because the peer controls the intermediates.</summary>
    private const int IssuersMax = 100;

    private const X509ChainStatusFlags DateOrUsageFaults = X509ChainStatusFlags.NotTimeValid | X509ChainStatusFlags.NotValidForUsage;

    private static readonly Lazy<X509Certificate2Collection> SystemStore = new(() =>
    {
        using var store = new X509Store(StoreName.Root, StoreLocation.LocalMachine, OpenFlags.ReadOnly);
        return store.Certificates;
    });

    /// <summary>The CAs that the system trusts. As in Go, they are read once.</summary>
    public static X509Certificate2Collection SystemCas => SystemStore.Value;

    public static Oid ServerUsage { get; } = new("1.3.6.1.5.5.7.3.1", "serverAuth");

    public static Oid ClientUsage { get; } = new("1.3.6.1.5.5.7.3.2", "clientAuth");

    public bool IsValid => Faults == X509ChainStatusFlags.NoError;

    /// <summary>Whether the chain is valid apart from validity dates and key usages.</summary>
    public bool IsSigned => (Faults & ~DateOrUsageFaults) == X509ChainStatusFlags.NoError;

    /// <summary>Returns a valid chain if there is one; otherwise prefers a chain whose only faults are dates or key usages.</summary>
    /// <param name="usage">Null: any.</param>
    /// <param name="now">Null: dates are not checked.</param>
    public static CertificateChain Find(
        X509Certificate2 leaf,
        X509Certificate2Collection intermediates,
        X509Certificate2Collection trusted,
        Oid? usage,
        DateTimeOffset? now)
    {
        var best = new CertificateChain([], X509ChainStatusFlags.PartialChain);
        var paths = new Queue<X509Certificate2[]>([[leaf]]);
        for (var issuersTried = 0; !best.IsValid && paths.TryDequeue(out var path);)
        {
            if (trusted.Any(one => IsSame(one, path[^1])))
            {
                var found = new CertificateChain(path, ChainRules.Check(path, usage, now));
                best = found.IsValid || !best.IsSigned ? found : best;
                continue;
            }

            var issuers = trusted.Concat(intermediates).Where(one =>
                one.SubjectName.RawData.SequenceEqual(path[^1].IssuerName.RawData) && !path.Any(used => IsSame(used, one)));
            foreach (var issuer in issuers.TakeWhile(_ => ++issuersTried <= IssuersMax))
            {
                paths.Enqueue([.. path, issuer]);
            }
        }

        return best;
    }

    /// <summary>A policy for a handshake that leaves the verdict to a callback: it trusts nobody and never uses the network.</summary>
    public static X509ChainPolicy CreatePolicy() => new()
    {
        TrustMode = X509ChainTrustMode.CustomRootTrust,
        RevocationMode = X509RevocationMode.NoCheck,
        DisableCertificateDownloads = true,
    };

    /// <summary>
    /// A policy that trusts the system's CAs. It downloads no missing certificate, which would block the handshake's thread.
    /// </summary>
    public static X509ChainPolicy CreateSystemPolicy()
    {
        var policy = CreatePolicy();
        policy.TrustMode = X509ChainTrustMode.System;
        return policy;
    }

    /// <summary>Whether one of a certificate's alternative names matches a host name or an IP address.</summary>
    public static bool IsValidFor(X509Certificate2 leaf, string host) => GeneralName.AlternativesOf(leaf).Any(name => name.Matches(host));

    /// <summary>Makes a client accept only servers with a matching host name and a valid chain to a trusted certificate.</summary>
    /// <param name="trusted">Null: the system's CAs.</param>
    public static void TrustOnly(SslClientAuthenticationOptions options, X509Certificate2Collection? trusted, TimeProvider timeProvider)
    {
        options.CertificateChainPolicy = CreatePolicy();
        options.RemoteCertificateValidationCallback = (stream, presented, sent, errors) =>
        {
            if (presented is not X509Certificate2 leaf)
            {
                return false;
            }

            var chain = Find(leaf, sent?.ChainPolicy.ExtraStore ?? [], trusted ?? SystemCas, ServerUsage, timeProvider.GetUtcNow());

            // The runtime falls back to the common name, as the Go of etcd 3.4 did. Name constraints do not bind that, so they forbid it.
            var isNamed = leaf.Extensions[GeneralName.AlternativesOid] is null
                ? !errors.HasFlag(SslPolicyErrors.RemoteCertificateNameMismatch)
                    && chain.Certificates.All(one => one.Extensions[NameConstraints.ExtensionOid] is null)
                : IsValidFor(leaf, ((SslStream)stream).TargetHostName);

            // Returning false would lose the reason.
            var reason = isNamed ? $"{chain.Faults}" : nameof(SslPolicyErrors.RemoteCertificateNameMismatch);
            return isNamed && chain.IsValid ? true : throw new AuthenticationException($"The remote certificate is invalid: {reason}.");
        };
    }

    internal static bool IsSame(X509Certificate2 one, X509Certificate2 other) =>
        one.RawDataMemory.Span.SequenceEqual(other.RawDataMemory.Span);
}
