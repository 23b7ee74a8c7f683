using Paxos.Swarm.Rollout.Docker;

namespace Paxos.Swarm.Rollout;

/// <summary>
/// A manager can neither list nor empty the volumes of other hosts, so an acceptor whose volume has a removed disk gets a volume of another
/// name. A label of its host records that name, because the service that has it is removed by <c>docker stack rm</c>.
/// </summary>
internal static class AcceptorVolumes
{
    /// <summary>A service that does not run yet, with the volume that it had last on its host.</summary>
    public static ServicePlan Recall(ServicePlan service, SwarmHosts hosts) =>
        service.OnVolume(HostOf(service, hosts)?.Labels.GetValueOrDefault(LabelOf(service)));

    public static async Task RecordAsync(DockerCli docker, ServicePlan acceptor, SwarmHosts hosts, CancellationToken cancellationToken)
    {
        if (HostOf(acceptor, hosts) is { } host && host.Labels.GetValueOrDefault(LabelOf(acceptor), acceptor.Name) != acceptor.Volume)
        {
            await docker.RunAsync(["node", "update", "--label-add", $"{LabelOf(acceptor)}={acceptor.Volume}", host.Id], cancellationToken);
        }
    }

    private static string LabelOf(ServicePlan service) => $"{service.Cluster}.{service.Name}.volume";

    // The only host of a swarm may have got its placement labels after it was read.
    public static SwarmHost? HostOf(ServicePlan service, SwarmHosts hosts) =>
        hosts.All is [var only] ? only : hosts.All.FirstOrDefault(host => host.Satisfies(service.Constraints));
}
