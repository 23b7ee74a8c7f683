using Paxos.Backup.Writing;
using Paxos.Node.Settings;
using Paxos.Protocol;
using Paxos.Protocol.Gossip;
using Paxos.Protocol.Gossip.Swim;
using Paxos.Protocol.Log;
using Paxos.Protocol.Roles;

namespace Paxos.Node.Backup.Archiving;

/// <summary>
/// Passes the learner's position to the archiver, and carries the archivers' coordination records (notes) to and from the replicated log.
/// Runs on the event loop only.
/// </summary>
internal sealed class LearnerLink(Learner learner, Archiver archiver, TimeProvider time)
{
    // Imitates the round trip through the log, during which a lagging learner would have caught up.
    private static readonly TimeSpan EchoDelay = TimeSpan.FromSeconds(1);

    // An older leader does not accept notes. Until it is upgraded, each archiver receives only its own.
    private readonly Queue<(ArchiveNote Note, long SentAt)> echoes = new();
    private bool hasSeenOthers;

    public void AfterTick(Membership membership)
    {
        foreach (var note in archiver.Tick(ReadPosition(membership), [.. learner.ArchiveFeed.TakeNotes(), .. TakeEchoes()]))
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
                echoes.Enqueue((note, time.GetTimestamp()));
            }
        }
    }

    private IEnumerable<ArchiveNote> TakeEchoes()
    {
        while (echoes.TryPeek(out var echo) && time.GetElapsedTime(echo.SentAt) >= EchoDelay)
        {
            yield return echoes.Dequeue().Note;
        }
    }

    private LearnerPosition? ReadPosition(Membership membership)
    {
        if (learner is not { Configuration: { } cluster, IsBeginning: false, DivergedReason: "", Store: var store, Id.Name: var name })
        {
            return null;
        }

        // Right after a start gossip may not know the others yet, but the acceptors show that there are some.
        var learners = membership.AliveWith(Role.Learner);
        hasSeenOthers |= learners.Any(other => other != name);
        var bytes = store.IsBlank ? 0 : Math.Max(1, store.Bytes);
        return new LearnerPosition(name, cluster.ClusterId, learner.AppliedTo, learner.Hash, learner.WholeSnapshotAt, bytes)
        {
            ChangedAt = learner.ArchiveFeed.ChangedAt,
            ClusterTime = store.ClusterTime,
            Keys = store.KeyCount,
            Learners = learners,
            IsAlone = !hasSeenOthers && cluster.Acceptors.Count == 1,
            RestoredFrom = learner.ArchiveFeed.RestoredFrom,
        };
    }
}
