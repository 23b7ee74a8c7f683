using Paxos.Consensus.Messages;
using Paxos.Disk;
using Paxos.Disk.Journals;
using Paxos.Disk.Segments;
using Paxos.Testing.Disks;

namespace Paxos.Simulator.Disks;

/// <summary>
/// Reads an acceptor's votes with the reader that production runs. Time passes between the look into the index, the read and the response,
/// so that new votes, trims and damage come in between.
/// </summary>
internal sealed class SimulatedVoteReader(SimulatedDisk owner, World world, JournalIndex index)
{
    private const double SlowChance = 0.2;
    private const double FailureChance = 0.03;

    // Several times as long as a learner waits for an answer.
    private const long SlowMillisecondsMax = 400;

    public void Read(JournalReadRequest request)
    {
        var process = world.Find(owner.Role.Name)!;
        var reader = new VoteReader(index, request);
        world.Counters.JournalReads++;
        world.ReadsJournal(process);
        Later(process, () =>
        {
            var result = world.Random.Chance(FailureChance)
                ? new JournalReadFailed(owner.Blocks.Failure("open", BlockDisk.SegmentPrefix, Errno.EMFILE).Message)
                : reader.Read(owner.Blocks);
            Later(process, () => process.Tell(owner.Role.Role, result));
        });
    }

    private void Later(SimulatedProcess process, Action work)
    {
        var incarnation = process.Incarnation;
        var isSlow = world.Faults.SlowSync > 0 && world.Random.Chance(SlowChance);
        world.Agenda.After(isSlow ? world.Random.Next(0, SlowMillisecondsMax) : owner.DrawMilliseconds(), () =>
        {
            if (process.Incarnation == incarnation)
            {
                work();
            }
        });
    }
}
