using System.Collections.Concurrent;
using System.Security.Cryptography;
using k8s.Models;
using Paxos.Deployment;
using Paxos.Deployment.Certificates;

namespace Paxos.Operator.Planning.Observing;

/// <summary>One version of a Secret. It caches parsed values, because parsing a private key takes longer than planning a cluster.</summary>
public sealed class StoredSecret(V1Secret secret)
{
    /// <summary>The default base name of a certificate and key pair in a Secret: <c>tls.crt</c> and <c>tls.key</c>.</summary>
    public const string MainPair = "tls";

    // Concurrent, because the status requests to all nodes run in parallel and read the same Secrets.
    private readonly ConcurrentDictionary<string, IReadOnlyList<CertificateFacts>> bundles = [];
    private readonly ConcurrentDictionary<string, StoredPair?> pairs = [];

    public V1Secret Secret => secret;

    /// <summary>Returns a value; null if it is missing, empty or binary.</summary>
    public string? Text(string key) =>
        secret.Data?.TryGetValue(key, out var value) == true && SecretText.Decode(value ?? []) is { Length: > 0 } text ? text : null;

    /// <summary>Returns a value without its trailing newline; null if it is otherwise empty.</summary>
    public string? Password(string key = ClusterSecrets.PasswordKey) => Text(key)?.TrimEnd('\n') is { Length: > 0 } text ? text : null;

    /// <summary>Returns the certificates of a value; none if it is missing or malformed.</summary>
    public IReadOnlyList<CertificateFacts> Bundle(string key) =>
        bundles.TryGetValue(key, out var cached)
            ? cached
            : bundles[key] = ParseOrNull(() => CertificateFacts.ReadAll(Text(key) ?? "")) ?? [];

    /// <summary>Returns NAME.crt and NAME.key; null if one is missing or malformed, or they do not match.</summary>
    public StoredPair? Pair(string name = MainPair) => pairs.TryGetValue(name, out var cached) ? cached : pairs[name] = ParseOrNull(() =>
    {
        if (Text($"{name}.crt") is not { } certificate || Text($"{name}.key") is not { } key)
        {
            return null;
        }

        var pair = new CertificatePair(certificate, key);
        using var loaded = pair.Load();
        var issuers = Bundle(Text(StoredPair.IssuerKey(name)) is null ? ClusterSecrets.AuthorityKey : StoredPair.IssuerKey(name));
        return new StoredPair(pair, new CertificateFacts(loaded), issuers);
    });

    private static T? ParseOrNull<T>(Func<T?> parse)
        where T : class
    {
        try
        {
            return parse();
        }
        catch (CryptographicException)
        {
            return null;
        }
    }
}

/// <summary>A certificate with its key, and the CAs that its Secret names for it.</summary>
public sealed class StoredPair(CertificatePair pair, CertificateFacts facts, IReadOnlyList<CertificateFacts> issuers)
{
    private bool? isChained;

    public CertificatePair Pair => pair;

    public CertificateFacts Facts => facts;

    public IReadOnlyList<CertificateFacts> Issuers => issuers;

    /// <summary>Whether the certificate chains to one of <see cref="Issuers"/>.</summary>
    public bool IsChained => isChained ??= issuers.Count > 0 && facts.IsIssuedBy(issuers.ToBundle(), pair.Certificate);

    /// <summary>Returns the Secret key that stores a pair's CA certificates, from which a lost trust bundle is rebuilt.</summary>
    public static string IssuerKey(string pair) => $"{pair}.issuer";
}

public static class CertificateBundles
{
    /// <summary>Returns the certificates as PEM, each once, in an order that does not depend on the given one.</summary>
    public static string ToBundle(this IEnumerable<CertificateFacts> certificates) =>
        string.Concat(certificates.Select(one => one.Pem).Distinct().Order(StringComparer.Ordinal));

    public static bool Has(this IEnumerable<CertificateFacts> bundle, CertificateFacts certificate) =>
        bundle.Any(one => one.Fingerprint == certificate.Fingerprint);
}
