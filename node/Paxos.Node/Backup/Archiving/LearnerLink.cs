using Paxos.Backup.Writing;
using Paxos.Node.Settings;
using Paxos.Node.Telemetry.Metering;
using Paxos.Protocol;
using Paxos.Protocol.Gossip;
using Paxos.Protocol.Gossip.Swim;
using Paxos.Protocol.Log;
using Paxos.Protocol.Roles;

namespace Paxos.Node.Backup.Archiving;

/// <summary>
/// Connects a learner (a replica of the store) to its archiver, which uploads backups on another thread. The archivers of a cluster elect
/// an uploader and share its progress through Paxos log entries called notes. After each tick, this gives the archiver the learner's
/// applied position and the newly committed notes, and proposes the notes that it returns. Runs on the event loop only.
/// </summary>
internal sealed class LearnerLink(Learner learner, Archiver archiver, WallClock clock, TimeProvider time)
{
    // Imitates the round trip through the log, during which a lagging learner would have caught up.
    private static readonly TimeSpan LoopbackDelay = TimeSpan.FromSeconds(1);

    // A leader of an older version does not accept notes. Until it is upgraded, they are delivered back to the local archiver only.
    private readonly Queue<(ArchiveNote Note, long SentAt)> loopbackNotes = new();
    private bool hasSeenOtherLearners;

    public void AfterTick(Membership membership)
    {
        foreach (var note in archiver.Tick(ReadPosition(membership), [.. learner.ArchiveFeed.TakeNotes(), .. TakeLoopbackNotes()]))
        {
            if (membership.Find(learner.Leader) is not { Version: { Length: > 0 } version })
            {
                return;
            }

            if (!ProgramVersion.IsOlder(version, FeatureVersions.ArchiveNotes))
            {
                learner.Propose(note);
            }
            else if (learner.NotReadyReason.Length == 0)
            {
                loopbackNotes.Enqueue((note, time.GetTimestamp()));
            }
        }
    }

    private IEnumerable<ArchiveNote> TakeLoopbackNotes()
    {
        while (loopbackNotes.TryPeek(out var queued) && time.GetElapsedTime(queued.SentAt) >= LoopbackDelay)
        {
            yield return loopbackNotes.Dequeue().Note;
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
