using Paxos.Administration.Failures;
using Paxos.Deployment.Nodes;
using Paxos.Deployment.Resource;
using Paxos.Primitives.Modes;

namespace Paxos.Swarm.Rollout.Planning;

/// <summary>Decides which store's volumes a stack uses, and when another store may replace that one.</summary>
internal static class RecoveryRules
{
    /// <summary>Returns the number of the store that a deployment continues.</summary>
    /// <exception cref="CommandFailure">The swarm has forgotten which of several that is.</exception>
    public static long FindPresent(string stack, StackObservation observed, StackRecord? known)
    {
        var stores = observed.ListStores(stack);
        return known?.Recovery ?? (stores is [] or [0] ? 0 : throw CommandFailure.Rejected(
            $"This host has volumes of a recovery of '{stack}', and the swarm has no record of which store was the last in use. It has "
            + $"{Describe(stores)}. Nothing was changed. Name the one to use, which is the last unless you took it back: "
            + DescribeCommand(stores[^1])));
    }

    /// <summary>Returns a number that no volume has. Other hosts may have some that the record does not know, so it is the time.</summary>
    public static long ChooseNew(string stack, StackObservation observed, StackRecord? known) =>
        Math.Max(observed.Now.ToUnixTimeSeconds(), observed.ListStores(stack).Append(known?.Recovery ?? 0).Max() + 1);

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

    /// <summary>Refuses a recovery that is not needed, has no single source, or could not start after the former nodes are gone.</summary>
    public static void Check(ClusterSpec spec, StackPlan stack, StackObservation observed, RecoverySource source)
    {
        if (observed.Health.Serves == Serving.Yes && observed.Record is not { IsRestoring: true, Snapshot: null })
        {
            throw CommandFailure.Rejected($"'{stack.Cluster}' serves, so nothing was changed. To replace its store all the same, remove "
                + $"the stack first: docker stack rm {stack.Cluster}");
        }

        if (observed.Health.Serves is Serving.Silent or Serving.Unknown && RunsEnoughNodes(observed) && !AwaitsData(observed))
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

    // Nodes that wait for their first data refuse the question of their health, and say why.
    private static bool AwaitsData(StackObservation observed) =>
        observed.IncompleteReplica is not null || observed.Health.Reason.Contains(PassingRefusals.NotRestored, StringComparison.Ordinal);

    private static bool RunsEnoughNodes(StackObservation observed) => NodeNames.AllRoles.All(role =>
    {
        var nodes = observed.Services.Where(service => service.Roles.Contains(role)).ToList();
        return nodes.Count(service => service.Task.HasContainer) > (role == NodeNames.Acceptor ? nodes.Count / 2 : 0);
    });
}
