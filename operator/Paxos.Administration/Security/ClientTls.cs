using System.Net.Security;
using System.Security.Authentication;
using System.Security.Cryptography.X509Certificates;
using Paxos.Administration.Reporting;
using Paxos.Api.Certificates;
using Paxos.Deployment.Certificates;

namespace Paxos.Administration.Security;

/// <summary>The client's side of TLS. Files are read again for each connection, so a long command outlives a renewal.</summary>
/// <param name="authorities">The CAs that sign servers' certificates; null: the system's.</param>
public sealed class ClientTls(SecretFile? authorities = null, SecretFile? certificate = null, SecretFile? key = null)
{
    private const string NotGrpc = "it speaks TLS but not gRPC; is it a client port (6001, 6002)";

    private volatile TlsMaterial material = new(authorities, certificate, key);

    /// <summary>The name that the server's certificate must have instead of the host that is dialled.</summary>
    public string? ServerName { get; init; }

    /// <summary>The URI that the certificate of a peer port must have. Such a certificate names no host.</summary>
    public string? ServerUri { get; init; }

    public bool SkipsVerification { get; init; }

    /// <summary>The prefix of the options that error messages recommend.</summary>
    public string OptionPrefix { get; init; } = "--";

    public CertificateFacts? Certificate => material.Certificate;

    public static ClientTls FromPem(string authorities, CertificatePair? pair = null, string? serverName = null) => new(
        new("the trusted CAs", authorities),
        pair is null ? null : new("the client certificate", pair.Certificate),
        pair is null ? null : new("the key", pair.Key))
    {
        ServerName = serverName,
    };

    /// <summary>Options for HTTPS requests to web pages.</summary>
    public SslClientAuthenticationOptions CreateOptions() => CreateOptions(_ => { });

    /// <summary>Makes the handshake for HTTP/2.</summary>
    /// <exception cref="IOException">It failed; the message is a clause about the server.</exception>
    public async Task AuthenticateAsync(SslStream stream, string host, CancellationToken cancellationToken)
    {
        var speaksTls = false;
        string? problem = null;
        var options = CreateOptions(found =>
        {
            speaksTls = true;
            problem = found;
        });
        options.TargetHost = ServerName ?? host;
        options.ApplicationProtocols = [SslApplicationProtocol.Http2];
        try
        {
            await stream.AuthenticateAsClientAsync(options, cancellationToken);
        }
        catch (Exception exception) when (exception is AuthenticationException or IOException)
        {
            // Up to TLS 1.2, a server rejects the client certificate with an alert before the server certificate is validated here.
            var cause = exception.GetBaseException().Message.TrimEnd('.');
            throw new IOException(problem ?? cause switch
            {
                _ when speaksTls || cause.Contains("certificate", StringComparison.Ordinal) => ExplainRefusal(),
                _ when cause.Contains("no application protocol", StringComparison.Ordinal) => NotGrpc,
                _ when cause.Contains("alert", StringComparison.Ordinal) => $"it refused the TLS handshake ({cause}); its log says why",
                _ => "it does not speak TLS; if it accepts plaintext, write http:// before it",
            });
        }

        if (stream.NegotiatedApplicationProtocol != SslApplicationProtocol.Http2)
        {
            throw new IOException(NotGrpc);
        }
    }

    /// <summary>Guesses why a server closed the connection after the handshake, since TLS gives no reason.</summary>
    public string ExplainRefusal()
    {
        const string Closed = "it closed the connection after the TLS handshake";
        if (material is not { Certificate: { } client, CertificateFile: { } file, AuthoritiesFile: var trusted })
        {
            return $"{Closed}; perhaps it wants a client certificate: {OptionPrefix}cert and {OptionPrefix}key";
        }

        var problem = FindValidityProblem(client)
            ?? client.Profile.Usages.HasFlag(CertificateUsages.Client) switch
            {
                false => "is not for clients; give a user's certificate",
                true when trusted is not null && !client.IsIssuedBy(trusted.Text, file.Text) =>
                    $"was issued by {Quote(client.Issuer)}, which is not in {trusted}; give one from a CA that the server trusts",
                true => $"is valid and was issued by {Quote(client.Issuer)}; the server's log says why",
            };
        return $"{Closed}: {file} ({Quote(client.Subject)}) {problem}";
    }

