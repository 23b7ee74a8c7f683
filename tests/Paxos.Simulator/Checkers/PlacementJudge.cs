using Paxos.Consensus.Messages;
using Paxos.Consensus.Roles;
using Paxos.Primitives;

namespace Paxos.Simulator.Checkers;

/// <summary>Judges where the leader is by the true distances between the sites, which no role knows (rule Q3).</summary>
internal sealed class PlacementJudge(World world) : Checker
{
    private bool hasTransferred;

    /// <inheritdoc/>
    public override string Name => "placement";

    // What the network and a narrow link add to a round trip at random.
    private long NoiseMilliseconds => 30 + (world.Faults.LinkBytesPerMillisecond is > 0 and var rate ? 8_000 / rate : 0);

    /// <summary>Whether another proposer is so much nearer that no measurement can miss it. Stalls can spoil every one.</summary>
    public bool MustGiveWay(SimulatedProcess leader) => world.Faults.StallMilliseconds == 0 && world.Processes.Any(other =>
        other.IsUp && other.Plan.Has(Role.Proposer) && 2 * (FindLongest(other) + NoiseMilliseconds) <= FindShortest(leader));

    /// <summary>Whether a leader has given way since the last call.</summary>
    public bool TakeTransfer()
    {
        var taken = hasTransferred;
        hasTransferred = false;
        return taken;
    }

    /// <inheritdoc/>
    public override void Reported(NodeId role, Event fact)
    {
        if (fact is not NearerProposerFound nearer)
        {
            return;
        }

        if (world.Find(role.Name)!.NodeOf(Role.Proposer) is Proposer leader && leader.HighestBallot.Epoch != leader.Configuration!.Epoch)
        {
            throw Violation($"Q3: {role} compares round trips to the acceptors of two epochs");
        }

        hasTransferred = true;
        var own = FindLongest(world.Find(role.Name)!);
        var other = FindShortest(world.Find(nearer.Name)!);
        if (3 * other >= 2 * own)
        {
            throw Violation($"Q3: {role}, {own} ms from a quorum, gives way to {nearer.Name}, which is {other} ms from one");
        }
    }

    // An acceptor that has failed may come and go.
    private long FindShortest(SimulatedProcess proposer) => FindQuorumRoundTrip(proposer, _ => true);

    private long FindLongest(SimulatedProcess proposer) => FindQuorumRoundTrip(proposer, acceptor => !acceptor.IsLeftDead);

    private long FindQuorumRoundTrip(SimulatedProcess proposer, Func<SimulatedProcess, bool> answers)
    {
        var configuration = proposer.NodeOf(Role.Proposer)?.Configuration ?? world.Checkers.Configurations[^1];
        return configuration.Acceptors
            .Select(acceptor => world.Find(acceptor.Name)!)
            .Where(answers)
            .Select(acceptor => world.Conditions!.RoundTripBetween(proposer, acceptor))
            .Order()
            .ElementAt(configuration.Phase2Quorum - 1);
    }
}
