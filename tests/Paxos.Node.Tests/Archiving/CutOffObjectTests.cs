using Paxos.Backup.Reading;
using Paxos.Backup.Writing;

namespace Paxos.Node.Tests.Archiving;

/// <summary>Objects lose their end after they were written, as on a share that drops what it has acknowledged.</summary>
[Trait("Rule", "H6")]
public sealed class CutOffObjectTests : IDisposable
{
    private readonly MemoryObjects objects = new();
    private readonly ScriptedLearner learner = new() { Options = new() { RefreshInterval = TimeSpan.FromSeconds(10) } };
    private Archiver archiver;

    public CutOffObjectTests()
    {
        archiver = learner.NewArchiver(() => objects.Open());
        learner.Write(45, archiver);
    }

    public static TheoryData<string, int, bool> Cuts()
    {
        var cuts = new TheoryData<string, int, bool>();
        foreach (var (kind, percent) in new[] { ("log", 0), ("log", 99), ("bases", 0), ("bases", 99), ("backups", 0) })
        {
            cuts.Add(kind, percent, false);
            cuts.Add(kind, percent, true);
        }

        return cuts;
    }

    public void Dispose()
    {
        archiver.Dispose();
        objects.Dispose();
    }

    [Theory]
    [MemberData(nameof(Cuts))]
    public void The_audit_raises_an_alarm_and_a_new_backup_makes_the_newest_state_restorable(string kind, int percent, bool restarts)
    {
        var (name, whole) = objects.Objects.Last(it => it.Key.Split('/')[1] == kind);
        objects.Objects[name] = whole[..(whole.Length * percent / 100)];
        if (restarts)
        {
            archiver.Dispose();
            archiver = learner.NewArchiver(() => objects.Open());
        }

        var conditions = new List<ArchiveCondition>();
        objects.AfterCall = () => conditions.Add(archiver.EvaluateHealth().Condition);

        learner.Write(25, archiver);
        learner.Wait(learner.Options.Interval);
        learner.Drain(archiver);

        Assert.Contains(ArchiveCondition.Unhealthy, conditions);
        Assert.True(archiver.EvaluateHealth().IsHealthy);
        Assert.Equal(learner.Store.Revision, ScriptedLearner.Restore(objects.Open()).State.Store.Revision);
    }

    [Fact]
    public void A_listing_knows_an_empty_segment_without_a_cluster_and_its_times_are_not_offered_after_the_audit()
    {
        objects.Objects[objects.Objects.Keys.Last(name => name.Split('/')[1] == "log")] = [];

        Assert.Equal(RestoreOutcome.Damaged, new RestoreForecast().Judge(objects.Open(), new()).Outcome);
        learner.Write(25, archiver);
        Assert.True(ScriptedLearner.ListChains(objects.Open())[^1].From > ScriptedLearner.Start.AddSeconds(45));
    }

    [Theory]
    [InlineData(0, 0)]
    [InlineData(32, 1)]
    public void An_intact_object_is_read_only_if_its_listed_size_differs_and_then_once(int extraBytes, int reads)
    {
        objects.ListedExtraBytes = extraBytes;
        var name = objects.Objects.Keys.Last(name => name.Split('/')[1] == "bases");
        objects.NamesRead.Clear();

        learner.Write(60, archiver);

        Assert.Equal(reads, objects.NamesRead.Count(read => read == name));
        Assert.True(archiver.EvaluateHealth().IsHealthy);
    }
}
