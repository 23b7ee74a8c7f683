using System.Net.Security;
using System.Security.Cryptography.X509Certificates;
using dotnet_etcd;
using Grpc.Core;
using Grpc.Net.Client;

namespace Samples;

/// <summary>Connects to the store, and repeats calls that may be repeated.</summary>
internal static class Store
{
    /// <summary>The end of an attempt that begins now.</summary>
    public static DateTime Deadline => DateTime.UtcNow.AddSeconds(2);

    public static EtcdClient Connect()
    {
        var endpoints = (Environment.GetEnvironmentVariable("ETCD_ENDPOINTS") ?? "localhost:6001,localhost:6002").Split(',')
            .Select(endpoint => endpoint.Split("://")[^1])
            .ToArray();
        var ca = Environment.GetEnvironmentVariable("ETCD_CACERT");
        var client = new EtcdClient(
            string.Join(',', endpoints.Select(endpoint => $"{(ca is null ? "http" : "https")}://{endpoint}")),
            configureSslOptions: ca is null ? null : options => Trust(options, ca),
            // The client verifies the certificates of all endpoints against this one name.
            serverName: endpoints[0][..endpoints[0].LastIndexOf(':')],
            configureChannelOptions: Configure);
        if (Environment.GetEnvironmentVariable("ETCD_USER") is { } user)
        {
            client.SetCredentials(user, Environment.GetEnvironmentVariable("ETCD_PASSWORD"));
        }

        return client;
    }

    /// <summary>Repeats a call until it completes or is cancelled. The call must be idempotent.</summary>
    public static async Task<T> RetryAsync<T>(Func<Task<T>> call, CancellationToken cancellationToken)
    {
        while (true)
        {
            cancellationToken.ThrowIfCancellationRequested();
            try
            {
                return await call();
            }
            catch (Exception error) when (IsTransient(error))
            {
                cancellationToken.ThrowIfCancellationRequested();
                Console.Error.WriteLine(error.Message);
                await Task.Delay(200, cancellationToken);
            }
        }
    }

    // The client reports a deadline that has passed as a cancellation. A write to a stream whose connection breaks has no gRPC status, and
    // throws what the transport threw.
    private static bool IsTransient(Exception error) =>
        error is OperationCanceledException or IOException or HttpRequestException or ObjectDisposedException
        || error is RpcException
        {
            StatusCode: StatusCode.Unavailable or StatusCode.DeadlineExceeded or StatusCode.Cancelled or StatusCode.Internal
                or StatusCode.Unauthenticated,
        }
        or RpcException { Status.Detail: "etcdserver: too many requests" };

    private static void Trust(SslClientAuthenticationOptions options, string ca)
    {
        var policy = new X509ChainPolicy { TrustMode = X509ChainTrustMode.CustomRootTrust, RevocationMode = X509RevocationMode.NoCheck };
        policy.CustomTrustStore.ImportFromPemFile(ca);
        options.CertificateChainPolicy = policy;
    }

    private static void Configure(GrpcChannelOptions options)
    {
        // The default grows to two minutes, which is longer than a lease.
        options.MaxReconnectBackoff = TimeSpan.FromSeconds(1);
        options.MaxReceiveMessageSize = null;

        // By default the client repeats every call, also a write that may have been executed.
        options.ServiceConfig!.MethodConfigs.Clear();
    }
}
