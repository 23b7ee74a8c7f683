using Paxos.Consensus.Log;
using Paxos.Consensus.Messages;
using Paxos.Consensus.Roles;
using Paxos.Primitives;

namespace Paxos.Simulator.Faults;

/// <summary>Faults between any two steps of a change of the acceptors. They take milliseconds, so chance seldom hits them.</summary>
internal sealed class ChangeFaults(World world, DiskDamage damage, NetworkFaults network, Action<SimulatedProcess, long> crash)
{
    private readonly HashSet<(string Step, uint Epoch)> seen = [];

    private Prng Random => world.Random;

    private IEnumerable<SimulatedProcess> Learners => world.Processes.Where(process => process.Plan.Has(Role.Learner));

    /// <summary>Begins to watch for steps.</summary>
    public void Begin() => world.Sending += OnSending;

    /// <summary>
    /// An acceptor's disk is lost for good, or is only not mounted: then a blank one comes under its name, and the old one may come back.
    /// </summary>
    public void LoseDisk()
    {
        var names = world.Topology.NamesOf(Role.Acceptor);
        var victim = world.Find(names[(int)Random.Next(0, names.Count - 1)])!;
        if (!damage.Limit.Allows(victim))
        {
            return;
        }

        crash(victim, 300);
        if (Random.Chance(0.5) || victim.DiskOf(Role.Acceptor) is { IsDamaged: true } or { IsPutBack: true })
        {
            world.Counters.DisksLost++;
            damage.LoseAcceptor(victim);
            return;
        }

        Exchange(victim);
        world.Agenda.After(Random.Next(500, 4_000), () => Exchange(victim));
    }

    private static (string Step, uint Epoch)? FindStep(Envelope envelope) => envelope.Message switch
    {
        Accept { Batches: [{ Commands: [ChangeAcceptors change] }] } => ("proposed", change.To.Epoch),
        ProgressReport { Reconfiguration: var state } => (state.StartedIn == Slot.None ? "decided" : "started", state.Epoch),
        IdentityResponse { MayVote: true } when envelope.To.Role == Role.Proposer => ("told", envelope.Epoch),
        Prepare prepare => ("prepared", prepare.Ballot.Epoch),
        Promise promise => ("promised", promise.Ballot.Epoch),
        Accept accept => ("switched", accept.Ballot.Epoch),
        Accepted accepted => ("voted", accepted.Ballot.Epoch),
        Trim { TrimTo.Number: > 0 } trim => ("trimmed", trim.Ballot.Epoch),
        _ => null,
    };

    private void Exchange(SimulatedProcess victim)
    {
        var disk = victim.DiskOf(Role.Acceptor);
        if (world.Faults.DiskLossInterval > 0 && damage.Limit.Allows(victim) && disk is { IsDamaged: false, IsPutBack: false })
        {
            crash(victim, 300);
            damage.Limit.RecordLoss(victim);
            world.Counters.DisksExchanged++;
            world.Note(TraceKind.Disk, disk.Role, default, [], "exchanged");
            disk.Exchange();
        }
    }

    private void OnSending(Envelope envelope)
    {
        if (FindStep(envelope) is { Epoch: > 0 } step && seen.Add(step) && Random.Chance(world.Faults.ChangeStepFault))
        {
            world.Counters.StepsStruck++;
            var leader = world.Find((envelope.From.Role == Role.Proposer ? envelope.From : envelope.To).Name)!;
            if (Random.Chance(0.3))
            {
                // At once, so that the very message of this step reaches only some.
                Isolate([leader, .. world.Processes.Where(_ => Random.Chance(0.25))]);
            }
            else
            {
                world.Agenda.After(Random.Next(0, 3), () => Strike(leader));
            }
        }
    }

    private void Strike(SimulatedProcess leader)
    {
        switch (world.Faults.ChangeStepFault > 0 ? Random.Next(1, 10) : 0)
        {
            case 1:
                world.Counters.Sleepers++;
                var milliseconds = Random.Next(1_000, 4_000);
                leader.Pause(milliseconds);
                leader.FreezeClock(Random.Chance(0.5) ? milliseconds : 0);
                break;
            case 2:
                crash(leader, 1_000);
                break;
            case 3:
                CrashAll(world.Processes);
                break;
            case 4:
                CrashAll(Learners);
                _ = Random.Chance(0.3) && damage.TryLoseLearner(Learners.First());
                break;
            case 5:
                Isolate([.. Learners.Where(_ => Random.Chance(0.7))]);
                break;
            case 6:
                LoseDisk();
                break;
            case 7:
                // Whoever is left out sleeps through this change and the next ones.
                world.Counters.Sleepers++;
                world.Processes[(int)Random.Next(0, world.Processes.Count - 1)].Pause(Random.Next(1_000, 5_000));
                break;
            case 8:
                StopJoining();
                break;
            case 9 when leader.NodeOf(Role.Proposer) is Proposer proposer:
                world.Network.Gap = (proposer.HighestBallot, proposer.NextSlot);
                world.Agenda.After(Random.Next(200, 1_500), () => world.Network.Gap = null);
                break;
            case 10 when leader.NodeOf(Role.Proposer) is Proposer { Activity: not ProposerActivity.Standby }:
                AddLateChange(leader);
                break;
        }
    }

    // A deposed leader's change can be recovered behind the one that won. That takes so many faults in a row that it is put into the
    // leader's queue here; a scenario test has the whole schedule. A standby would relay it, and no link carries such a command.
    private void AddLateChange(SimulatedProcess leader)
    {
        if (world.Checkers.Configurations is [.., var from, var won])
        {
            var late = new Submit([new ChangeAcceptors(from, from.Next(from.Acceptors.Take(1), won.FirstSlot.Next))]);
            var sender = new NodeId(world.Topology.NamesOf(Role.Client)[0], Role.Client);
            leader.Arrive(new Envelope(sender, new NodeId(leader.Name, Role.Proposer), from.ClusterId, from.Epoch, late));
        }
    }

    // The acceptors that have not joined stay away, so the present epoch must go on alone, even after a power loss.
    private void StopJoining()
    {
        var blank = world.Processes.Where(process =>
            process.Plan.Roles is [Role.Acceptor] && process.DiskOf(Role.Acceptor).DurableState == DiskState.Blank);
        foreach (var process in blank.ToArray())
        {
            crash(process, 20_000);
        }

        world.Agenda.After(Random.Next(100, 1_000), () => CrashAll(world.Processes));
    }

    private void CrashAll(IEnumerable<SimulatedProcess> processes)
    {
        foreach (var process in processes)
        {
            crash(process, 400);
        }
    }

    private void Isolate(IReadOnlyList<SimulatedProcess> side) =>
        network.Cut(NetworkFaults.Links(side, world.Processes.Except(side)), Random.Next(300, 2_500));
}
