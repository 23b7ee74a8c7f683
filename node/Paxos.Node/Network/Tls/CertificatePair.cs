using System.Net.Security;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using Paxos.Node.Settings;

namespace Paxos.Node.Network.Tls;

/// <summary>One of the node's own certificates, with its key.</summary>
/// <param name="name">The pair's name in the status and in metrics.</param>
/// <param name="findFault">Given the certificate and its intermediates, says why this node cannot use them; null if it can.</param>
internal sealed class CertificatePair(
    string name, PairOptions options, Func<X509Certificate2, X509Certificate2Collection, string?> findFault, TimeProvider timeProvider)
    : WatchedFiles([options.Certificate, options.Key])
{
    private volatile LoadedCertificate? current;

    public string Name => name;

    public LoadedCertificate Current => current ?? throw new InvalidOperationException($"{File} is not loaded.");

    public override string Summary => $"serial {Current.Serial}, valid until {CertificateNames.Format(Current.NotAfter)}";

    /// <summary>Also warns if the certificate is not valid, or is in the last third of its lifetime.</summary>
    public override string? FindWarning()
    {
        var loaded = Current;
        var now = timeProvider.GetUtcNow();
        return base.FindWarning() ?? TlsRefusal.ForTime($"The certificate of {File}", loaded.NotBefore, loaded.NotAfter, now)?.Text
            ?? (loaded.NotAfter - now < (loaded.NotAfter - loaded.NotBefore) / 3
                ? $"The certificate of {File} expires at {CertificateNames.Format(loaded.NotAfter)}. Renew it; the node needs no restart."
                : null);
    }

    protected override void Apply(IReadOnlyList<FileContent> contents, bool isFirst)
    {
        var intermediates = contents[0].ToCertificates();
        using var leaf = intermediates[0];
        intermediates.RemoveAt(0);

        // An expired certificate is accepted at startup only: the node's other ports may work, and a renewed file is reloaded.
        var fault = findFault(leaf, intermediates)
            ?? (isFirst ? null : TlsRefusal.ForTime("It", leaf.NotBefore, leaf.NotAfter, timeProvider.GetUtcNow())?.Text);
        if (fault is not null)
        {
            throw new TlsFileException($"{File} cannot be used. {fault}");
        }

        // The previous context is not disposed, because handshakes in flight still use it.
        var context = SslStreamCertificateContext.Create(WithPrivateKey(leaf, File, contents[1]), intermediates, offline: true);
        current = new LoadedCertificate(
            context, leaf.SerialNumber, leaf.Fingerprint(), leaf.NotBefore.ToUniversalTime(), leaf.NotAfter.ToUniversalTime());
    }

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
}

/// <summary>A certificate that is ready for handshakes.</summary>
internal sealed record LoadedCertificate(
    SslStreamCertificateContext Context, string Serial, string Fingerprint, DateTimeOffset NotBefore, DateTimeOffset NotAfter);
