using Paxos.Consensus.Messages;
using Paxos.Primitives;
using Paxos.Simulator.Lifecycle.Owning;

namespace Paxos.Simulator.Lifecycle;

/// <summary>The procedures of docs/operate/repair.md at a simulated cluster.</summary>
internal sealed class Repairs(Region region, World world)
{
    private const long PollMilliseconds = 250;
    private const long PatienceMilliseconds = 60_000;
    private const long FormingMilliseconds = 8_000;

    /// <returns>False if the cluster has too few nodes for it.</returns>
    public bool Run(Maintenance work)
    {
        var process = region.Pick(world.Processes);
        var members = world.PresentAcceptors;
        var blank = world.Topology.NamesOf(Role.Acceptor).Where(name => world.Checkers.Configurations.All(set => set.Find(name) is null));
        switch (work)
        {
            case Maintenance.KillNode:
                process.Crash(isPowerLost: region.Random.Chance(0.5));
                region.Agenda.Run(region.Random.Next(0, 4_000));
                process.Start();
                return true;
            case Maintenance.EmptyOneFolder when members.Count >= 3 && members.Contains(process.Name):
                Empty(process);
                AwaitChange(names: null);
                return true;
            case Maintenance.ChangeAcceptors when blank.FirstOrDefault() is { } spare:
                AwaitChange([.. members.Skip(1), spare]);
                return true;
            default:
                return false;
        }
    }

    /// <returns>Why each acceptor is not ready afterwards.</returns>
    public List<string> LoseAcceptors()
    {
        var acceptors = world.Processes.Where(process => process.Plan.Has(Role.Acceptor)).ToList();
        acceptors.FindAll(process => process.IsUp).ForEach(process => process.Crash());
        foreach (var disk in acceptors.Select(process => process.DiskOf(Role.Acceptor)))
        {
            disk.Wipe();
            world.Checkers.Wiped(disk.Role);
        }

        acceptors.ForEach(process => process.Start());
        region.Agenda.Run(FormingMilliseconds);
        return [.. world.PresentAcceptors.Select(name => $"{name}: {world.Find(name)!.NodeOf(Role.Acceptor)!.NotReadyReason}")];
    }

    private void Empty(SimulatedProcess process)
    {
        process.Crash();
        process.Snapshots.Wipe();
        process.Values.Wipe();
        foreach (var disk in process.Disks)
        {
            disk.Wipe();
            world.Checkers.Wiped(disk.Role);
        }

        world.Counters.Wipes++;
        process.Start();
    }

    /// <param name="names">Null for a change that the leader makes by itself.</param>
    private void AwaitChange(IReadOnlyList<string>? names)
    {
        var epoch = world.Checkers.Configurations[^1].Epoch;
        for (var end = region.Agenda.Now + PatienceMilliseconds; !IsComplete(); region.Agenda.Run(PollMilliseconds))
        {
            if (region.Agenda.Now > end)
            {
                throw new ViolationException("advice", $"the acceptors do not get beyond {world.Checkers.Configurations[^1]}");
            }

            foreach (var process in names is null ? [] : world.Processes)
            {
                process.Tell(Role.Proposer, new AcceptorChangeRequest(0, epoch, names!, []));
            }
        }

        bool IsComplete() => world.Checkers.Configurations[^1].Epoch > epoch && world.Checkers.IsComplete(epoch + 1);
    }
}