    private static string Quote(string name) => PrintableText.FromText(name);

    private static string? FindValidityProblem(CertificateFacts details)
    {
        if (DateTimeOffset.UtcNow > details.Validity.NotAfter)
        {
            return $"expired at {details.Validity.NotAfter:u}; renew it";
        }

        if (DateTimeOffset.UtcNow < details.Validity.NotBefore)
        {
            return $"is not valid before {details.Validity.NotBefore:u}; check the clocks";
        }

        return null;
    }

    private SslClientAuthenticationOptions CreateOptions(Action<string?> reportProblem)
    {
        var current = material = material.Refresh();
        return new()
        {
            CertificateChainPolicy = CertificateChain.CreatePolicy(),
            ClientCertificateContext = current.Context,

            // A resumed session would keep the certificates that it began with.
            AllowTlsResume = false,
            RemoteCertificateValidationCallback = (stream, presented, chain, _) =>
            {
                var problem = presented switch
                {
                    _ when SkipsVerification => null,
                    X509Certificate2 server when chain is not null => CheckChain(server, chain, current.Authorities)
                        ?? (ServerUri is null ? CheckName(server, ServerName ?? ((SslStream)stream).TargetHostName) : CheckUri(server)),
                    _ => "it presents no certificate",
                };
                reportProblem(problem);
                return problem is null;
            },
        };
    }

    private string? CheckUri(X509Certificate2 server) =>
        new CertificateFacts(server).Profile.Uris.Contains(ServerUri) ? null : $"its certificate lacks the URI {ServerUri}";

    private string? CheckChain(X509Certificate2 leaf, X509Chain presented, X509Certificate2Collection? trusted)
    {
        var intermediates = presented.ChainPolicy.ExtraStore;
        var cas = trusted ?? CertificateChain.SystemCas;
        var chainErrors = CertificateChain.Find(leaf, intermediates, cas, CertificateChain.ServerUsage, DateTimeOffset.UtcNow).Faults;
        if (chainErrors == X509ChainStatusFlags.NoError)
        {
            return null;
        }

        const X509ChainStatusFlags UntrustedIssuer = X509ChainStatusFlags.PartialChain | X509ChainStatusFlags.NotSignatureValid;
        var server = new CertificateFacts(leaf);
        var problem = (chainErrors & UntrustedIssuer) != 0
            ? $"was issued by {Quote(server.Issuer)}, whose root is not in {material.AuthoritiesFile?.ToString() ?? "the system's CAs"}; "
                + $"give the cluster's CA with {OptionPrefix}cacert"
            : FindValidityProblem(server) ?? $"is not valid for a server: {chainErrors}";
        return $"its certificate ({Quote(server.Subject)}) {problem}";
    }

    private string? CheckName(X509Certificate2 server, string host)
    {
        if (CertificateChain.IsValidFor(server, host))
        {
            return null;
        }

        // A peer port's certificate has a URI with the cluster's name instead of a host name. A client with an operator certificate accepts
        // any server whose URI has the same cluster prefix as its own.
        const string OperatorSuffix = $"{CertificateProfile.OperatorRole}/*";
        var names = new CertificateFacts(server).Profile;
        var operatorUris = (Certificate?.Profile.Uris ?? []).Where(uri => uri.EndsWith($"/{OperatorSuffix}", StringComparison.Ordinal));
        return operatorUris.Any(client => names.Uris.Any(uri => uri.StartsWith(client[..^OperatorSuffix.Length], StringComparison.Ordinal)))
            ? null
            : $"its certificate is for {Quote(string.Join(", ", names.Hosts.Concat(names.Uris).DefaultIfEmpty("no host")))}, "
                + $"not for {host}; connect by one of its names, or have this one added";
    }
}
