using Paxos.Consensus.Log;
using Paxos.Primitives;
using Paxos.Simulator.Checkers;

namespace Paxos.Simulator.Faults;

/// <summary>
/// As many disks as the cluster promises to survive are lost at once, while one learner lags. Unlike the other faults, it does not look at
/// the snapshots first: the run must recover on the strength of the promise alone.
/// </summary>
internal sealed class DiskLosses(World world, DiskDamage damage, DiskLossChecker promise, Action<SimulatedProcess, long> crash)
{
    private List<SimulatedProcess> Learners => [.. world.Processes.Where(process => process.Plan.Has(Role.Learner))];

    /// <summary>Lets a learner fall behind, and calls <paramref name="later"/> with the loss.</summary>
    public void Begin(Action<long, Action> later)
    {
        var lagging = Learners[(int)world.Random.Next(0, Learners.Count - 1)];
        later(world.Random.Next(500, 3_000), () =>
        {
            lagging.Snapshots.IsFull = true;
            later(world.Random.Next(500, 2_500), () =>
            {
                lagging.Snapshots.IsFull = false;
                Lose(lagging);
            });
        });
    }

    private void Lose(SimulatedProcess lagging)
    {
        // An earlier loss would be one too many.
        if (damage.HasLostLearner || world.DamagesValues || promise.ExcusedTo > Slot.None || !damage.IsFormed())
        {
            return;
        }

        var count = promise.CountLosable(world.Checkers.Formed!);
        var acceptors = damage.Fragile.Take(world.Random.Chance(0.3) ? (int)world.Random.Next(1, count) : 0).Select(world.Find).ToList();
        var learners = Learners.Where(learner => learner != lagging).Take(count - acceptors.Count).ToList();
        foreach (var process in learners.Union(acceptors).Where(process => process!.IsUp))
        {
            crash(process!, 60);
        }

        learners.FindAll(learner => !learner.IsUp).ForEach(damage.LoseLearner);
        acceptors.FindAll(acceptor => !acceptor!.IsUp).ForEach(acceptor => damage.LoseAcceptor(acceptor!));
        world.Counters.DisksLostAtOnce += count;
    }
}
