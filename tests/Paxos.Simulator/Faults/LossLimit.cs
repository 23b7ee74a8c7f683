using Paxos.Consensus.Log;
using Paxos.Primitives;

namespace Paxos.Simulator.Faults;

/// <summary>
/// Which disks may be lost while the acceptors change: a minority of the newest configuration, of the one before until the change is
/// complete, and of each that may still be decided. A disk that has not joined yet counts as missing.
/// </summary>
internal sealed class LossLimit(World world)
{
    // A leader may for so long believe an answer of a disk that is gone, if its clock stands still.
    private const long DoubtMilliseconds = 6_000;

    private readonly List<(uint FromEpoch, IReadOnlyList<string> Names)> requested = [];
    private readonly Dictionary<string, (long At, uint Epoch)> losses = [];

    private Configuration Newest => world.Checkers.Configurations[^1];

    /// <summary>The configurations whose quorums are needed.</summary>
    public IEnumerable<Configuration> Needed => world.Checkers.Configurations.TakeLast(world.Checkers.IsComplete(Newest.Epoch) ? 1 : 2);

    /// <summary>Whether the disk is in its process, has joined, and holds all that it ever held.</summary>
    public bool IsSound(ConfiguredAcceptor acceptor) => world.Find(acceptor.Name) is { IsLeftDead: false } process
        && process.DiskOf(Role.Acceptor) is { DurableState: DiskState.Active, IsDamaged: false, IsPutBack: false } disk
        && disk.Disk == acceptor.Disk;

    /// <summary>Whether the disk in a process may be lost or damaged now.</summary>
    public bool Allows(SimulatedProcess process)
    {
        var disk = process.DiskOf(Role.Acceptor).Disk;
        return world.Checkers.Formed is not null
            && Needed.All(set => !set.Contains(disk) || set.Acceptors.Count(it => it.Disk != disk && Stays(it)) >= set.Phase1Quorum)
            && requested.TrueForAll(request => request.FromEpoch < Newest.Epoch || HasQuorum(request.Names, without: process.Name));
    }

    /// <summary>The disk in a process is lost.</summary>
    public void RecordLoss(SimulatedProcess process)
    {
        // A leader never takes a removed disk for one that may join.
        if (process.DiskOf(Role.Acceptor).DurableState != DiskState.Active || Newest.Find(process.Name) is not null)
        {
            losses[process.Name] = (world.Agenda.Now, Newest.Epoch);
        }
    }

    /// <summary>Whether a change may be asked for; if so, it limits later losses.</summary>
    public bool TryRequest(uint fromEpoch, IReadOnlyList<string> names)
    {
        var isAllowed = HasQuorum(names, without: string.Empty);
        if (isAllowed)
        {
            requested.Add((fromEpoch, names));
        }

        return isAllowed;
    }

    private bool HasQuorum(IReadOnlyList<string> names, string without) =>
        names.Count(name => name != without && IsCertain(name)) >= Quorum.Majority(names.Count);

    // A disk that was away in this epoch may yet be replaced by the blank one that stood in for it, and that one is gone.
    private bool Stays(ConfiguredAcceptor member) =>
        IsSound(member) && !(losses.TryGetValue(member.Name, out var loss) && loss.Epoch == Newest.Epoch);

    private bool IsCertain(string name) => Newest.Find(name) is { } member
        ? Stays(member)
        : !world.Find(name)!.DiskOf(Role.Acceptor).IsDamaged && !IsInDoubt(name);

    private bool IsInDoubt(string name) =>
        losses.TryGetValue(name, out var loss) && loss.Epoch == Newest.Epoch && world.Agenda.Now - loss.At < DoubtMilliseconds;
}
