using Paxos.Deployment.Nodes;
using Paxos.Deployment.Resource;
using Paxos.Swarm.Rollout.Docker;
using Paxos.Swarm.Rollout.Planning;

namespace Paxos.Swarm.Rollout;

/// <summary>Asks the swarm and the cluster for all that a deployment's plan depends on. It changes nothing.</summary>
internal sealed class StackObserver(RolloutContext context, DockerCli docker, PaxosCluster cluster, StackAccess access)
{
    public async Task<StackObservation> ReadAsync(StackRecords records, CancellationToken cancellationToken)
    {
        await docker.CheckManagerAsync(cancellationToken);
        var observed = await AskSwarmAsync(records, cancellationToken);
        return observed.Services.Count == 0 ? observed : await AskClusterAsync(observed, cancellationToken);
    }

    /// <summary>What the swarm alone says. The caller has checked that this host is a manager.</summary>
    public async Task<StackObservation> AskSwarmAsync(StackRecords records, CancellationToken cancellationToken)
    {
        var name = cluster.Metadata.Name;
        var services = await StackState.ReadAsync(docker, name, cancellationToken);
        var hosts = await SwarmHosts.ReadAsync(docker, cancellationToken);
        var network = $"{name}_{ComposeFile.Network}";
        var observed = new StackObservation(services, hosts, await records.ReadAsync(cancellationToken))
        {
            Now = DateTimeOffset.UtcNow,
            LoggingDriver = await docker.LoggingDriverAsync(cancellationToken),
            EngineMajor = await docker.MajorVersionAsync(cancellationToken),
            NetworkOptions = (await ListAsync("network", cancellationToken)).Contains(network)
                ? await docker.ReadJsonAsync(cancellationToken, "network", "inspect", network, "--format", "{{json .Options}}")
                : null,
            Secrets = await ListAsync("secret", cancellationToken),
            Successors = await RetiredVolumes.FindSuccessorsAsync(docker, services, hosts, cancellationToken),
            LocalVolumes = await ListAsync("volume", cancellationToken),
        };
        return services.Count > 0 || observed.FindVolume(name) is not { } volume ? observed : observed with
        {
            VolumeLabels = await docker.ReadJsonAsync(cancellationToken, "volume", "inspect", volume, "--format", "{{json .Labels}}"),
        };
    }

    private async Task<StackObservation> AskClusterAsync(StackObservation observed, CancellationToken cancellationToken)
    {
        using var members = new StackMembers(context, observed.Services, observed.Hosts, access);
        var plain = new Dictionary<string, int>(StringComparer.Ordinal);
        foreach (var client in observed.Services.Where(it => it.Roles.Contains(NodeNames.Client) && it.Task.Runs
            && it.Tls is TlsStage.Moving or TlsStage.Optional && cluster.Spec.Tls.Clients == ClientTls.Required))
        {
            if ((await members.ReadStatusAsync(client.Node, cancellationToken))?.Tls?.PlainConnections["client"] is { } count)
            {
                plain[client.Node] = count;
            }
        }

        return observed with
        {
            Health = await members.ReadHealthAsync(cancellationToken),
            Leader = await members.AskLeaderAsync(cancellationToken),
            IncompleteReplica = await members.ReadIncompleteReplicaAsync(cancellationToken),
            PlainConnections = plain,
        };
    }

    private Task<IReadOnlyList<string>> ListAsync(string kind, CancellationToken cancellationToken) =>
        docker.ReadLinesAsync(cancellationToken, kind, "ls", "--format", "{{.Name}}");
}
