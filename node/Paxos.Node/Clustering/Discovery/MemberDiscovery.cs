using System.Net.Security;
using Grpc.Core;
using Grpc.Net.Client;
using Paxos.Api.Certificates;
using Paxos.Api.Network;
using Paxos.Node.Network.Tls;
using Paxos.Node.Protos.Etcd;
using Paxos.Node.Settings.Etcd;

namespace Paxos.Node.Clustering.Discovery;

/// <summary>Finds the members of a new cluster through a discovery service: any running store with etcd's API.</summary>
/// <param name="progress">Gets a line whenever the reason for waiting changes.</param>
internal sealed class MemberDiscovery(DiscoveryOptions options, TextWriter progress, TimeProvider timeProvider)
{
    /// <summary>The limit of consecutive failures: at least two minutes, in case the discovery service is still starting too.</summary>
    private const int FailuresMax = 240;

    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(500);

    private string lastReportedLine = string.Empty;
    private int failures;

    /// <summary>Registers this member and waits for the others, as long as the service responds.</summary>
    /// <returns>A value for <c>--initial-cluster</c>.</returns>
    /// <exception cref="DiscoveryException">The service refuses, or does not respond.</exception>
    /// <exception cref="TlsFileException">A file for TLS cannot be used.</exception>
    public async Task<string> FindAsync(string name, string url, CancellationToken cancellationToken)
    {
        using var handler = new SocketsHttpHandler
        {
            UseProxy = false,
            ConnectTimeout = options.DialTimeout,
            ConnectCallback = SocketDialler.ConnectAsync,
            SslOptions = CreateTls(),
        };
        for (var attempt = 0; ; attempt++)
        {
            var endpoint = options.Endpoints[attempt % options.Endpoints.Count];
            using var channel = GrpcChannel.ForAddress(endpoint, new() { HttpClient = new HttpClient(handler, disposeHandler: false) });
            try
            {
                return await WaitForMembersAsync(channel, name, url, cancellationToken);
            }
            catch (RpcException failure)
            {
                var reason = $"The discovery service at {endpoint} fails: {failure.Status.Detail.TrimEnd('.')}.";
                if (++failures == FailuresMax
                    || failure.StatusCode is StatusCode.InvalidArgument or StatusCode.PermissionDenied or StatusCode.Cancelled)
                {
                    throw new DiscoveryException(
                        $"{reason} Check --discovery-endpoints, and the --discovery-* flags for the user and certificates.");
                }

                Report($"{reason} Trying again.");
                await Task.Delay(Interval, timeProvider, cancellationToken);
            }
        }
    }

    private async Task<string> WaitForMembersAsync(GrpcChannel channel, string name, string url, CancellationToken cancellationToken)
    {
        var registry = new DiscoveryRegistry(new KV.KVClient(channel), options.Token);
        var headers = await LogInAsync(channel, cancellationToken);
        while (true)
        {
            var (size, members) = await registry.RegisterAsync(name, url, CreateCall(headers, cancellationToken));
            failures = 0;
            Report($"{members.Count} of {size} members have registered at the discovery service: {string.Join(", ", members)}.");
            if (members.Count == size)
            {
                return string.Join(',', members);
            }

            await Task.Delay(Interval, timeProvider, cancellationToken);
        }
    }

    private async Task<Metadata> LogInAsync(GrpcChannel channel, CancellationToken cancellationToken)
    {
        var login = new AuthenticateRequest { Name = options.User, Password = options.Password };
        try
        {
            return login.Name.Length == 0 ? []
                : [new("token", (await new Auth.AuthClient(channel).AuthenticateAsync(login, CreateCall([], cancellationToken))).Token)];
        }
        catch (RpcException failure) when (failure.StatusCode == StatusCode.FailedPrecondition)
        {
            // Authentication is not enabled there.
            return [];
        }
    }

    private CallOptions CreateCall(Metadata headers, CancellationToken cancellationToken) =>
        new(headers, timeProvider.GetUtcNow().UtcDateTime + options.RequestTimeout, cancellationToken);

    private SslClientAuthenticationOptions CreateTls()
    {
        var tls = new SslClientAuthenticationOptions();
        CertificateChain.TrustOnly(tls, options.CaFile is { } caFile ? FileContent.Read(caFile).ToCertificates() : null, timeProvider);
        if (options.SkipsVerification)
        {
            tls.RemoteCertificateValidationCallback = (_, shown, _, _) => shown is not null;
        }

        if (options.Pair is { } files)
        {
            var pair = new CertificatePair("discovery", files, rules: null, timeProvider);
            pair.Load();
            tls.ClientCertificateContext = pair.Current.Context;
        }

        return tls;
    }

    private void Report(string line)
    {
        if (line != lastReportedLine)
        {
            lastReportedLine = line;
            progress.WriteLine($"paxos-node: {line.ReplaceLineEndings(" ")}");
        }
    }
}
