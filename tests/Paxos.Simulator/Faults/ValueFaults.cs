using Paxos.Primitives;
using Paxos.Serving.Roles;
using Paxos.Store;
using Paxos.Store.Values;

namespace Paxos.Simulator.Faults;

/// <summary>
/// What happens to value files in the runs that have them: disks are full for a while, and in most runs with two copies the files of
/// one learner are damaged again and again. No learner's disk is lost in those, so that each value keeps a good copy.
/// </summary>
internal sealed class ValueFaults(World world)
{
    private readonly SimulatedProcess[] learners = [.. world.Processes.Where(process => process.Plan.Has(Role.Learner))];

    /// <summary>Whether the faults have ended.</summary>
    public bool IsOver { get; set; }

    /// <summary>Files of a few values, and deadlines that come several times in a run.</summary>
    public static ValueLimits DrawLimits(Prng random) => new()
    {
        SeparationThresholdBytes = random.Chance(0.5) ? 0 : random.Next(1_000, 8_000),
        QueueBytes = random.Chance(0.3) ? random.Next(1_000, 5_000) : 1 << 20,
        FileBytes = (int)random.Next(500, 6_000),
        ReleaseMilliseconds = (int)random.Next(100, 1_000),
        ScrubMilliseconds = (int)random.Next(1_000, 6_000),
        ReplacedBytes = 2_000,
    };

    /// <summary>Each start draws its cache: none, a small one, or one that holds all. States must be equal all the same.</summary>
    public static long DrawCacheBytes(Prng random) => random.Next(1, 4) switch
    {
        1 or 2 => 0,
        3 => random.Next(500, 5_000),
        _ => long.MaxValue,
    };

    /// <summary>Starts the faults.</summary>
    public void Begin()
    {
        if (world.Random.Chance(0.4))
        {
            Every(2_000, () => Draw().Values.FullUntil = world.Agenda.Now + world.Random.Next(100, 2_000));
        }

        world.DamagesValues = world.Options.TrimCopies > 1 && world.Random.Chance(0.7);
        if (world.DamagesValues)
        {
            Every(world.Random.Next(100, 1_500), Draw().Values.Damage);
        }
    }

    /// <summary>What keeps a learner from having all its values, and few dead ones, in its files; null if nothing does.</summary>
    public string? FindDisorder() => learners.Select(FindDisorder).FirstOrDefault(disorder => disorder is not null);

    private static bool CanReadAll(Learner learner)
    {
        try
        {
            return learner.Store.Current().ExportAll().All(version => !version.Key.IsEmpty);
        }
        catch (ValueUnreadableException)
        {
            return false;
        }
    }

    private string? FindDisorder(SimulatedProcess process)
    {
        var slack = 4 * (world.Options.Values.FileBytes + 1_000);
        if (process.NodeOf(Role.Learner) is not Learner { Store.Values: var values } learner)
        {
            return null;
        }

        if (values.MissingCount > 0 || !CanReadAll(learner))
        {
            return $"{learner.Id} lacks values: {learner.NotReadyReason}";
        }

        if (process.Values.Bytes > (5 * values.Bytes / 2) + slack && learner.ViewCount == 0)
        {
            return $"{learner.Id} has {process.Values.Bytes} bytes in files for {values.Bytes} of values";
        }

        return null;
    }

    private SimulatedProcess Draw() => learners[world.Random.Next(0, learners.Length - 1)];

    private void Every(long interval, Action strike) => world.Agenda.After(FaultRates.Exponential(world.Random, interval) + 1, () =>
    {
        if (!IsOver)
        {
            strike();
            Every(interval, strike);
        }
    });
}
