namespace Paxos.Swarm.Rollout.Docker;

/// <summary>
/// Tracks the name of each acceptor's volume. A Swarm manager cannot empty a volume on another host, so an acceptor that rejoins after its
/// removal gets a volume with a new name. A host label records that name, because it must survive <c>docker stack rm</c>.
/// </summary>
internal static class AcceptorVolumes
{
    /// <summary>Returns the plan of a service that does not exist yet, with the volume name from its host's label.</summary>
    public static ServicePlan Recall(ServicePlan service, SwarmHosts hosts) =>
        service.HasDisk ? service.OnVolume(hosts.HolderOf(service.Constraints)?.Labels.GetValueOrDefault(LabelOf(service))) : service;

    public static async Task RecordAsync(DockerCli docker, ServicePlan acceptor, SwarmHosts hosts, CancellationToken cancellationToken)
    {
        if (hosts.HolderOf(acceptor.Constraints) is { } host
            && host.Labels.GetValueOrDefault(LabelOf(acceptor), acceptor.FirstVolume) != acceptor.Volume)
        {
            await docker.RunAsync(["node", "update", "--label-add", $"{LabelOf(acceptor)}={acceptor.Volume}", host.Id], cancellationToken);
        }
    }

    private static string LabelOf(ServicePlan service) => $"{service.Cluster}.{service.Name}.volume";
}
