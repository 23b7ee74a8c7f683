using System.Net;
using System.Net.Security;
using System.Net.Sockets;
using System.Security.Authentication;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using System.Text;

namespace Paxos.Operator.Runtime.Tests;

/// <summary>A server on loopback with a certificate for one name, from an authority of its own. Its answer is always <c>{}</c>.</summary>
internal sealed class TlsServer : IAsyncDisposable
{
    public const string Name = "kubernetes";

    private readonly TcpListener listener = new(IPAddress.Loopback, 0);
    private readonly X509Certificate2 authority;
    private readonly X509Certificate2 certificate;
    private readonly Task serving;

    public TlsServer()
    {
        using var authorityKey = ECDsa.Create();
        var authorityRequest = new CertificateRequest("CN=authority", authorityKey, HashAlgorithmName.SHA256);
        authorityRequest.CertificateExtensions.Add(new X509BasicConstraintsExtension(true, false, 0, true));
        var (from, to) = (DateTimeOffset.UtcNow.AddDays(-1), DateTimeOffset.UtcNow.AddDays(1));
        authority = authorityRequest.CreateSelfSigned(from, to);

        using var key = ECDsa.Create();
        var request = new CertificateRequest("CN=server", key, HashAlgorithmName.SHA256);
        var names = new SubjectAlternativeNameBuilder();
        names.AddDnsName(Name);
        request.CertificateExtensions.Add(names.Build());
        using var signed = request.Create(authority, from.AddHours(1), to.AddHours(-1), [1, 2, 3]);
        certificate = signed.CopyWithPrivateKey(key);
        listener.Start();
        serving = ServeAsync();
    }

    public string Address => $"https://127.0.0.1:{((IPEndPoint)listener.LocalEndpoint).Port}";

    /// <summary>The authority's certificate as kubeconfigs hold it.</summary>
    public string AuthorityData => Convert.ToBase64String(Encoding.ASCII.GetBytes(authority.ExportCertificatePem()));

    /// <summary>The last client's request, and the server name that it used.</summary>
    public (string? ServerName, string Head) LastRequest { get; private set; }

    public async ValueTask DisposeAsync()
    {
        listener.Dispose();
        await serving;
        certificate.Dispose();
        authority.Dispose();
    }

    private async Task ServeAsync()
    {
        while (true)
        {
            try
            {
                using var client = await listener.AcceptTcpClientAsync();
                await AnswerAsync(client);
            }
            catch (Exception failure) when (failure is AuthenticationException or IOException)
            {
                // This client did not like the certificate; the next one may.
            }
            catch (Exception failure) when (failure is SocketException or InvalidOperationException)
            {
                return;
            }
        }
    }

    private async Task AnswerAsync(TcpClient client)
    {
        await using var secure = new SslStream(client.GetStream());
        await secure.AuthenticateAsServerAsync(certificate);
        using var reader = new StreamReader(secure, leaveOpen: true);
        var head = new StringBuilder();
        while (await reader.ReadLineAsync() is { Length: > 0 } line)
        {
            head.Append(line).Append('\n');
        }

        LastRequest = (secure.TargetHostName, head.ToString());
        await secure.WriteAsync("HTTP/1.1 200 OK\r\nContent-Length: 2\r\nConnection: close\r\n\r\n{}"u8.ToArray());
    }
}
