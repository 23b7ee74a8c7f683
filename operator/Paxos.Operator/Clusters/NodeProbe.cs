using System.Net;
using System.Text;
using System.Text.Json;
using Grpc.Core;
using k8s.Models;
using Paxos.Api.Status;
using Paxos.Deployment;
using Paxos.Deployment.Changing;
using Paxos.Deployment.Nodes;
using Paxos.Node.Protos;
using Paxos.Operator.Planning.Actions;
using Paxos.Operator.Planning.Observing;

namespace Paxos.Operator.Clusters;

/// <summary>Sends status and admin requests to the nodes' web and peer ports.</summary>
internal sealed class NodeProbe : INodeProbe, IDisposable
{
    private static readonly TimeSpan Timeout = NodeConnection.Timeout;

    /// <summary>A membership change gets a longer timeout, because it waits for disk writes.</summary>
    private static readonly TimeSpan ChangeTimeout = TimeSpan.FromSeconds(10);

    /// <summary>A hundred times the size of a usual status, which names every member of the cluster.</summary>
    private const int StatusBytesMax = 1 << 20;

    /// <summary>The limit on concurrent status requests, across all clusters.</summary>
    private const int ConcurrentRequestsMax = 64;

    private readonly SemaphoreSlim concurrency = new(ConcurrentRequestsMax);

    public async Task<IReadOnlyList<NodeReport>> ReadStatusAsync(
        IReadOnlyList<V1Pod> pods, ObservedSecrets secrets, CancellationToken cancellationToken)
    {
        var reports = await Task.WhenAll(pods.Select(pod => ReadStatusAsync(pod, secrets, cancellationToken)));
        return [.. reports.OfType<NodeReport>()];
    }

    public async Task TransferLeadershipAsync(V1Pod leader, string target, ObservedSecrets secrets, CancellationToken cancellationToken)
    {
        using var connection = new NodeConnection(leader, NodeImage.PeerPort, secrets);
        try
        {
            await new Admin.AdminClient(connection.Channel).HandOverAsync(
                new HandOverRequest { Target = target }, deadline: DateTime.UtcNow + Timeout, cancellationToken: cancellationToken);
        }
        catch (RpcException failure)
        {
            throw new ActionFailedException(
                $"{leader.Metadata.Name} failed to transfer leadership to {target}: {failure.Status.Detail}", failure);
        }
    }

    public async Task<AcceptorsReport?> ReadAcceptorsAsync(V1Pod leader, ObservedSecrets secrets, CancellationToken cancellationToken)
    {
        using var connection = new NodeConnection(leader, NodeImage.PeerPort, secrets);
        try
        {
            var state = await new Acceptors.AcceptorsClient(connection.Channel).GetAcceptorsAsync(
                new GetAcceptorsRequest(), deadline: DateTime.UtcNow + Timeout, cancellationToken: cancellationToken);
            return AcceptorsReport.From(state);
        }
        catch (RpcException)
        {
            // The planner changes no acceptors without the leader's report, and reports that where it matters.
            cancellationToken.ThrowIfCancellationRequested();
            return null;
        }
    }

    public async Task<bool> ChangeAcceptorsAsync(
        V1Pod leader, ChangeAcceptors change, ObservedSecrets secrets, CancellationToken cancellationToken)
    {
        using var connection = new NodeConnection(leader, NodeImage.PeerPort, secrets);
        try
        {
            await new Acceptors.AcceptorsClient(connection.Channel).ChangeAcceptorsAsync(
                new ChangeAcceptorsRequest { FromEpoch = (uint)change.FromEpoch, Names = { change.Names }, Replace = { change.Replace } },
                deadline: DateTime.UtcNow + ChangeTimeout,
                cancellationToken: cancellationToken);
            return true;
        }
        catch (RpcException failure) when (failure.StatusCode is StatusCode.Unavailable or StatusCode.DeadlineExceeded
            || failure.Trailers.GetValue("paxos-rule") is "NewestEpoch" or "OneAtATime")
        {
            // The outcome is unknown, the membership version (epoch) was stale, or another change is running. The next plan checks again.
            return false;
        }
        catch (RpcException failure)
        {
            throw new ActionFailedException($"{leader.Metadata.Name} refused {change.Subject}: {failure.Status.Detail}", failure);
        }
    }

    public void Dispose() => concurrency.Dispose();

    private async Task<NodeReport?> ReadStatusAsync(V1Pod pod, ObservedSecrets secrets, CancellationToken cancellationToken)
    {
        if (string.IsNullOrEmpty(pod.Status?.PodIP))
        {
            return null;
        }

        await concurrency.WaitAsync(cancellationToken);
        try
        {
            // Try both credentials: the password works if the nodes' CA is lost, and the certificate if the node has an outdated password.
            return await RequestStatusAsync(pod, secrets, showsCertificate: false, cancellationToken)
                ?? await RequestStatusAsync(pod, secrets, showsCertificate: true, cancellationToken);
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

    // Returns null if the node rejects the credentials.
    private static async Task<NodeReport?> RequestStatusAsync(
        V1Pod pod, ObservedSecrets secrets, bool showsCertificate, CancellationToken cancellationToken)
    {
        using var connection = new NodeConnection(pod, NodeImage.WebPort, secrets, showsCertificate);
        using var client = new HttpClient(connection.Handler) { Timeout = Timeout, MaxResponseContentBufferSize = StatusBytesMax };
        if (connection.IsTls && !showsCertificate && secrets.Own(secrets.Names.Web)?.Password() is { } password)
        {
            client.DefaultRequestHeaders.Authorization =
                new("Basic", Convert.ToBase64String(Encoding.UTF8.GetBytes($"{ClusterSecrets.WebUser}:{password}")));
        }

        using var response = await client.GetAsync(new Uri(connection.Address, "/status.json"), cancellationToken);
        return response.StatusCode is HttpStatusCode.Unauthorized or HttpStatusCode.TooManyRequests
            ? null
            : NodeReport.Parse(await response.EnsureSuccessStatusCode().Content.ReadAsStringAsync(cancellationToken));
    }
}

/// <summary>A client for the nodes: it reads their status, and also requests membership changes and leadership transfers.</summary>
internal interface INodeProbe
{
    /// <summary>Reads the status of the nodes in these pods. Nodes that do not respond in time are left out.</summary>
    public Task<IReadOnlyList<NodeReport>> ReadStatusAsync(
        IReadOnlyList<V1Pod> pods, ObservedSecrets secrets, CancellationToken cancellationToken);

    /// <summary>Reads what the leader says about the acceptors; null if it does not respond.</summary>
    public Task<AcceptorsReport?> ReadAcceptorsAsync(V1Pod leader, ObservedSecrets secrets, CancellationToken cancellationToken);

    /// <returns>Whether the change is known to be committed. If not, the next reconciliation checks again.</returns>
    /// <exception cref="ActionFailedException">The leader refuses it.</exception>
    public Task<bool> ChangeAcceptorsAsync(
        V1Pod leader, ChangeAcceptors change, ObservedSecrets secrets, CancellationToken cancellationToken);

    /// <summary>Requests the leader to transfer its leadership to the node <paramref name="target"/>.</summary>
    /// <exception cref="ActionFailedException">It does not lead, no node can take over, or it does not respond.</exception>
    public Task TransferLeadershipAsync(V1Pod leader, string target, ObservedSecrets secrets, CancellationToken cancellationToken);
}
