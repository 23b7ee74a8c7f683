using Paxos.Primitives;

namespace Paxos.Swarm.Rollout.Docker;

/// <summary>Finds the nodes that refuse their volumes. Their log is the only thing that a manager can read of another host.</summary>
internal static class RetiredVolumes
{
    private const string WrongSettingsExit = "non-zero exit (2)";
    private const int LogLines = 5;

    /// <summary>Returns, by node, the stamp that its host has in place of the service's.</summary>
    public static async Task<IReadOnlyDictionary<string, VolumeStamp>> FindSuccessorsAsync(
        DockerCli docker, IEnumerable<StackService> services, SwarmHosts hosts, CancellationToken cancellationToken)
    {
        var successors = new Dictionary<string, VolumeStamp>(StringComparer.Ordinal);
        foreach (var service in services.Where(it => !it.Task.Runs && it.Task.Error.Contains(WrongSettingsExit, StringComparison.Ordinal)))
        {
            // Docker waits for ever for the log of a host that is down. And the failed task may have had an earlier stamp.
            if (StampVolume.Read(service.Spec) is { } own && hosts.HolderOf(service.Constraints) is { IsUp: true } host
                && service.Task.Failed is { } failed && failed.Host == host.Id
                && (await docker.ReadLogAsync(failed.Id, LogLines, cancellationToken))
                    .Select(VolumeStamp.FindInRefusal).LastOrDefault(stamp => stamp?.IsAfter(own) == true) is { } successor)
            {
                successors[service.Node] = successor;
            }
        }

        return successors;
    }
}

/// <summary>Ends the wait for nodes that refuse their volumes, so that the deployment is planned again.</summary>
internal sealed class RetiredVolumesException() : Exception("Nodes refuse their volumes, because their hosts have used later ones.");
