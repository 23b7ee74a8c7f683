using Paxos.Consensus.Log;
using Paxos.Consensus.Messages;
using Paxos.Consensus.Roles;
using Paxos.Primitives;

namespace Paxos.Simulator.Faults;

/// <summary>Faults that come one at a time and end by themselves. Each method strikes, and returns how long its fault lasts.</summary>
internal sealed class Outages(World world)
{
    private Prng Random => world.Random;

    private SimulatedProcess Leader => world.Processes
        .Where(process => process.NodeOf(Role.Proposer) is not null)
        .MaxBy(process => process.NodeOf(Role.Proposer) is Proposer { Activity: ProposerActivity.Leading })!;

    /// <summary>One of the faults below.</summary>
    public long StrikeAny()
    {
        world.Counters.Outages++;
        return Random.Next(1, 6) switch
        {
            1 => Kill([Leader]),
            2 => Pause([Leader]),
            3 => Math.Max(Pause(With(Role.Learner)), Kill([Leader])),
            4 => Kill(world.Processes),
            5 => RestartClientNode(),
            _ => StallDisks(),
        };
    }

    /// <summary>The leader proposes in several slots, reaches only one acceptor with them, and dies together with that one.</summary>
    /// <param name="keeper">That acceptor; it is changed to the leader's own, where it has one. It stays down.</param>
    public long OrphanSlots(ref SimulatedProcess keeper)
    {
        var leader = Leader;
        keeper = leader.Plan.Has(Role.Acceptor) ? leader : keeper;
        foreach (var other in With(Role.Acceptor))
        {
            world.Network.Cut(leader.Index, other.Index, other != keeper);
        }

        for (var slot = 0UL; slot < (ulong)world.Options.InFlightSlotsMax; slot++)
        {
            leader.Tell(Role.Proposer, new Submit([new OpenSession(slot)]));
            world.Agenda.Run(2);
        }

        world.Agenda.Run(50 + (2 * world.Conditions!.StepMilliseconds));
        world.Counters.OrphanedSlots++;
        keeper.Crash();
        world.Network.Heal();
        return leader == keeper ? 0 : Kill([leader]);
    }

    /// <summary>The leader and another acceptor die and the keeper returns, so that the next phase 1 asks it.</summary>
    public long RevealOrphans(SimulatedProcess keeper)
    {
        var leader = Leader;
        var voter = leader.Plan.Has(Role.Acceptor) ? leader : With(Role.Acceptor)[0];
        var milliseconds = Kill([.. new[] { leader, voter }.Distinct()]);
        keeper.Start();
        return milliseconds;
    }

    private SimulatedProcess[] With(Role role) => [.. world.Processes.Where(process => process.IsUp && process.Plan.Has(role))];

    private long Kill(IReadOnlyList<SimulatedProcess> victims)
    {
        var milliseconds = Random.Next(100, 3_000);
        foreach (var victim in victims.Where(victim => victim.IsUp))
        {
            victim.Crash(isPowerLost: Random.Chance(0.5));
            world.Agenda.After(milliseconds, victim.Start);
        }

        return milliseconds;
    }

    private long Pause(IReadOnlyList<SimulatedProcess> victims)
    {
        var milliseconds = Random.Next(300, 3_000);
        foreach (var victim in victims)
        {
            world.Counters.Pauses++;
            victim.Pause(milliseconds);
        }

        return milliseconds;
    }

    // It has moved from one learner to another before, as every client node of an old cluster has.
    private long RestartClientNode()
    {
        world.Agenda.Run(Pause(With(Role.Learner)) + 500);
        return Kill([With(Role.Client)[0]]);
    }

    private long StallDisks()
    {
        var milliseconds = Random.Next(2_000, 20_000);
        world.Counters.DiskStalls++;
        world.Conditions!.StallDisks(milliseconds);
        return milliseconds;
    }
}
