using Paxos.Backup.Writing;
using Paxos.Consensus.Gossip.Swim;
using Paxos.Node.Telemetry.Metering;
using Paxos.Primitives;
using Paxos.Serving.Roles;

namespace Paxos.Node.Backup.Archiving;

/// <summary>
/// Connects a learner (a replica of the store) to its archiver, which uploads backups on another thread. The archivers of a cluster elect
/// an uploader and share its progress through Paxos log entries called notes. After each tick, this gives the archiver the learner's
/// applied position and the newly committed notes, and proposes the notes that it returns. Runs on the event loop only.
/// </summary>
internal sealed class LearnerLink(Learner learner, Archiver archiver, WallClock clock)
{
    private bool hasSeenOtherLearners;

    public void AfterTick(Membership membership)
    {
        foreach (var note in archiver.Tick(ReadPosition(membership), [.. learner.ArchiveFeed.TakeNotes()]))
        {
            learner.Propose(note);
        }
    }

    private LearnerPosition? ReadPosition(Membership membership)
    {
        var learners = membership.AliveWith(Role.Learner);
        hasSeenOtherLearners |= learners.Any(other => other != learner.Id.Name);

        // The notes of an uploader whose link to the leader is down are lost, so it is replaced as if it were absent.
        var connected = learners.Where(name => name == learner.Id.Name || membership.Find(name)!.Reaches(learner.Leader)).ToList();
        return LearnerPosition.Of(learner, connected, hasSeenOtherLearners, clock.ReadDate());
    }
}
