using Paxos.Consensus.Log;
using Paxos.Consensus.Messages;
using Paxos.Consensus.Roles;
using Paxos.Primitives;

namespace Paxos.Simulator.Faults;

/// <summary>
/// Whoever runs a cluster whose acceptors change. It asks for any change at any time, twice and from old epochs too, of every proposer
/// that believes it leads. It deletes a disk as soon as any leader says that it may, or lets it sleep and come back.
/// </summary>
internal sealed class Administrator(World world, DiskDamage damage, Action<SimulatedProcess, long> crash)
{
    private const long WatchMilliseconds = 100;

    private readonly HashSet<DiskId> retired = [];
    private AcceptorsReport? newest;

    /// <summary>Whether the faults are over, and it does what the manual says until every member votes.</summary>
    public bool IsMending { get; set; }

    /// <summary>Whether the newest change is complete and every member votes.</summary>
    public bool IsDone => newest is { Phase: ChangePhase.Complete } && newest.Newest.Epoch == Decided.Epoch
        && newest.Disks.All(disk => disk.Answers);

    private Prng Random => world.Random;

    private Configuration Decided => world.Checkers.Configurations[^1];

    private IEnumerable<SimulatedProcess> Leaders =>
        world.Processes.Where(process => process.NodeOf(Role.Proposer) is Proposer { Activity: ProposerActivity.Leading });

    /// <summary>Begins to watch the leaders.</summary>
    public void Begin()
    {
        world.Sending += OnSending;
        Watch();
    }

    /// <summary>What the leader said last.</summary>
    public string Describe() =>
        $"the change to {newest?.Newest} is {newest?.Phase}: {newest?.WaitsFor}; "
        + string.Join(", ", newest?.Disks.Select(disk => $"{disk.Name} {disk.Standing}{(disk.Answers ? "" : " (silent)")}") ?? []);

    /// <summary>Asks for a change.</summary>
    public void Request()
    {
        foreach (var leader in Leaders)
        {
            // A leader that was deposed without noticing is asked for another change than its successor.
            var epoch = Random.Chance(0.1) ? (uint)Random.Next(0, Decided.Epoch) : leader.NodeOf(Role.Proposer)!.Configuration!.Epoch;
            for (var times = Random.Chance(0.2) ? 2 : 1; times > 0; times--)
            {
                var names = DrawNames();
                var replaced = names.Where(name => Decided.Find(name) is { } member && !damage.Limit.IsSound(member) && Random.Chance(0.7));
                if (damage.Limit.TryRequest(epoch, names))
                {
                    leader.Tell(Role.Proposer, new AcceptorChangeRequest(0, epoch, names, [.. replaced]));
                }
            }
        }
    }

    private List<string> DrawNames()
    {
        var (staying, joining) = Random.Next(1, 4) switch { 1 => (0.0, 1.0), 2 => (1.0, 0.6), _ => (0.7, 0.5) };
        return [.. world.Topology.NamesOf(Role.Acceptor).Where(name => Decided.Find(name) is not null ? Random.Chance(staying)
            : Random.Chance(world.Find(name)!.DiskOf(Role.Acceptor).DurableState == DiskState.Blank ? joining : 0.1))];
    }

    private void Watch()
    {
        foreach (var leader in Leaders)
        {
            leader.Tell(Role.Proposer, new AcceptorsRequest(0));
        }

        if (IsMending && world.Checkers.Formed is not null)
        {
            Mend();
        }

        world.Agenda.After(WatchMilliseconds, Watch);
    }

    private void OnSending(Envelope envelope)
    {
        if (envelope.Message is not AcceptorsResponse { Report: { } report } response)
        {
            return;
        }

        newest = report;
        world.Counters.ChangesRefused += response.Refusal is null ? 0 : 1;
        foreach (var former in world.Checkers.Configurations.Take((int)report.Newest.Epoch).SelectMany(set => set.Acceptors))
        {
            if (!report.Disks.Any(disk => disk.Disk == former.Disk && disk.IsNeeded) && retired.Add(former.Disk))
            {
                world.Agenda.After(0, () => Retire(former));
            }
        }
    }

    private void Retire(ConfiguredAcceptor former)
    {
        var process = world.Find(former.Name)!;
        var disk = process.DiskOf(Role.Acceptor);
        if (IsMending || disk.Disk != former.Disk || disk.DurableState != DiskState.Active || Random.Chance(0.15))
        {
            return;
        }

        var isDeleted = Random.Chance(0.8);
        crash(process, isDeleted ? 300 : 5_000);
        if (isDeleted && !process.IsUp)
        {
            world.Counters.DisksFreed++;
            damage.LoseAcceptor(process);
        }
    }

    // Disks that cannot vote under a member's name are emptied, and nodes that find no cluster get the names of the present acceptors.
    private void Mend()
    {
        foreach (var process in world.Processes.Where(process => process.IsUp))
        {
            var isUseless = Decided.Find(process.Name) is { } member && process.NodeOf(Role.Acceptor) is Acceptor { Disk: var disk }
                && (disk.QuarantineReason.Length > 0 || (disk.Identity!.Disk != member.Disk && retired.Contains(disk.Identity.Disk)));
            var isLost = process.Roles.Any(host => host.Node is not Acceptor and { Configuration: null })
                && !process.Seeds.Any(name => damage.Limit.Needed.All(set => set.Find(name) is { } seed && damage.Limit.IsSound(seed)))
                && !process.Seeds.SequenceEqual(world.PresentAcceptors);
            if (isUseless || isLost)
            {
                process.Crash(isPowerLost: false);
                if (isUseless)
                {
                    damage.LoseAcceptor(process);
                }

                process.Start();
            }
        }
    }
}
