using System.Net;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using System.Text;

namespace Paxos.ControlPlane.Starting;

/// <summary>The certificate of a control plane's loopback address, and the token of its administrator.</summary>
internal sealed class Credentials : IDisposable
{
    public const string CertificateFile = "server.crt";

    /// <summary>The certificate's key, which also signs the tokens of service accounts.</summary>
    public const string KeyFile = "server.key";

    /// <summary>A name for which the server has another certificate. It shows that only to a caller who asks for the name.</summary>
    public const string ServerName = "kubernetes";

    public const string NamedCertificateFile = "named.crt";

    public const string TokensFile = "tokens.csv";

    /// <summary>Makes them, and writes their files into a folder.</summary>
    public Credentials(string folder)
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var request = new CertificateRequest("CN=control-plane", key, HashAlgorithmName.SHA256);
        var names = new SubjectAlternativeNameBuilder();
        names.AddIpAddress(IPAddress.Loopback);
        request.CertificateExtensions.Add(names.Build());
        request.CertificateExtensions.Add(X509BasicConstraintsExtension.CreateForCertificateAuthority());
        Certificate = request.CreateSelfSigned(DateTimeOffset.UtcNow.AddHours(-1), DateTimeOffset.UtcNow.AddDays(30));
        File.WriteAllText(Path.Combine(folder, CertificateFile), Certificate.ExportCertificatePem());
        File.WriteAllText(Path.Combine(folder, KeyFile), key.ExportECPrivateKeyPem());
        File.WriteAllText(Path.Combine(folder, TokensFile), $"{Token},admin,admin,system:masters\n");
        File.WriteAllText(Path.Combine(folder, NamedCertificateFile), Issue($"CN={ServerName}", key, ServerName));
    }

    /// <summary>With its key.</summary>
    public X509Certificate2 Certificate { get; }

    /// <summary>The certificate as kubeconfigs and webhooks name their authority.</summary>
    public string AuthorityData => Convert.ToBase64String(Encoding.ASCII.GetBytes(Certificate.ExportCertificatePem()));

    public string Token { get; } = RandomNumberGenerator.GetHexString(32);

    /// <summary>Issues a certificate that the server accepts from a client, as PEM.</summary>
    /// <param name="subject">Its CN is the user, and its O the group.</param>
    /// <param name="host">The name of a server's certificate.</param>
    public string Issue(string subject, ECDsa key, string? host = null)
    {
        var request = new CertificateRequest(subject, key, HashAlgorithmName.SHA256);
        if (host is not null)
        {
            var names = new SubjectAlternativeNameBuilder();
            names.AddDnsName(host);
            request.CertificateExtensions.Add(names.Build());
        }

        using var issued = request.Create(Certificate, Certificate.NotBefore, Certificate.NotAfter, RandomNumberGenerator.GetBytes(8));
        return issued.ExportCertificatePem();
    }

    /// <inheritdoc/>
    public void Dispose() => Certificate.Dispose();
}
