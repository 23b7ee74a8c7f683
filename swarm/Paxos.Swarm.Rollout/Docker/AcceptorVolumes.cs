namespace Paxos.Swarm.Rollout.Docker;

/// <summary>
/// Tracks the name of each acceptor's volume. A Swarm manager cannot empty a volume on another host, so an acceptor that rejoins after its
/// removal gets a volume with a new name. A host label records that name, because it must survive <c>docker stack rm</c>.
/// </summary>
internal static class AcceptorVolumes
{
    /// <summary>Returns the plan of a service that does not exist yet, with the volume name from its host's label.</summary>
    public static ServicePlan Recall(ServicePlan service, SwarmHosts hosts) =>
        service.HasDisk
            ? service.OnVolume(hosts.HolderOf(service.Constraints)?.Labels.GetValueOrDefault(LabelOf(service.Cluster, service.Name)))
            : service;

    public static Task RecordAsync(DockerCli docker, ServicePlan acceptor, SwarmHosts hosts, CancellationToken cancellationToken) =>
        RecordAsync(docker, acceptor.Cluster, acceptor.Name, acceptor.Volume, hosts.HolderOf(acceptor.Constraints), cancellationToken);

    public static async Task RecordAsync(
        DockerCli docker, string stack, string node, string volume, SwarmHost? host, CancellationToken cancellationToken)
    {
        // A first volume needs no label.
        var label = LabelOf(stack, node);
        if (host is not null && (host.Labels.TryGetValue(label, out var recorded) ? recorded != volume : KeptSettings.EpochOf(volume) > 0))
        {
            await docker.RunAsync(["node", "update", "--label-add", $"{label}={volume}", host.Id], cancellationToken);
        }
    }

    public static string LabelOf(string stack, string node) => $"{stack}.{node}.volume";
}
