using Paxos.Deployment.Nodes;
using Paxos.Swarm.Rollout.Docker;

namespace Paxos.Swarm.Rollout.Planning;

/// <summary>Corrects the swarm's records by the hosts' stamps, which know better which volumes were used last.</summary>
internal static class StampRules
{
    /// <summary>Returns null unless a node refuses its volume.</summary>
    public static StampCorrection? Follow(string stack, StackObservation observed)
    {
        if (observed.Successors.Values.MaxBy(stamp => stamp.Choice) is not { } last)
        {
            return null;
        }

        var known = DiskRules.Recall(stack, observed)!;
        var store = RecoveryName.OfVolume(last.Volume);
        var volumes = observed.Successors.Where(it => it.Value.Choice == last.Choice && it.Value.Volume.Split('-')[0] == it.Key)
            .ToDictionary(it => it.Key, it => it.Value.Volume);
        if (observed.Services.All(service => StampVolume.Read(service.Spec) is not { } own || own.Choice >= last.Choice))
        {
            var refusing = observed.Services.Where(service => observed.Successors.ContainsKey(service.Node)).ToList();
            return new(known, refusing, volumes, $"The hosts of {string.Join(", ", refusing.Select(it => it.Node))} have used later "
                + "volumes than the services name, so the deployment goes on with those.");
        }

        // A host without the node's own stamp is not known to have its volume, so that node forms no empty cluster.
        var disks = StackRecord.ListDisks(observed.Services, observed.Hosts)
            .Select(disk => volumes.ContainsKey(disk.Node) ? disk : disk with { HostId = null });
        var record = known.Choice >= last.Choice
            ? known
            : known.AsRestored() with { Recovery = store, Choice = last.Choice, ClusterId = null, Disks = [.. disks] };
        return new(record, observed.Services, volumes, $"The services of '{stack}' name the volumes of a store that was replaced. The "
            + $"deployment goes on with the store that was chosen last, on the volumes {RecoveryName.Of(record.Recovery)}.");
    }

    /// <summary>Whether this host has the stamps of a store whose volumes its owner has deleted. They would hold a new one back.</summary>
    public static bool AreLeftOver(string stack, StackObservation observed, StackRecord? known) =>
        known is null && observed.LocalVolumes.Contains(StampVolume.NameIn(stack)) && observed.ListStores(stack) is [];

    /// <summary>Whether the nodes of this version read the stamps.</summary>
    public static bool AreRead(string version) => NodeVersion.IsAtLeast(version, NodeVersion.VolumeStamps);
}

/// <param name="Removed">The services that are made anew.</param>
/// <param name="Volumes">The volume of each node whose own stamp is known.</param>
internal sealed record StampCorrection(
    StackRecord Record, IReadOnlyList<StackService> Removed, IReadOnlyDictionary<string, string> Volumes, string Sentence);
