using Paxos.Administration.Failures;
using Paxos.Deployment.Nodes;

namespace Paxos.Swarm.Rollout.Planning;

/// <summary>Keeps a deployment from leaving the store's data behind. Volumes are local, so a node on another host starts empty.</summary>
internal static class DiskRules
{
    private const string CopyHint = "If you have copied the volumes, add --allow-downtime.";

    /// <summary>Returns where the data is now; null if no store is known.</summary>
    public static StackRecord? Recall(string stack, StackObservation observed)
    {
        var (services, hosts, record) = observed;
        if (services.Count == 0)
        {
            // Only the owner deletes volumes, and only those of this host can be seen to be gone.
            var isDeleted = record is not null && record.Disks.All(disk => disk.HostId == hosts.LocalId
                && !observed.LocalVolumes.Any(volume => volume.StartsWith($"{stack}_{disk.Node}", StringComparison.Ordinal)));
            return isDeleted ? null : record;
        }

        var disks = StackRecord.ListDisks(services, hosts);
        if (record is not null)
        {
            return IsLed(observed) ? record with { Disks = disks } : record;
        }

        return new()
        {
            Disks = disks,
            Recovery = services.Max(service => KeptSettings.RecoveryOf(service.Spec)),
            Choice = services.Max(service => StampVolume.Read(service.Spec)?.Choice ?? 0),
        };
    }

    /// <summary>Whether the recorded store has a leader, which can give the data to a node that moves.</summary>
    public static bool IsLed(StackObservation observed) => (observed.Serves.IsYes || observed.Leader.Acceptors is not null)
        && (observed.Record?.ClusterId is not { } recorded || observed.Health.ClusterId is not { } reported || recorded == reported);

    /// <exception cref="CommandFailure">Too few nodes keep their volumes, and nobody can give the data to the others.</exception>
    public static void Check(StackDifference difference, StackRecord record, StackObservation observed)
    {
        var planned = StackRecord.ListDisks(difference.Stack, difference.Hosts);
        var acceptors = record.Disks.Where(disk => disk.IsAcceptor).ToList();
        var learners = record.Disks.Except(acceptors).ToList();
        var serves = IsLed(observed) && observed.Serves.IsYes;
        if ((!IsLed(observed) && acceptors.Count(Stays) <= acceptors.Count / 2) || (!serves && learners.Count > 0 && !learners.Any(Stays)))
        {
            throw CommandFailure.Rejected(
                $"The data of '{difference.Stack.Cluster}' is in the volumes of {string.Join(", ", record.Disks)}. "
                + "The resource leaves too many of them behind, and that store does not serve, so nobody could pass the data on. No "
                + $"service was changed. Deploy with those hosts first. {CopyHint} If they are lost: paxosctl swarm recover -f FILE");
        }

        var running = difference.ListMovingLearners().Where(plan => difference.ServiceOf(plan)!.Task.Runs).Select(plan => plan.Name);
        if (running.Any() && !CanMoveLearners(difference, observed))
        {
            var way = serves ? "Add a second learner first." : $"The store must serve first ({observed.Health.Reason}).";
            throw CommandFailure.Rejected($"{string.Join(", ", running)} would move to an empty volume, and no other learner is known to "
                + $"have the store. No service was changed. {way} {CopyHint}");
        }

        var removed = difference.Surplus(NodeNames.Learner).Where(service => service.Task.Runs).Select(service => service.Node).ToList();
        if (removed.Count > 0 && observed.Serves.IsUnknown)
        {
            throw CommandFailure.Rejected($"{string.Join(", ", removed)} would be removed, and no other learner is known to have the store "
                + $"({observed.Health.Reason}). No service was changed. To remove it all the same, add --allow-downtime.");
        }

        bool Stays(DiskRecord disk) => disk.Host is not null
            && planned.Any(it => it.Node == disk.Node && (it.Host == disk.Host || (it.HostId is not null && it.HostId == disk.HostId)));
    }

    /// <summary>Whether learners can move one at a time, each while another has the store.</summary>
    public static bool CanMoveLearners(StackDifference difference, StackObservation observed) => observed.Serves.IsYes
        && difference.Stack.Services.Count(plan => plan.Role == NodeNames.Learner) + difference.Surplus(NodeNames.Learner).Count > 1;

    /// <summary>
    /// Returns the acceptors that start on a host which is not known to have their volume. They must not form a new, empty cluster.
    /// </summary>
    public static IReadOnlyList<string> FindDoubtful(StackDifference difference, StackRecord record) =>
    [
        .. from plan in AcceptorChanges.ListDesired(difference.Stack)
           where difference.ServiceOf(plan) is null || difference.MustMove(plan)
           where !record.Disks.Any(disk => disk.Node == plan.Name && disk.IsOn(difference.Hosts.HolderOf(plan.Constraints)))
           select plan.Name,
    ];

    /// <exception cref="CommandFailure">A node would move to an unavailable host, or the store would need such hosts.</exception>
    public static void CheckHosts(StackDifference difference, StackObservation observed)
    {
        var stranded = difference.Stack.Services.Where(plan => plan.HasDisk && !CanStart(plan)).ToList();
        if (stranded.Where(difference.MustMove).Select(plan => plan.Name).ToArray() is [_, ..] moving)
        {
            throw CommandFailure.Rejected($"{string.Join(", ", moving)} would move to a host that is down or drained. No service was "
                + "changed. Bring that host back, or name another.");
        }

        var learners = difference.Stack.Services.Where(plan => plan.Roles.Contains(NodeNames.Learner));
        var acceptors = AcceptorChanges.ListDesired(difference.Stack);
        if (!observed.Serves.IsNo
            && (learners.All(stranded.Contains) || acceptors.Count(stranded.Contains) * 2 >= acceptors.Count))
        {
            throw CommandFailure.Rejected("The store would stop, because no host is available for "
                + $"{string.Join(", ", stranded.Select(plan => plan.Name))}. No service was changed. Bring those hosts back first.");
        }

        bool CanStart(ServicePlan plan) => difference.Hosts.HolderOf(plan.Constraints) is { } host
            && difference.Hosts.AvailableFor([.. plan.Constraints.Skip(1)]).Contains(host.Id);
    }
}
