using Paxos.Consensus.Messages;
using Paxos.Primitives;
using Paxos.Serving.Messages;

namespace Paxos.Simulator.Health;

/// <summary>Faults that last until they are healed, and the record of where they are.</summary>
internal sealed class LastingFaults(World world)
{
    // No role knows a cause for the loss of one of these, so it stands for the faults that nobody has thought of.
    private static readonly Type[] Swallowed = [typeof(Submit), typeof(CommandResponses), typeof(QueryResponse), typeof(RouteProbe)];

    private readonly HashSet<SimulatedProcess> full = [];

    /// <summary>Whether there is a fault that only an attempt to commit can show.</summary>
    public bool NeedsWrite { get; private set; }

    public bool IsDiskFull(SimulatedProcess process) => full.Contains(process);

    public bool IsCut(SimulatedProcess one, SimulatedProcess other) =>
        world.Network.IsCut(one.Index, other.Index) || world.Network.IsCut(other.Index, one.Index);

    /// <returns>What it did, for the trace.</returns>
    public string Strike(SimulatedProcess leader)
    {
        var one = leader.IsUp && world.Random.Chance(0.4) ? leader : Draw(_ => true);
        return world.Random.Next(1, 8) switch
        {
            1 or 2 => Kill(one),
            3 or 4 => Cut(one, [Draw(other => other != one)]),
            5 => Cut(one, [.. world.Processes.Where(other => other != one)]),
            6 or 7 => BreakDisks(isFull: world.Random.Chance(0.3)),
            _ => Swallow(Swallowed[world.Random.Next(0, Swallowed.Length - 1)]),
        };
    }

    public void Heal()
    {
        world.Network.Heal();
        world.Swallows = null;
        foreach (var process in world.Processes.Where(process => process.Plan.Has(Role.Acceptor)))
        {
            process.DiskOf(Role.Acceptor).IsHung = false;
            if (full.Remove(process))
            {
                process.Tell(Role.Acceptor, new DiskSpaceChanged(HasSpace: true));
            }
        }

        world.StartAll();
    }

    public SimulatedProcess Draw(Func<SimulatedProcess, bool> fits)
    {
        var candidates = world.Processes.Where(process => process.IsUp && fits(process)).ToList();
        return candidates[(int)world.Random.Next(0, candidates.Count - 1)];
    }

    private static string Kill(SimulatedProcess process)
    {
        process.Crash();
        return $"{process.Name} is killed";
    }

    private string Cut(SimulatedProcess one, List<SimulatedProcess> others)
    {
        var directions = world.Random.Next(1, 3);
        foreach (var other in others)
        {
            world.Network.Cut(one.Index, other.Index, directions != 1);
            world.Network.Cut(other.Index, one.Index, directions != 2);
        }

        return $"cut from {one.Name} to {string.Join(", ", others.Select(it => it.Name))}: {directions != 1}; back: {directions != 2}";
    }

    public string BreakDisks(bool isFull)
    {
        var owners = Enumerable.Range(0, 2).Select(_ => Draw(process => process.Plan.Has(Role.Acceptor))).Distinct().ToList();
        NeedsWrite |= !isFull;
        foreach (var process in owners)
        {
            process.DiskOf(Role.Acceptor).IsHung |= !isFull;
            if (isFull && full.Add(process))
            {
                process.Tell(Role.Acceptor, new DiskSpaceChanged(HasSpace: false));
            }
        }

        return $"the disks of {string.Join(", ", owners.Select(it => it.Name))} are {(isFull ? "full" : "hung")}";
    }

    // The probes of a route are lost only with the writes that take it.
    private string Swallow(Type kind)
    {
        var names = world.Topology.NamesOf(Role.Client);
        var client = new NodeId(names[(int)world.Random.Next(0, names.Count - 1)], Role.Client);
        NeedsWrite |= kind == typeof(Submit) || kind == typeof(CommandResponses);
        world.Swallows = envelope => (envelope.From == client || envelope.To == client) && (envelope.Message.GetType() == kind
            || (kind == typeof(RouteProbe) && envelope.Message is Submit)
            || (kind == typeof(CommandResponses) && envelope.Message is SessionOpened));
        return $"every {kind.Name} of {client} is lost";
    }
}
