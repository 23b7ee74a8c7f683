using Paxos.Backup.Format;
using Paxos.Backup.Reading;
using Paxos.Backup.Storage;
using Paxos.Backup.Writing;

namespace Paxos.Node.Tests.Archiving;

[Trait("Rule", "H6")]
public sealed class ArchiveHealthTests : IDisposable
{
    private readonly MemoryObjects objects = new();
    private readonly ScriptedLearner learner = new() { Options = new() { RefreshInterval = TimeSpan.FromSeconds(10) } };
    private readonly Archiver archiver;

    public ArchiveHealthTests()
    {
        archiver = learner.NewArchiver(() => objects.Open());
        learner.Write(45, archiver);
    }

    public void Dispose()
    {
        archiver.Dispose();
        objects.Dispose();
    }

    [Theory]
    [InlineData("log")]
    [InlineData("bases")]
    public void Damage_is_an_alarm_until_a_new_backup_and_a_hole_in_the_window_until_it_verifies(string kind)
    {
        var damaged = objects.Objects.Last(it => it.Key.Split('/')[1] == kind).Value;
        damaged[^1] ^= 1;
        learner.Verify(objects.Open());
        var states = new List<(bool, VerificationState)>();
        objects.AfterCall = () => states.Add((archiver.EvaluateHealth().IsHealthy, archiver.EvaluateHealth().Verification));

        learner.Write(25, archiver);

        Assert.Contains((false, VerificationState.Damaged), states);
        Assert.Equal((true, VerificationState.Good), states[^1]);
        Assert.Contains("found damage", archiver.EvaluateHealth().VerificationSentence, StringComparison.Ordinal);
        Assert.True(ScriptedLearner.ListChains(objects.Open())[^1].From > ScriptedLearner.Start.AddSeconds(45));

        damaged[^1] ^= 1;
        Assert.Empty(learner.Verify(objects.Open()).Damage);
        Assert.Equal(ScriptedLearner.Start.AddSeconds(1), Assert.Single(ScriptedLearner.ListChains(objects.Open())).From);
    }

    [Fact]
    public void A_write_that_arrives_late_is_overdue_at_once_and_an_alarm_only_if_it_stays_unarchived()
    {
        ArchiveEverything();
        learner.Write(1);
        learner.Wait(TimeSpan.FromMinutes(2));

        learner.Tick(archiver);
        var atArrival = archiver.EvaluateHealth();
        learner.Wait(learner.Options.LagMax + TimeSpan.FromSeconds(1));
        var later = archiver.EvaluateHealth();
        learner.Drain(archiver);

        Assert.Equal((ArchiveCondition.Starting, TimeSpan.FromMinutes(2)), (atArrival.Condition, atArrival.Lag));
        Assert.Contains("120 s", atArrival.Sentence, StringComparison.Ordinal);
        Assert.Equal(ArchiveCondition.Unhealthy, later.Condition);
        Assert.Equal((ArchiveCondition.Healthy, TimeSpan.Zero), (archiver.EvaluateHealth().Condition, archiver.EvaluateHealth().Lag));
    }

    [Theory]
    [InlineData(10)]
    [InlineData(5_000)]
    public void A_backlog_that_arrives_at_once_is_as_old_as_its_first_write(int seconds)
    {
        ArchiveEverything();
        learner.Write(seconds);

        learner.Tick(archiver);

        Assert.Equal(TimeSpan.FromSeconds(seconds - 1), archiver.EvaluateHealth().Lag);
    }

    [Fact]
    public void A_new_write_after_a_long_silence_has_no_lag()
    {
        ArchiveEverything();
        learner.Wait(TimeSpan.FromMinutes(2));
        learner.Write(1);

        learner.Tick(archiver);

        Assert.Equal((ArchiveCondition.Healthy, TimeSpan.Zero), (archiver.EvaluateHealth().Condition, archiver.EvaluateHealth().Lag));
    }

    [Theory]
    [InlineData(false, 0)]
    [InlineData(true, 24)]
    public void Without_a_timestamp_in_the_past_the_lag_counts_from_the_arrival(bool logsDates, int hoursAhead)
    {
        ArchiveEverything();
        learner.LogsDates = logsDates;
        learner.ClockError = TimeSpan.FromHours(hoursAhead);
        learner.Write(1);

        learner.Tick(archiver);
        learner.Wait(TimeSpan.FromMinutes(2));

        var health = archiver.EvaluateHealth();
        Assert.Equal((ArchiveCondition.Unhealthy, TimeSpan.FromMinutes(2)), (health.Condition, health.Lag));
    }

    [Fact]
    public void A_verification_that_fails_for_a_missing_key_is_told_until_one_succeeds()
    {
        Assert.Throws<BackupException>(() => learner.Verify(objects.Open(new ArchiveKeys([new byte[32]]))));
        Assert.Equal(VerificationState.Failed, EvaluateAfter(TimeSpan.Zero));

        learner.Verify(objects.Open());
        Assert.Equal(VerificationState.Good, EvaluateAfter(TimeSpan.Zero));
    }

    [Fact]
    public void A_verification_that_was_killed_is_told_after_a_day()
    {
        var killing = new WorkProgress(_ => throw new OperationCanceledException());
        Assert.Throws<OperationCanceledException>(() => Verifier.Run(objects.Open(), new(), learner.Clock, killing, Assert.Fail));

        Assert.Equal(VerificationState.None, EvaluateAfter(TimeSpan.FromHours(23)));
        Assert.Equal(VerificationState.Failed, EvaluateAfter(TimeSpan.FromHours(2)));
    }

    [Fact]
    public void A_verification_is_overdue_a_month_after_the_first_backup_and_one_of_a_part_does_not_count()
    {
        Assert.Equal(VerificationState.None, EvaluateAfter(TimeSpan.FromDays(31)));
        learner.Verify(objects.Open(), archiver.Progress.Bases[^1].Title);
        Assert.Equal(VerificationState.Overdue, EvaluateAfter(TimeSpan.FromDays(2)));

        learner.Verify(objects.Open());
        Assert.Equal(VerificationState.Good, EvaluateAfter(TimeSpan.FromDays(31)));
        Assert.Equal(VerificationState.Overdue, EvaluateAfter(TimeSpan.FromDays(2)));
    }

    private void ArchiveEverything()
    {
        learner.Wait(learner.Options.Interval);
        learner.Drain(archiver);
    }

    private VerificationState EvaluateAfter(TimeSpan time)
    {
        learner.Wait(time);
        learner.Write(25, archiver);
        return archiver.EvaluateHealth().Verification;
    }
}
