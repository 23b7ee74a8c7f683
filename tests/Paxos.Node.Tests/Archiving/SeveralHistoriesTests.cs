using Paxos.Backup.Format;
using Paxos.Backup.Origins;
using Paxos.Backup.Reading;
using Paxos.Backup.Storage;
using Paxos.Backup.Writing;
using Paxos.Consensus.Log;
using Paxos.Consensus.Starting;

namespace Paxos.Node.Tests.Archiving;

[Trait("Rule", "H5")]
public sealed class SeveralHistoriesTests : IDisposable
{
    private readonly MemoryObjects objects = new();
    private readonly List<Cluster> clusters = [];
    private readonly Cluster first;

    public SeveralHistoriesTests() => first = Start(parent: null);

    public void Dispose()
    {
        clusters.ForEach(cluster => cluster.Archiver.Dispose());
        objects.Dispose();
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void A_second_history_is_unhealthy_until_the_advice_is_followed(bool isRestored)
    {
        var tried = Start(first);
        var kept = Start(isRestored ? first : null);
        var names = objects.Objects.Keys.ToList();
        Assert.Equal((ArchiveCondition.Unhealthy, ArchiveAdvice.AbandonOther), (kept.Health.Condition, kept.Health.Verdict!.Advice));
        Assert.Equal(RestoreOutcome.SeveralHistories, new RestoreForecast().Judge(objects.Open(), new()).Outcome);
        Assert.False(
            RestoreForecast.Verify(objects.Open(), new() { Running = kept.Id }, kept.Learner.Clock, WorkProgress.None, Assert.Fail).IsGood);
        Assert.Throws<BackupException>(() => Choose());

        Abandonment.Abandon(objects.Open(), kept.Health.Verdict.Other!.Value, running: null, isForced: false);
        kept.Write(7);

        Assert.True(kept.Health.IsHealthy);
        Assert.Equal((kept.Id, tried.Id), (Choose(), Choose(tried.Id.ClusterId)));
        Assert.Empty(names.Except(objects.Objects.Keys));
    }

    [Fact]
    public void Settings_that_name_the_cluster_are_healthy_beside_another() =>
        Assert.True(Start(parent: null, namesItself: true).Health.IsHealthy);

    [Fact]
    public void An_undo_or_a_later_upload_cancels_an_abandonment()
    {
        var second = Start(parent: null);
        Abandon(first);
        Abandonment.Undo(objects.Open(), first.Id);
        Assert.Throws<BackupException>(() => Choose());

        Abandon(first);
        second.Write(7);
        first.Write(1);
        second.Write(31);

        Assert.Equal(RestoreOutcome.SeveralHistories, second.Health.Verdict!.Outcome);
    }

    [Fact]
    public void The_running_history_is_never_abandoned_and_the_only_or_the_best_one_only_by_force()
    {
        Assert.Throws<BackupException>(() => Abandon(first));
        var second = Start(parent: null);
        Assert.Throws<BackupException>(() => Abandonment.Abandon(objects.Open(), first.Id, running: first.Id, isForced: true));
        Assert.Throws<BackupException>(() => Abandon(second));
        Lose($"{second.Id.Folder}bases/");
        Assert.Throws<BackupException>(() => Abandon(first));

        Abandon(second, isForced: true);

        Assert.Throws<BackupException>(() => Abandon(first));
        Assert.Equal(first.Id, Choose());

        Abandon(first, isForced: true);

        Assert.Throws<BackupException>(() => Choose());
    }

    [Fact]
    public void An_abandoned_history_is_not_restored_unasked_even_if_it_is_the_last()
    {
        var second = Start(parent: null);
        Abandon(first);
        Lose(second.Id.Folder);

        Assert.Throws<BackupException>(() => Choose());
        Assert.Equal(RestoreOutcome.Abandoned, new RestoreForecast().Judge(objects.Open(), new()).Outcome);
    }

    [Fact]
    public void A_child_supersedes_its_parent_only_with_a_backup_and_is_no_rival_without_one()
    {
        var lost = Start(first);
        Assert.Equal(lost.Id, Choose());
        Lose($"{lost.Id.Folder}backups/");
        var warnings = new List<string>();

        ScriptedLearner.Restore(objects.Open(), warnings: warnings);

        Assert.Equal(first.Id, Choose());
        Assert.Contains($"{lost.Id}", Assert.Single(warnings), StringComparison.Ordinal);
        Assert.True(Start(first).Health.IsHealthy);
    }

    [Fact]
    public void An_audit_does_not_list_a_former_clusters_log_again()
    {
        first.Write(300);
        var second = Start(first);
        objects.ListedNames = 0;

        second.Write(31);

        Assert.InRange(objects.ListedNames, 30, 60);
    }

    [Fact]
    [Trait("Rule", "O3")]
    public void A_start_waits_only_where_it_would_leave_a_current_history_behind()
    {
        var (end, earlier) = (first.Archiver.ArchivedTo, first.Archiver.ArchivedTo.Previous);
        Assert.Equal(StartDecision.WaitBesideBackups, FindWait(source: null, Slot.None)?.Decision);
        Assert.Null(FindWait(first, end));

        var restored = Start(first);

        Assert.Equal(StartDecision.WaitAtUsedTarget, FindWait(first, end)?.Decision);
        Assert.Equal(StartDecision.WaitAtUsedTarget, FindWait(first, earlier, isNewest: true)?.Decision);
        Assert.Null(FindWait(first, earlier));
        Assert.Null(FindWait(restored, restored.Archiver.ArchivedTo, isNewest: true));

        var grandchild = Start(restored);

        Assert.Contains($"--cluster-id {grandchild.Id} ", FindWait(first, end)?.Message, StringComparison.Ordinal);
    }

    [Fact]
    [Trait("Rule", "O3")]
    public void A_wait_names_all_that_must_be_abandoned_and_ends_with_that()
    {
        var end = first.Archiver.ArchivedTo;
        var unrelated = Start(parent: null);
        Assert.Null(FindWait(first, end, isNewest: true));
        Cluster[] rivals = [unrelated, Start(first)];

        Assert.All(rivals, it => Assert.Contains($"--cluster-id {it.Id} ", FindWait(first, end)?.Message, StringComparison.Ordinal));
        Array.ForEach(rivals, it => Abandon(it, isForced: true));

        Assert.Null(FindWait(first, end));
        Assert.Null(FindWait(source: null, Slot.None));
        Assert.True(ArchiveStart.HasNothing(objects.Open(), new ArchiveLocation("bucket", "prefix"), clusterId: 1));
    }

    private StartWaitException? FindWait(Cluster? source, Slot slot, bool isNewest = false)
    {
        var point = new RestorePoint { Slot = isNewest ? null : slot };
        var setting = source is null ? null : new OriginSource(new(new ArchiveLocation("bucket", "prefix")), point, Bump: 0);
        var origin = source is null ? Origin.Empty : new Origin(source.Id.ClusterId, slot, 1, 0, 1);
        return (StartWaitException?)Record.Exception(() => RivalHistories.Check(objects.Open(), clusterId: 1, setting, origin));
    }

    private HistoryId Choose(ulong? clusterId = null) => RestorePlan.Make(objects.Open(), new() { ClusterId = clusterId }).History.Id;

    private void Abandon(Cluster cluster, bool isForced = false) => Abandonment.Abandon(objects.Open(), cluster.Id, null, isForced);

    private void Lose(string folder) =>
        objects.Written.FindAll(name => name.StartsWith(folder, StringComparison.Ordinal)).ForEach(objects.Delete);

    private Cluster Start(Cluster? parent, bool namesItself = false)
    {
        var learner = new ScriptedLearner(disk: (ulong)clusters.Count + 1)
        {
            Options = new() { Interval = TimeSpan.FromSeconds(1) },
            RestoredFrom = parent is null ? null : new Origin(parent.Id.ClusterId, parent.Archiver.ArchivedTo, 1, 0, 1),
        };
        learner.RestoreSetting = new() { ClusterId = namesItself ? learner.ClusterId : null };
        learner.Wait(TimeSpan.FromHours(clusters.Count));
        clusters.Add(new Cluster(learner, learner.NewArchiver(() => objects.Open())));
        clusters[^1].Write(5);
        return clusters[^1];
    }

    private sealed record Cluster(ScriptedLearner Learner, Archiver Archiver)
    {
        public HistoryId Id => new(Learner.ClusterId);

        public ArchiveHealth Health => Archiver.EvaluateHealth();

        public void Write(int seconds) => Learner.Write(seconds, Archiver);
    }
}
