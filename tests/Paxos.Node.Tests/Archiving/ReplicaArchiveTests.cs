using Paxos.Backup.Reading;
using Paxos.Backup.Storage;
using Paxos.Backup.Writing;
using Paxos.Primitives.Modes;
using Paxos.Store;
using static Paxos.Testing.Store.StoreTexts;

namespace Paxos.Node.Tests.Archiving;

[Trait("Rule", "H8")]
public sealed class ReplicaArchiveTests : IDisposable
{
    private readonly MemoryObjects objects = new();
    private readonly ScriptedLearner learner = new();
    private readonly List<string> warnings = [];
    private readonly Archiver archiver;

    public ReplicaArchiveTests()
    {
        learner.Options = learner.Options with { Interval = TimeSpan.FromSeconds(1), Keep = TimeSpan.FromHours(1) };
        archiver = learner.NewArchiver(() => objects.Open());
        learner.Do(1_000, new StartReplica("source"));
        Feed(new BeginCopy(SourceId: 7, Revision: 10), new CopyKeys([Entry(10)]));
    }

    private DateTimeOffset Now => learner.Clock.GetUtcNow();

    private FeederReport Current => new() { CurrentAt = Now.AddMilliseconds(500).ToUnixTimeMilliseconds() };

    public void Dispose()
    {
        archiver.Dispose();
        objects.Dispose();
    }

    [Fact]
    public void Nothing_calls_a_first_copy_restorable_until_it_is_complete()
    {
        Lag(5);
        AssertVerdict(RestoreOutcome.IncompleteCopy);
        Assert.Empty(ScriptedLearner.ListChains(objects.Open()));
        Assert.Throws<BackupException>(() => Restore(new()));
        Assert.Throws<BackupException>(() => learner.Verify(objects.Open()));

        FinishCopy();

        AssertVerdict(RestoreOutcome.Restorable);
        Assert.Equal(10, Restore(new() { Backup = Assert.Single(archiver.Progress.Bases).Title }));
    }

    [Fact]
    public void During_a_new_copy_the_last_complete_state_is_restored_and_outlasts_the_retention()
    {
        FinishCopy();
        Follow(5);
        var completeAt = Now;
        CopyAgain();
        for (var day = 0; day < 4; day++)
        {
            learner.Wait(TimeSpan.FromDays(1));
            Lag(3);
        }

        AssertVerdict(RestoreOutcome.EarlierCopy);
        Assert.Equal(RestoreOutcome.EarlierCopy, learner.Verify(objects.Open()).Verdict!.Outcome);
        Assert.Equal(15, Restore(new()));
        Assert.Contains("revision 15", Assert.Single(warnings), StringComparison.Ordinal);
        Assert.Equal(completeAt.AddSeconds(-1), Assert.Single(ScriptedLearner.ListWindows(objects.Open())).To);
    }

    [Fact]
    public void A_new_copy_ends_with_a_backup_and_leaves_a_hole_in_the_window()
    {
        FinishCopy();
        Follow(2);
        CopyAgain();
        var within = Now;
        FinishCopy();

        AssertVerdict(RestoreOutcome.Restorable);
        Assert.Equal(2, ScriptedLearner.ListWindows(objects.Open()).Count);
        Assert.Equal(100, Restore(new() { Revision = 100 }));
        var refusal = Assert.Throws<UnwitnessedTimeException>(() => Restore(new() { At = within }));
        Assert.Equal((11, 100), (Restore(new() { At = refusal.Span.From }), Restore(new() { At = refusal.Span.To })));
    }

    [Theory]
    [InlineData(1)]
    [InlineData(10)]
    [InlineData(20)]
    public void A_time_within_a_lag_is_refused_with_the_times_around_it(int second)
    {
        FinishCopy();
        Follow(5);
        var cutAt = Now;
        Lag(20);
        Follow(5);

        var refusal = Assert.Throws<UnwitnessedTimeException>(() => Restore(new() { At = cutAt.AddSeconds(second) }));

        Assert.Equal((cutAt.AddSeconds(-0.5), cutAt.AddSeconds(21)), (refusal.Span.From, refusal.Span.To));
        Assert.Equal(14, Restore(new() { At = refusal.Span.From }));
        Assert.Equal(16, Restore(new() { At = refusal.Span.To }));
        Assert.Empty(warnings);
    }

