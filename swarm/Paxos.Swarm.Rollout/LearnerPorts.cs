using System.Text.Json;
using Grpc.Core;
using Paxos.Administration.Connections;
using Paxos.Administration.Security;
using Paxos.Api.Status;
using Paxos.Deployment;
using Paxos.Deployment.Certificates;
using Paxos.Deployment.Nodes;
using Paxos.Node.Protos;
using Paxos.Swarm.Rollout.Docker;

namespace Paxos.Swarm.Rollout;

/// <summary>
/// Calls the learners' peer ports through a node on this host. Client ports serve no credentials, and no status before a store with users
/// has started. TLS reaches from here to the learner, so the node in between sees nothing.
/// </summary>
internal sealed class LearnerPorts(DockerCli docker, StackAccess access, SwarmHosts hosts, IReadOnlyList<StackService> services)
{
    public const string NoWay = "no node of the stack runs on this host, and only such a node leads to a learner's peer port";

    private static readonly TimeSpan StatusTimeout = TimeSpan.FromSeconds(10);

    private readonly StackService? local = services.FirstOrDefault(service => service.Task.Host == hosts.LocalId);

    public bool HasWay => local is not null;

    public IEnumerable<StackService> Learners => services.Where(service => service.Task.Runs && service.Roles.Contains(NodeNames.Learner));

    /// <summary>Finds a learner that refuses to start with an empty store, as beside the backups of an earlier cluster.</summary>
    public async Task<(StackService Learner, string Reason)?> FindRefusalAsync(CancellationToken cancellationToken) =>
        Learners.FirstOrDefault(it => it.Variables.Contains(NodeImage.VariableOf("archive"))) is { } learner
        && await ReadStatusAsync(learner, cancellationToken) is { Start: not null } status
            ? (learner, status.Reason)
            : null;

    /// <summary>A learner's status.json; null if there is no way to it, or it does not respond.</summary>
    public async Task<NodeReport?> ReadStatusAsync(StackService learner, CancellationToken cancellationToken)
    {
        try
        {
            var response = !HasWay ? null : await CallAsync(
                learner, (invoker, it) => new Admin.AdminClient(invoker).GetStatusAsync(new(), it), StatusTimeout, cancellationToken);
            return response is null ? null : NodeReport.Parse(response.Json);
        }
        catch (Exception failure) when (failure is RpcException or JsonException)
        {
            cancellationToken.ThrowIfCancellationRequested();
            return null;
        }
    }

    /// <summary>Needs <see cref="HasWay"/>.</summary>
    /// <exception cref="RpcException">The learner does not respond, or refuses.</exception>
    public async Task<TResponse> CallAsync<TResponse>(
        StackService learner, Func<CallInvoker, CallOptions, AsyncUnaryCall<TResponse>> call, TimeSpan timeout, CancellationToken token)
    {
        var uri = CertificateProfile.UriOf(learner.LabelOf(ClusterLabels.Cluster) ?? "", NodeNames.Learner, learner.Node);
        var settings = new ClientSettings(learner.Tls == TlsStage.Off ? null : access.OpenFolder(learner).ConnectAsOperator(uri))
        {
            Tunnel = (target, opening) => StackTunnel.OpenAsync(docker, local!, target, opening),
        };
        using var channel = new EndpointChannel(new Endpoint(learner.Node, NodeImage.PeerPort) { Settings = settings }, timeout);
        return await call(channel.Invoker, new(deadline: DateTime.UtcNow + timeout, cancellationToken: token));
    }
}
