using Paxos.Backup.Format;
using Paxos.Backup.Storage;
using Paxos.Consensus.Log;

namespace Paxos.Node.Tests.Archiving;

public sealed class LockedBucketTests
{
    [Fact]
    public void Backups_continue_whichever_response_is_lost()
    {
        var lost = new BackupException("The response is lost.", new IOException());
        for (int failing = 1, calls = 1; failing <= calls; failing++)
        {
            calls = 0;
            using var objects = new MemoryObjects { IsLocked = true };
            objects.AfterCall = () => _ = ++calls == failing ? throw lost : 0;
            var learner = new ScriptedLearner();
            using var archiver = learner.NewArchiver(() => objects.Open());
            for (var second = 0; second < 60; second++)
            {
                var failure = Record.Exception(() => learner.Write(1, archiver));
                Assert.True(failure is null || failure == lost, $"After call {failing}: {failure}");
            }

            objects.AfterCall = () => { };
            learner.Drain(archiver);
            learner.Step(archiver, isLast: true);
            Assert.InRange(learner.Verify(objects.Open()).Proven, 1, int.MaxValue);
            Assert.Equal(learner.Store.Revision, ScriptedLearner.Restore(objects.Open()).State.Store.Revision);
        }
    }

    [Fact]
    public void A_damaged_object_that_cannot_be_replaced_does_not_count_as_written()
    {
        using var objects = new MemoryObjects { IsLocked = true };
        var history = objects.Open().Of(new HistoryId(1));
        var label = new BackupLabel(Slot.First, ClusterTime: 1, Keys: 1, "learner1");
        history.WriteLabel(label);
        objects.Objects[history.PathOf(label)][^1]++;

        Assert.Throws<BackupException>(() => history.WriteLabel(label));
    }
}
