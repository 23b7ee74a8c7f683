using Paxos.Chaos.Faults;
using Paxos.Cli.Local;
using Paxos.Processes;
using Paxos.Processes.Isolation;

namespace Paxos.Chaos.Machine;

/// <summary>The nodes, with networks, disks and cgroups of their own where this machine allows them.</summary>
internal sealed class Testbed
{
    // The least that docs/operate/sizing.md recommends for a learner, and half of it for the other roles.
    private const int LearnerMebibytes = 512;
    private const int OtherMebibytes = 256;

    // With small segments a full disk matters soon, and with frequent snapshots a node that was away needs one.
    private static readonly string[] Settings = ["journalSegmentMebibytes: 4", "snapshotMebibytes: 4", "replaceAfterSeconds: 1"];

    private static readonly FaultKind[] ProcessFaults = [FaultKind.Kill, FaultKind.Pause, FaultKind.LostDisk];

    private static readonly FaultKind[] NetworkFaults =
        [FaultKind.Partition, FaultKind.OneWay, FaultKind.Loss, FaultKind.Bandwidth, FaultKind.Delay];

    private static readonly FaultKind[] DiskFaults = [FaultKind.FullDisk, FaultKind.SlowDisk];

    private Testbed(ProcessCluster cluster, IReadOnlyList<Target> targets, IReadOnlyList<FaultKind> kinds)
    {
        Cluster = cluster;
        Targets = targets;
        Kinds = kinds;
    }

    /// <summary>The cluster; nothing runs yet.</summary>
    public ProcessCluster Cluster { get; }

    /// <summary>Its nodes, for fault injection.</summary>
    public IReadOnlyList<Target> Targets { get; }

    /// <summary>The faults that are possible on this machine.</summary>
    public IReadOnlyList<FaultKind> Kinds { get; }

    /// <summary>Creates all of it.</summary>
    /// <param name="folder">An empty folder.</param>
    /// <param name="undo">Records how to remove it.</param>
    /// <param name="progress">Reports what is not possible here.</param>
    public static async Task<Testbed> MakeAsync(
        string folder, Topology topology, bool isSignalsOnly, bool hasNoCache, Undo undo, Progress progress)
    {
        var unwanted = isSignalsOnly ? "--signals-only is given" : null;
        var noNetworks = unwanted ?? await Networks.ObstacleAsync();
        progress.Say(noNetworks is null
            ? "Every node has a network namespace of its own."
            : $"No network faults, all nodes are on loopback: {noNetworks}.");
        var noDisks = unwanted ?? await DiskImage.ObstacleAsync(folder);
        progress.Say(noDisks is null ? "Every acceptor has a disk of its own." : $"No disk faults: {noDisks}.");
        var noCgroups = unwanted ?? CgroupObstacle();
        progress.Say(noCgroups is null ? "Every node has a cgroup that limits its memory." : $"Nodes limit their own memory: {noCgroups}.");

        var layout = topology == Topology.Apart ? new ClusterShape().Place() : ClusterShape.PlaceCombined(3);
        var networks = noNetworks is null ? await Networks.MakeAsync(layout.Count, undo) : null;
        var places = new List<NodePlace>();
        foreach (var (index, node) in layout.Index())
        {
            places.Add(await PlaceAsync(folder, node, networks?[index], hasCgroup: noCgroups is null, undo));
        }

        var disks = noDisks is null ? await MakeDisksAsync(folder, layout, undo) : [];
        var settings = hasNoCache ? [.. Settings, "valueCacheMebibytes: 0"] : Settings;
        var cluster = new ProcessCluster(Directory.CreateDirectory(Path.Combine(folder, "cluster")).FullName, places, settings);
        undo.Add("the nodes", () => cluster.DisposeAsync().AsTask());
        foreach (var node in cluster.Nodes.Where(node => disks.ContainsKey(node.Name)))
        {
            Directory.CreateSymbolicLink(node.DataFolder, DataOf(folder, node.Name));
        }

        Target[] targets =
            [.. cluster.Nodes.Select((node, index) => new Target(node, networks?[index], disks.GetValueOrDefault(node.Name)))];
        var canBreak = disks.Count > 0 && disks.Values.All(disk => disk.CanBreak);
        if (disks.Count > 0 && !canBreak)
        {
            progress.Say("No disk that fails an fsync: this kernel's ext4 has no trigger_fs_error.");
        }

        FaultKind[] kinds =
        [
            .. ProcessFaults,
            .. networks is null ? [] : NetworkFaults,
            .. disks.Count == 0 ? [] : DiskFaults,
            .. canBreak ? [FaultKind.FailingDisk] : Array.Empty<FaultKind>(),
        ];
        return new Testbed(cluster, targets, kinds);
    }

    private static string? CgroupObstacle()
    {
        try
        {
            new MemoryCgroup(OtherMebibytes, NodeUnderTest.Path).Dispose();
            return null;
        }
        catch (NotSupportedException)
        {
            return "no memory cgroup can be made";
        }
    }

    // The node's program is a script that becomes it, in its network and within its memory limit.
    private static async Task<NodePlace> PlaceAsync(string folder, LocalNode node, NodeNetwork? network, bool hasCgroup, Undo undo)
    {
        var script = Path.Combine(folder, $"{node.Name}.sh");
        var address = network?.Address ?? "127.0.0.1";
        var mebibytes = node.Roles.Contains("learner", StringComparison.Ordinal) ? LearnerMebibytes : OtherMebibytes;
        var options = $"--insecure --listen-address {address}{(hasCgroup ? "" : $" --memory-mebibytes {mebibytes}")}";
        var enter = string.Join(' ', network?.Enter ?? []);
        await File.WriteAllTextAsync(script, $"#!/bin/sh\nexec {enter} '{NodeUnderTest.Path}' \"$@\" {options}\n");
        await Shell.RunAsync("chmod", "u+x", script);
        if (!hasCgroup)
        {
            return new NodePlace(node, address, script);
        }

        var cgroup = new MemoryCgroup(mebibytes, script);
        undo.Add($"the cgroup of {node.Name}", () => Task.Run(cgroup.Dispose));
        return new NodePlace(node, address, cgroup.Program);
    }

    private static string DataOf(string folder, string name) => Path.Combine(folder, "disks", name, "data");

    private static async Task<Dictionary<string, DiskImage>> MakeDisksAsync(
        string folder, IReadOnlyList<LocalNode> layout, Undo undo)
    {
        Directory.CreateDirectory(Path.Combine(folder, "disks"));
        var disks = new Dictionary<string, DiskImage>(StringComparer.Ordinal);
        foreach (var node in layout.Where(node => node.IsAcceptor))
        {
            var mount = Path.Combine(folder, "disks", node.Name);
            disks.Add(node.Name, await DiskImage.MakeAsync($"{mount}.image", mount, undo));
            Directory.CreateDirectory(DataOf(folder, node.Name));
        }

        return disks;
    }
}
