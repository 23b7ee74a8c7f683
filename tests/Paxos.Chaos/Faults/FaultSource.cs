using System.Diagnostics;
using System.Globalization;
using Paxos.Primitives;
using Paxos.Processes;

namespace Paxos.Chaos.Faults;

/// <summary>
/// Draws faults. Kinds come in rounds, each kind once a round in a random order, so that none is left out for long. The draws depend on the
/// seed only, but their targets also on which node leads and which nodes have a fault already.
/// </summary>
/// <param name="random">The source of all draws.</param>
/// <param name="kinds">The kinds that are possible on this machine.</param>
/// <param name="targets">All nodes.</param>
/// <param name="cluster">Their cluster.</param>
/// <param name="writeLarge">Makes the workload write large values.</param>
internal sealed class FaultSource(
    Prng random, IReadOnlyList<FaultKind> kinds, IReadOnlyList<Target> targets, ProcessCluster cluster, Action writeLarge)
{
    private static readonly string[] Roles = ["proposer", "acceptor", "learner", "client"];

    private readonly Queue<FaultKind> round = new();
    private uint lostDisks;

    /// <summary>The next fault; null if none of its nodes can take it at present.</summary>
    /// <param name="leader">The leader's status, if one is known.</param>
    public Fault? Next(NodeFacts? leader)
    {
        var kind = NextKind();
        var role = Roles[random.Next(0, Roles.Length - 1)];
        var first = (int)random.Next(0, 4);
        var size = random.Next(1, 20);
        var hitsLeader = random.Chance(0.5);
        var strength = random.Next(0, 1_000) / 1_000.0;
        var mask = random.Chance(0.4) ? ulong.MaxValue : random.NextBits();
        var free = targets.Where(target => target.Fault is null).ToArray();
        if (kind is FaultKind.FullDisk or FaultKind.SlowDisk or FaultKind.FailingDisk)
        {
            free = [.. free.Where(target => target.Disk is not null)];
        }
        else if (kind == FaultKind.LostDisk)
        {
            // Two lost disks of three are a lost majority, so each waits until the epoch that replaces the last one is complete.
            var isWhole = IsWhole(leader) && !targets.Any(target => target.Fault?.Kind == FaultKind.Absence);
            free = [.. free.Where(target => isWhole && target.Node.Holds("acceptor"))];
            lostDisks += free.Length > 0 ? 1U : 0;
        }
        else
        {
            free = [.. free.Where(target => target.Node.Holds(role))];
        }

        if (free.Length == 0)
        {
            return null;
        }

        var place = Array.FindIndex(free, target => target.Node.Name == leader?.Leader);
        var start = hitsLeader && place >= 0 ? place : first;

        // Mostly one node, sometimes two, seldom all of a role.
        var count = kind switch
        {
            FaultKind.Kill or FaultKind.Pause or FaultKind.Partition or FaultKind.FullDisk => size == 1 ? free.Length : size <= 5 ? 2 : 1,
            _ => 1,
        };
        Target[] chosen = [.. Enumerable.Range(start, Math.Min(count, free.Length)).Select(index => free[index % free.Length])];
        return Make(kind, chosen, strength, mask);
    }

    /// <summary>The absence of an acceptor or a learner; null if none can take it at present.</summary>
    /// <param name="leader">The leader's status, if one is known.</param>
    public Fault? Absence(NodeFacts? leader)
    {
        var free = targets.Where(target => target is { Fault: null, Node: var node } && (node.Holds("acceptor") || node.Holds("learner")))
            .ToArray();

        // Beside a lost disk it would stop the cluster for all of its time, and the run would show nothing.
        if (free.Length == 0 || !IsWhole(leader))
        {
            return null;
        }

        writeLarge();
        return new KillFault(FaultKind.Absence, [free[random.Next(0, free.Length - 1)]]);
    }

    private bool IsWhole(NodeFacts? leader) => lostDisks == 0 || (leader is { ChangesAcceptors: false } && leader.Epoch == lostDisks);

    private FaultKind NextKind()
    {
        if (round.Count == 0)
        {
            var left = kinds.ToList();
            while (left.Count > 0)
            {
                var index = (int)random.Next(0, left.Count - 1);
                round.Enqueue(left[index]);
                left.RemoveAt(index);
            }
        }

        return round.Dequeue();
    }

    // Links are cut to all others or, more often, only to some of them: a node that only some can reach is the harder fault.
    private Fault Make(FaultKind kind, Target[] chosen, double strength, ulong mask)
    {
        Target[] far = [.. targets.Except(chosen).Where((_, index) => ((mask >> index) & 1) != 0)];
        string[] others = [.. far.Select(target => target.Node.Host)];
        var whom = mask == ulong.MaxValue ? "all" : string.Join(", ", far.Select(target => target.Node.Name));
        var share = 0.02 + (0.28 * strength);
        var rate = (int)(64 + (1_000 * strength));
        var isDeaf = strength < 0.5;
        return kind switch
        {
            FaultKind.Kill => new KillFault(kind, chosen),
            FaultKind.Pause => new PauseFault(chosen),
            FaultKind.Partition => new NetworkFault(kind, chosen, $"both ways, {whom}", async network =>
            {
                await network.DropFromAsync(others);
                await network.DropToAsync(others);
            }),
            FaultKind.OneWay => new NetworkFault(
                kind,
                chosen,
                isDeaf ? $"hears nothing from {whom}" : $"is not heard by {whom}",
                network => isDeaf ? network.DropFromAsync(others) : network.DropToAsync(others)),
            FaultKind.Loss => new NetworkFault(
                kind, chosen, string.Create(CultureInfo.InvariantCulture, $"{share:p0}"), network => network.LoseAsync(share)),
            FaultKind.Bandwidth => new NetworkFault(kind, chosen, $"{rate} kbit/s", network => network.LimitAsync(rate)),
            FaultKind.Delay => new DelayFault(
                chosen[0],
                [.. far.Select(target => target.Node.PeerAddress)],
                TimeSpan.FromMilliseconds(10 + (int)(490 * strength))),
            FaultKind.FullDisk => new FullDiskFault(chosen, writeLarge),
            FaultKind.SlowDisk => new SlowDiskFault(chosen[0], TimeSpan.FromMilliseconds(50 + (int)(750 * strength))),
            FaultKind.FailingDisk => new FailingDiskFault(chosen[0]),
            FaultKind.LostDisk => new LostDiskFault(chosen[0], cluster),
            _ => throw new UnreachableException($"A fault of an unknown kind: {kind}."),
        };
    }
}
