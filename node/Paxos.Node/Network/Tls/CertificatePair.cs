using System.Net.Security;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using Paxos.Api.Certificates;
using Paxos.Node.Settings;

namespace Paxos.Node.Network.Tls;

/// <summary>One of the node's own certificates, with its key.</summary>
/// <param name="name">The pair's name in the status and in metrics.</param>
/// <param name="rules">What it needs for its job; null if nothing is checked.</param>
internal sealed class CertificatePair(string name, PairOptions options, PairRules? rules, TimeProvider timeProvider)
    : WatchedFiles([options.Certificate, options.Key])
{
    private volatile LoadedCertificate? current;

    public string Name => name;

    public LoadedCertificate Current => current ?? throw new InvalidOperationException($"{File} is not loaded.");

    public override string Summary => $"serial {Current.Serial}, valid until {CertificateNames.Format(Current.NotAfter)}";

    /// <summary>Also warns if the certificate has a fault, is not valid, or is in the last third of its lifetime.</summary>
    public override string? FindWarning()
    {
        var loaded = Current;
        var now = timeProvider.GetUtcNow();
        return base.FindWarning() ?? TlsRefusal.ForTime($"The certificate of {File}", loaded.NotBefore, loaded.NotAfter, now)?.Text
            ?? (loaded.Faults.FirstOrDefault(fault => rules!.Persists(fault, loaded.Context)) is { } known
                ? $"{File} is in use, but the other end may refuse it. {known.Text}"
                : null)
            ?? (loaded.NotAfter - now < (loaded.NotAfter - loaded.NotBefore) / 3
                ? $"The certificate of {File} expires at {CertificateNames.Format(loaded.NotAfter)}. Renew it; the node needs no restart."
                : null);
    }

    protected override void Apply(IReadOnlyList<FileContent> contents, bool isFirst)
    {
        var intermediates = contents[0].ToCertificates();
        using var leaf = intermediates[0];
        intermediates.RemoveAt(0);

        var faults = rules?.Check(leaf, intermediates).ToList() ?? [];
        RefuseNew(faults);

        // An expired certificate is accepted at startup only: the node's other ports may work, and a renewed file is reloaded.
        var now = timeProvider.GetUtcNow();
        Refuse(isFirst ? null : ChainOf(leaf, intermediates)
            .Select(one => TlsRefusal.ForTime($"The certificate '{one.Subject}'", one.NotBefore, one.NotAfter, now)?.Text)
            .FirstOrDefault(text => text is not null));

        // The previous context is not disposed, because handshakes in flight still use it.
        var context = SslStreamCertificateContext.Create(WithPrivateKey(leaf, File, contents[1]), intermediates, offline: true);
        if (rules?.TryHandshake(context) is { } failure)
        {
            faults.Add(failure);
            RefuseNew(faults);
        }

        current = new LoadedCertificate(
            context, leaf.SerialNumber, leaf.Fingerprint(), leaf.NotBefore.ToUniversalTime(), leaf.NotAfter.ToUniversalTime(), faults);
    }

    /// <summary>The certificate and its issuers in the same file.</summary>
    public static IReadOnlyList<X509Certificate2> ChainOf(X509Certificate2 leaf, X509Certificate2Collection intermediates) =>
        CertificateChain.Find(leaf, intermediates, [.. intermediates.TakeLast(1)], usage: null, now: null) is { IsValid: true } chain
            ? chain.Certificates
            : [leaf];

    /// <exception cref="TlsFileException">The key is unreadable, or does not match.</exception>
    public static X509Certificate2 WithPrivateKey(X509Certificate2 leaf, SettingFile file, FileContent key)
    {
        const string Expected = "a private key in PEM (-----BEGIN PRIVATE KEY-----)";
        var text = key.ToText(Expected);
        try
        {
            return X509Certificate2.CreateFromPem(leaf.ExportCertificatePem(), text);
        }
        catch (Exception failure) when (failure is CryptographicException or ArgumentException)
        {
            if (!text.Contains("PRIVATE KEY-----", StringComparison.Ordinal))
            {
                throw new TlsFileException($"{key.File} must have {Expected}. It has none.");
            }

            if (text.Contains("ENCRYPTED", StringComparison.Ordinal))
            {
                throw new TlsFileException($"{key.File} is encrypted. Decrypt it with 'openssl pkey'.");
            }

            throw new TlsFileException($"{key.File} is not the RSA or ECDSA key of '{leaf.Subject}', the first certificate in {file}. "
                + "Use a matching certificate and key.");
        }
    }

    // A renewal may keep a fault of the certificate in use. Refusing it would only let that one expire.
    private void RefuseNew(List<PairFault> faults) =>
        Refuse(faults.Find(fault => current?.Faults.All(known => known.Rule != fault.Rule) ?? fault.StopsStart)?.Text);

    private void Refuse(string? reason)
    {
        if (reason is not null)
        {
            throw new TlsFileException($"{File} cannot be used. {reason}");
        }
    }
}

/// <summary>A certificate that is ready for handshakes.</summary>
internal sealed record LoadedCertificate(
    SslStreamCertificateContext Context,
    string Serial,
    string Fingerprint,
    DateTimeOffset NotBefore,
    DateTimeOffset NotAfter,
    IReadOnlyList<PairFault> Faults);