    [Fact]
    public void A_lag_in_which_the_source_did_not_change_hides_nothing()
    {
        FinishCopy();
        Lag(20);
        Feed(new ReportProgress("source", Current));

        Assert.Equal(10, Restore(new() { At = Now.AddSeconds(-10) }));
    }

    [Fact]
    public void A_lag_that_never_ends_dates_the_newest_state_and_is_not_closed_by_force()
    {
        FinishCopy();
        var currentAt = Now.AddSeconds(-0.5);
        Lag(20);
        var within = new RestorePoint { At = Now.AddSeconds(-10) };

        Assert.Equal(currentAt, archiver.EvaluateHealth().RestorableTo);
        Assert.Equal(10, Restore(new()));
        Assert.Contains(Moment.Format(currentAt), Assert.Single(warnings), StringComparison.Ordinal);
        Assert.Equal(DateTimeOffset.MaxValue, Assert.Throws<UnwitnessedTimeException>(() => Restore(within)).Span.To);

        learner.Do(1_000, new ForcePromotion(1_000));
        learner.Write(1, archiver);
        Assert.Throws<UnwitnessedTimeException>(() => Restore(within));
        Assert.Equal(1_001, Restore(new() { At = Now }));
    }

    [Fact]
    public void Both_sides_of_a_resynchronization_are_restored_and_its_gap_is_refused()
    {
        FinishCopy();
        Follow(2);
        Feed(new StopReplication(new(ReplicaCondition.SourceCompacted, 40)), new StageDifference(0, [Entry(30)]));
        Lag(10);
        var within = Now;
        Feed(new ApplyDifference(Parts: 1, Revision: 50));
        Follow(2);

        Assert.Equal((12, 50, 52), (Restore(new() { Revision = 12 }), Restore(new() { Revision = 50 }), Restore(new())));
        Assert.Contains("50", Assert.ThrowsAny<BackupException>(() => Restore(new() { Revision = 30 })).Message, StringComparison.Ordinal);
        Assert.Throws<UnwitnessedTimeException>(() => Restore(new() { At = within }));
    }

    [Fact]
    public void A_verification_does_not_count_the_jump_of_a_promotion_as_revisions()
    {
        FinishCopy();
        Follow(2);
        var before = learner.Verify(objects.Open()).Revisions;

        learner.Do(1_000, new ForcePromotion(1_000));
        learner.Write(1, archiver);

        Assert.Equal(1_001, Restore(new()));
        Assert.InRange(learner.Verify(objects.Open()).Revisions - before, 1, 3);
    }

    private static KeyValue Entry(long revision) => new(Bytes($"key{revision}"), Bytes("value"), revision, revision, Version: 1);

    private long Restore(RestorePoint point) => ScriptedLearner.Restore(objects.Open(), point, warnings).State.Store.Revision;

    private void AssertVerdict(RestoreOutcome expected)
    {
        var health = archiver.EvaluateHealth();
        Assert.Equal((expected, expected == RestoreOutcome.Restorable), (health.Verdict!.Outcome, health.IsHealthy));
        Assert.Equal(health.Verdict, new RestoreForecast().Judge(objects.Open(), new()));
    }

    // A second passes first.
    private void Feed(params FeederCommand[] commands)
    {
        learner.Do(1_000, [.. commands.Select(command => command with { Epoch = learner.Store.Replica.Epoch })]);
        learner.Drain(archiver);
    }

    private void FinishCopy() => Feed(new ChangeStage(ReplicaStage.Copying, 0, ReplicaStage.Streaming, 0, "", Current));

    private void CopyAgain()
    {
        learner.Do(1_000, new ReinitializeReplica(Term: 0));
        Feed(new BeginCopy(SourceId: 7, Revision: 100));
        Feed(new CopyKeys([Entry(100)]));
    }

    private void Follow(int seconds)
    {
        for (var second = 0; second < seconds; second++)
        {
            var change = new ApplyChanges([Entry(learner.Store.Revision + 1)], Continues: false, IsComplete: true);
            Feed(change, new ReportProgress("source", Current));
        }
    }

    private void Lag(int seconds)
    {
        for (var second = 0; second < seconds; second++)
        {
            Feed(new ReportProgress("source", learner.Store.Replica.Report));
        }
    }
}
