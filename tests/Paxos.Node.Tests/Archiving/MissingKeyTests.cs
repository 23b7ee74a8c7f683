using Paxos.Backup.Format;
using Paxos.Backup.Reading;
using Paxos.Backup.Storage;
using Paxos.Backup.Writing;
using Paxos.Store;
using static Paxos.Node.Tests.Archiving.ScriptedLearner;
using static Paxos.Testing.Store.StoreTexts;

namespace Paxos.Node.Tests.Archiving;

[Trait("Rule", "H6")]
public sealed class MissingKeyTests : IDisposable
{
    private readonly MemoryObjects objects = new() { IsLocked = true };
    private readonly ScriptedLearner learner = new() { Options = new() { Interval = TimeSpan.FromSeconds(1) } };

    public void Dispose() => objects.Dispose();

    // Each word is the key file of one run of the node; '-' is the line "none".
    [Theory]
    [InlineData("a ba", "a")]
    [InlineData("a ba ab", "a")]
    [InlineData("a ba", "b")]
    [InlineData("- a- -a", "-")]
    [InlineData("a -a a-", "a")]
    [InlineData("a ba cba abc", "ac")]
    public void A_key_that_any_needed_object_lacks_is_reported_until_one_new_backup(string earlier, string present)
    {
        Array.ForEach(earlier.Split(' '), Run);

        AssertHeals(present);
    }

    [Fact]
    public void A_rotation_that_keeps_the_old_key_needs_no_backup()
    {
        Run("a");
        Run("ba");

        Assert.Equal((RestoreOutcome.Restorable, 1), (Judge("ba"), CountBackups()));
    }

    [Fact]
    public void One_part_of_a_backup_with_another_key_is_found()
    {
        learner.Do(1, [.. Enumerable.Range(0, 9).Select(key => new PutOperation(Bytes($"{key}"), new byte[1 << 20]))]);
        using (var interrupted = learner.NewArchiver(() => Open("ba")))
        {
            while (!objects.Written.Exists(name => name.Contains("/bases/", StringComparison.Ordinal)))
            {
                learner.Step(interrupted);
            }
        }

        Run("ab");

        AssertHeals("a");
    }

    [Fact]
    public void In_a_log_without_tags_a_verification_finds_the_key_and_tells_the_cluster()
    {
        Array.ForEach(["a", "ba", "ab"], Run);
        objects.Written.FindAll(name => name.Contains("/tag-", StringComparison.Ordinal)).ForEach(objects.Delete);

        Assert.Throws<BackupException>(() => learner.Verify(Open("a")));

        AssertHeals("a");
    }

    [Fact]
    public void The_keys_of_the_automatic_restore_count_too()
    {
        var restoreKeys = "a";
        learner.ReadRestoreKeys = () => KeysOf(restoreKeys);
        Run("a");
        using var archiver = learner.NewArchiver(() => Open("ba"));
        learner.Write(40, archiver);
        var health = archiver.EvaluateHealth();
        Assert.Equal((ArchiveCondition.Unhealthy, ArchiveAdvice.AddKey, 1), (health.Condition, health.Verdict!.Advice, CountBackups()));

        restoreKeys = "b";
        learner.Write(10, archiver);

        Assert.True(archiver.EvaluateHealth().IsHealthy);
        Assert.Equal(learner.Store.Revision, Restore(Open("b")).State.Store.Revision);
    }

    private static ArchiveKeys KeysOf(string file) =>
        new([.. file.Select(letter => letter == '-' ? null : Enumerable.Repeat((byte)letter, 32).ToArray())]);

    private Archive Open(string file) => objects.Open(KeysOf(file));

    private RestoreOutcome Judge(string file) => new RestoreForecast().Judge(Open(file), new()).Outcome;

    private int CountBackups() => objects.Open().Of(new HistoryId(learner.ClusterId)).ListBases().Count;

    private void Run(string file)
    {
        using var archiver = learner.NewArchiver(() => Open(file));
        learner.Write(5, archiver);
    }

    private void AssertHeals(string file)
    {
        Assert.NotNull(Assert.Throws<BackupException>(() => Restore(Open(file))).MissingKey);
        Assert.Equal(RestoreOutcome.MissingKey, Judge(file));
        using var archiver = learner.NewArchiver(() => Open(file));
        var outcomes = new List<RestoreOutcome?>();
        for (var steps = 0; !archiver.EvaluateHealth().IsHealthy; steps++)
        {
            Assert.True(steps < 100, archiver.EvaluateHealth().Sentence);
            learner.Step(archiver);
            outcomes.Add(archiver.EvaluateHealth().Verdict?.Outcome);
        }

        Assert.Contains(RestoreOutcome.MissingKey, outcomes);
        Assert.Equal(learner.Store.Revision, Restore(Open(file)).State.Store.Revision);
        learner.Write(70, archiver);
        Assert.Equal((RestoreOutcome.Restorable, 2), (Judge(file), CountBackups()));
    }
}
