using System.Net;
using System.Net.Sockets;
using System.Text.Json;
using Grpc.Core;
using Grpc.Net.Client;
using Paxos.Node.Protos;
using Paxos.Operator.Api.Nodes;
using Paxos.Operator.Planning.Observing;
using k8s.Models;

namespace Paxos.Operator.Clusters;

/// <summary>Connects to nodes by the addresses of their pods, so that it does not depend on DNS.</summary>
internal sealed class NodeProbe : INodeProbe, IDisposable
{
    /// <summary>A node responds in milliseconds, and all nodes of a cluster are queried at once.</summary>
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(2);

    /// <summary>A hundred times the size of a usual status, which names every member of the cluster.</summary>
    private const int StatusBytesMax = 1 << 20;

    /// <summary>For all clusters together.</summary>
    private const int ConcurrentRequestsMax = 64;

    private readonly SemaphoreSlim concurrency = new(ConcurrentRequestsMax);
    private readonly HttpClient client = new(new SocketsHttpHandler
    {
        UseProxy = false,
        AllowAutoRedirect = false,
        ConnectTimeout = Timeout,

        // No connection is reused: requests to a node are rare, and its address may soon belong to another pod.
        PooledConnectionLifetime = TimeSpan.Zero,
    })
    {
        Timeout = Timeout,
        MaxResponseContentBufferSize = StatusBytesMax,
    };

    public async Task<IReadOnlyList<NodeReport>> ReadStatusAsync(IReadOnlyList<V1Pod> pods, CancellationToken cancellationToken)
    {
        var reports = await Task.WhenAll(pods.Select(pod => ReadStatusAsync(pod, cancellationToken)));
        return [.. reports.OfType<NodeReport>()];
    }

    public async Task TransferLeadershipAsync(V1Pod leader, string target, CancellationToken cancellationToken)
    {
        // The channel configures its handler, which must not have been used before.
        using var channel = GrpcChannel.ForAddress(
            new Uri($"http://{HostOf(leader)}:{NodeImage.PeerPort}"),
            new GrpcChannelOptions
            {
                HttpHandler = new SocketsHttpHandler { UseProxy = false, ConnectTimeout = Timeout },
                DisposeHttpClient = true,
            });
        try
        {
            await new Admin.AdminClient(channel).HandOverAsync(
                new HandOverRequest { Target = target }, deadline: DateTime.UtcNow + Timeout, cancellationToken: cancellationToken);
        }
        catch (RpcException failure)
        {
            throw new ActionFailedException($"{leader.Metadata.Name} does not hand over to {target}: {failure.Status.Detail}", failure);
        }
    }

    public void Dispose()
    {
        client.Dispose();
        concurrency.Dispose();
    }

    private async Task<NodeReport?> ReadStatusAsync(V1Pod pod, CancellationToken cancellationToken)
    {
        if (string.IsNullOrEmpty(pod.Status?.PodIP))
        {
            return null;
        }

        await concurrency.WaitAsync(cancellationToken);
        try
        {
            return NodeReport.Parse(await client.GetStringAsync(
                new Uri($"http://{HostOf(pod)}:{NodeImage.WebPort}/status.json"), cancellationToken));
        }
        catch (Exception failure) when (
            failure is HttpRequestException or JsonException
            || (failure is OperationCanceledException && !cancellationToken.IsCancellationRequested))
        {
            // The planner reports a node without a status.
            return null;
        }
        finally
        {
            concurrency.Release();
        }
    }

    private static string HostOf(V1Pod pod) =>
        IPAddress.TryParse(pod.Status.PodIP, out var address) && address.AddressFamily == AddressFamily.InterNetworkV6
            ? $"[{address}]"
            : pod.Status.PodIP;
}

/// <summary>Sends requests to the nodes themselves.</summary>
internal interface INodeProbe
{
    /// <summary>Reads the status of the nodes in these pods. Nodes that do not respond in time are left out.</summary>
    public Task<IReadOnlyList<NodeReport>> ReadStatusAsync(IReadOnlyList<V1Pod> pods, CancellationToken cancellationToken);

    /// <summary>Requests the leader to transfer its leadership to the node <paramref name="target"/>.</summary>
    /// <exception cref="ActionFailedException">It does not lead, no node can take over, or it does not respond.</exception>
    public Task TransferLeadershipAsync(V1Pod leader, string target, CancellationToken cancellationToken);
}
