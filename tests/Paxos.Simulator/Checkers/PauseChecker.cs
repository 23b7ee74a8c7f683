using Paxos.Consensus.Log;
using Paxos.Serving.Roles;

namespace Paxos.Simulator.Checkers;

/// <summary>
/// Checks rule M7 at every pause of a batch, since a pause is too short for many applications to read in it: a revision that readers have
/// seen gains no more changes, and no snapshot starts.
/// </summary>
internal sealed class PauseChecker(Learner learner)
{
    private const string Name = "pause";
    private const string Writing = "Writing";

    private (Slot AppliedTo, long Revision, int? Changes, string Snapshot)? pause;

    /// <summary>Called after each run of the event loop.</summary>
    public void Check()
    {
        if (pause is var (appliedTo, revision, shown, snapshot))
        {
            if (CountChanges(revision) is var changes && changes > shown)
            {
                throw new ViolationException(Name, $"M7: {learner.Id} has shown {shown} of the {changes} changes of revision {revision}");
            }

            if (learner.AppliedTo == appliedTo && snapshot != Writing && learner.SnapshotState == Writing)
            {
                throw new ViolationException(Name, $"M7: {learner.Id} starts a snapshot in the middle of slot {appliedTo.Next}");
            }
        }

        pause = learner.HasPausedBatch
            ? (learner.AppliedTo, learner.Store.Revision, CountChanges(learner.Store.Revision), learner.SnapshotState)
            : null;
    }

    // A copy of another store is loaded into the compacted revision by several commands.
    private int? CountChanges(long revision)
    {
        var log = learner.Store.KeySpace.Changes;
        return revision > learner.Store.CompactRevision ? log.IndexOf(revision + 1) - log.IndexOf(revision) : null;
    }
}
