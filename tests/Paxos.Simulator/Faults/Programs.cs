using Paxos.Primitives;
using Paxos.Primitives.Encoding;
using Paxos.Serving.Roles;

namespace Paxos.Simulator.Faults;

/// <summary>
/// Decides which version each process runs. The older one is the same code: it announces that version, so its peers keep to the older
/// messages. While the cluster version allows it, any start may be an upgrade or a downgrade.
/// </summary>
internal sealed class Programs
{
    private static readonly string Newer = $"{ClusterVersion.Newest}.0";
    private static readonly string Older = $"{ClusterVersion.Previous}.0";

    private readonly World world;
    private readonly HashSet<string> upgradedOnce = [];
    private bool allowsOlder;
    private bool isRaised;

    public Programs(World world, bool hasTwoVersions)
    {
        this.world = world;
        allowsOlder = hasTwoVersions;
        world.Applied += OnApplied;
    }

    /// <summary>The version of a process that is about to start.</summary>
    public string Choose(SimulatedProcess process)
    {
        var next = allowsOlder && world.Random.Chance(0.5) ? Older : Newer;
        world.Counters.Downgrades += next == Older && process.Version == Newer ? 1 : 0;
        if (next == Newer)
        {
            upgradedOnce.Add(process.Name);
        }

        return next;
    }

    /// <summary>A rolling upgrade. Virtual time passes.</summary>
    public void UpgradeAll()
    {
        allowsOlder = false;
        foreach (var process in world.Processes.Where(IsOlder))
        {
            Upgrade(process);
            world.Agenda.Run(4_000);
        }
    }

    private static bool IsOlder(SimulatedProcess process) => process.Version == Older;

    private static void Upgrade(SimulatedProcess process)
    {
        if (process.IsUp && IsOlder(process))
        {
            process.Crash(isPowerLost: false);
            process.Start();
        }
    }

    private void OnApplied(Learner learner)
    {
        var older = allowsOlder ? world.Processes.Count(IsOlder) : 0;
        world.Counters.TwoVersionSteps += older > 0 && older < world.Processes.Count ? 1 : 0;
        if (isRaised || learner.Store.Version < ClusterVersion.Newest)
        {
            return;
        }

        // A process may go back while the command is on its way. Where acceptors change, one need not be a member.
        var members = world.Processes.Where(it => world.Topology.Spares == 0 || !it.Plan.Has(Role.Acceptor));
        if (members.FirstOrDefault(it => !upgradedOnce.Contains(it.Name)) is { } left)
        {
            throw new ViolationException("version", $"the cluster version has risen, although {left.Name} has never run {Newer}");
        }

        // An older learner stops at once. The other older members are ignored until somebody upgrades them.
        isRaised = true;
        allowsOlder = false;
        world.Counters.VersionRaises++;
        foreach (var process in world.Processes.Where(IsOlder))
        {
            world.Agenda.After(process.Plan.Has(Role.Learner) ? 0 : world.Random.Next(0, 1_000), () => Upgrade(process));
        }
    }
}
