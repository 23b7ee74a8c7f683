using Paxos.Administration.Failures;
using Paxos.Deployment.Nodes;
using Paxos.Deployment.Resource;

namespace Paxos.Swarm.Rollout.Planning;

/// <summary>Decides which store's volumes a stack uses, and when another store may replace that one.</summary>
internal static class RecoveryRules
{
    /// <summary>Returns the number of the store that a deployment continues.</summary>
    /// <param name="followsStamps">Whether the first store may be tried, because its nodes name a later one.</param>
    /// <exception cref="CommandFailure">The swarm has forgotten which of several that is.</exception>
    public static long FindPresent(string stack, StackObservation observed, StackRecord? known, bool followsStamps)
    {
        var stores = observed.ListStores(stack);
        var isStamped = followsStamps && observed.LocalVolumes.Contains(StampVolume.NameIn(stack));
        return known?.Recovery ?? (isStamped || stores is [] or [0] ? 0 : throw CommandFailure.Rejected(
            $"This host has volumes of a recovery of '{stack}', and the swarm has no record of which store was the last in use. It has "
            + $"{Describe(stores)}. Nothing was changed. Name the one to use, which is the last unless you took it back: "
            + DescribeCommand(stores[^1])));
    }

    /// <summary>Returns a number above those of all volumes and stamps. Other hosts may have unknown ones, so it is the time.</summary>
    public static long ChooseNew(string stack, StackObservation observed, StackRecord? known)
    {
        long[] used = [known?.Choice ?? 0, .. observed.ListStores(stack), .. observed.Successors.Values.Select(stamp => stamp.Choice)];
        return Math.Max(observed.Now.ToUnixTimeSeconds(), used.Max() + 1);
    }

    public static string DescribeCommand(long store) => $"paxosctl swarm recover -f FILE --volumes {RecoveryName.Of(store)} --yes";

    /// <summary>Docker would create the volumes of a mistyped name.</summary>
    public static void CheckVolumes(StackPlan stack, StackObservation observed, long store)
    {
        var stores = observed.ListStores(stack.Cluster);
        if (!stores.Contains(store) && StackRecord.ListDisks(stack, observed.Hosts).All(disk => disk.HostId == observed.Hosts.LocalId))
        {
            throw CommandFailure.Rejected($"'{stack.Cluster}' has no volumes of {RecoveryName.Of(store)}, so nothing was changed. This "
                + $"host has {(stores is [] ? "none" : Describe(stores))}.");
        }
    }

    /// <summary>A rolling change to other volumes would mix the nodes of two stores.</summary>
    public static void CheckServicesAgree(string stack, StackObservation observed, long store)
    {
        if (observed.Services.FirstOrDefault(service => service.HasDisk && KeptSettings.RecoveryOf(service.Spec) != store) is { } other)
        {
            var used = KeptSettings.RecoveryOf(other.Spec);
            throw CommandFailure.Rejected($"{other.Node} runs on the volumes {RecoveryName.Of(used)}, and the record of '{stack}' names "
                + $"{RecoveryName.Of(store)}. No service was changed. Remove the stack: docker stack rm {stack}. Then deploy for the "
                + $"recorded store, or run for the other: {DescribeCommand(used)}");
        }
    }

    /// <summary>Refuses a recovery that is not needed, has no single source, or could not start after the former nodes are gone.</summary>
    public static void Check(ClusterSpec spec, StackPlan stack, StackObservation observed, RecoverySource source)
    {
        if (observed.Serves.IsYes && observed.Record is not { IsRestoring: true, Snapshot: null })
        {
            throw CommandFailure.Rejected($"'{stack.Cluster}' serves, so nothing was changed. To replace its store all the same, remove "
                + $"the stack first: docker stack rm {stack.Cluster}");
        }

        if (observed.Serves.IsUnknown)
        {
            throw CommandFailure.Rejected($"'{stack.Cluster}' may serve: enough of its nodes run, and they cannot be asked "
                + $"({observed.Health.Reason}). Nothing was changed. To replace its store all the same, remove the stack first: "
                + $"docker stack rm {stack.Cluster}");
        }

        var namesSource = spec.Bootstrap is not null || spec.ReplicaOf is not null;
        if (source != RecoverySource.Volumes && (source == RecoverySource.Resource) != namesSource)
        {
            throw CommandFailure.Usage("A recovery needs exactly one source: spec.bootstrap.fromBackup or spec.replicaOf in the resource, "
                + $"--snapshot FILE, or --empty. It has {(source == RecoverySource.Resource ? "none" : "two")}.");
        }

        if (source == RecoverySource.Snapshot && NodeVersion.IsBelow(spec.Version, NodeVersion.SnapshotUploads))
        {
            throw CommandFailure.Rejected($"Nodes of version {spec.Version} cannot be sent a snapshot, so nothing was changed. Set "
                + $"spec.version to {NodeVersion.SnapshotUploads} or later.");
        }

        // The placement of a single host is labelled later.
        if (stack.Services.Where(plan => observed.Hosts.AvailableFor(plan.Constraints).Count == 0).Select(plan => plan.Name).ToArray()
            is [_, ..] stranded && observed.Hosts.All.Count > 1)
        {
            throw CommandFailure.Rejected($"No available host can run {string.Join(", ", stranded)}, so nothing was changed. Give them "
                + "hosts that are up and not drained, in spec.placement or by their labels.");
        }
    }

    private static string Describe(IReadOnlyList<long> stores) => string.Join(", ", stores.Select(RecoveryName.Of));
}
