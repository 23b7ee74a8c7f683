using Paxos.Backup.Format;
using Paxos.Backup.Reading;
using Paxos.Backup.Storage;
using Paxos.Store;
using static Paxos.Node.Tests.Archiving.ScriptedLearner;
using static Paxos.Testing.Store.StoreTexts;

namespace Paxos.Node.Tests.Archiving;

public sealed class ArchiverTests : IDisposable
{
    private readonly MemoryObjects objects = new();
    private readonly ScriptedLearner learner = new();

    public void Dispose() => objects.Dispose();

    [Fact]
    [Trait("Rule", "H6")]
    public void The_archive_is_never_more_than_the_interval_behind_and_each_backup_is_proven_by_the_one_before()
    {
        using var archiver = learner.NewArchiver(() => objects.Open());

        for (var second = 0; second < 200; second++)
        {
            learner.Write(1, archiver);
            Assert.InRange(Restore(objects.Open()).State.Store.Revision, learner.Store.Revision - 10, learner.Store.Revision);
        }

        Assert.InRange(archiver.Progress.Bases.Count, 3, 8);
        Assert.Equal(archiver.Progress.Bases.Count - 1, AssertIntact().Proven);
    }

    [Fact]
    public void A_blank_store_is_not_archived()
    {
        using var archiver = learner.NewArchiver(() => objects.Open());

        learner.Drain(archiver);

        Assert.Empty(objects.Objects);
    }

    [Fact]
    [Trait("Area", "slow")]
    public void An_uploader_that_is_killed_after_any_call_leaves_a_good_archive_and_its_successor_sends_nothing_twice()
    {
        var wasKilled = true;
        for (var fatal = 1; wasKilled; fatal++)
        {
            var calls = 0;
            var own = new ScriptedLearner();
            var store = new MemoryObjects();
            store.AfterCall = () => _ = ++calls == fatal ? throw new OperationCanceledException() : 0;
            wasKilled = false;
            own.Options = own.Options with { Keep = TimeSpan.FromSeconds(30) };
            var archiver = own.NewArchiver(() => store.Open());
            for (var second = 0; second < 150; second++)
            {
                own.Wait(TimeSpan.FromHours(second == 140 ? 1 : 0));
                try
                {
                    own.Write(1, archiver);
                }
                catch (OperationCanceledException)
                {
                    archiver = own.NewArchiver(() => store.Open());
                    wasKilled = true;
                    Assert.Empty(ScriptedLearner.ListChains(store.Open()).Count == 0 ? [] : own.Verify(store.Open()).Damage);
                    own.Drain(archiver);
                }
            }

            store.AfterCall = () => { };
            own.Step(archiver, isLast: true);
            var sent = store.Written.FindAll(name => name.Split('/')[1] is "log" or "bases" or "backups");
            Assert.Equal(sent.Distinct(), sent);
            Assert.Empty(own.Verify(store.Open()).Damage);
            Assert.Null(Assert.Single(ScriptedLearner.ListChains(store.Open())).Gap);
            Assert.Equal(own.Store.Revision, Restore(store.Open()).State.Store.Revision);
            Assert.True(wasKilled || (fatal > 50 && store.Objects.Count < store.Written.Count), "the run is too short to delete anything");
        }
    }

    [Fact]
    public void A_large_backup_goes_on_behind_the_parts_that_are_there()
    {
        learner.Do(1, [.. Enumerable.Range(0, 20).Select(key => new PutOperation(Bytes($"{key}"), new byte[1 << 20]))]);
        using (var first = learner.NewArchiver(() => objects.Open()))
        {
            while (objects.Written.Count < 4)
            {
                learner.Step(first);
            }
        }

        using var second = learner.NewArchiver(() => objects.Open());
        learner.Drain(second);

        var kinds = objects.Written.Select(name => name.Split('/')[1]).Where(kind => kind is "bases" or "backups");
        Assert.Equal(["bases", "bases", "bases", "backups"], kinds);
        Assert.Equal(20, Restore(objects.Open()).State.Store.KeyCount);
    }

    [Fact]
    [Trait("Rule", "H1")]
    public void A_second_learner_writes_nothing_until_the_first_is_silent_for_longer_than_a_healthy_one()
    {
        using var first = learner.NewArchiver(() => objects.Open());
        using var second = learner.NewArchiver(() => objects.Open(), "learner2");
        learner.Write(61, first, second);

        Assert.Equal(0, second.Progress.UploadedBytes);
        learner.Write(30, second);

        Assert.True(second.Progress is { IsUploader: true, UploadedBytes: > 0 });
        Assert.InRange(Restore(objects.Open()).State.Store.Revision, learner.Store.Revision - 10, learner.Store.Revision);
    }

    [Theory]
    [InlineData(0)]
    [InlineData(2)]
    public void Two_uploaders_at_once_do_no_harm_also_where_listings_are_late(int delay)
    {
        objects.ListingDelay = delay;
        using var first = learner.NewArchiver(() => objects.Open());
        using var second = learner.NewArchiver(() => objects.Open(), url: "another way to it");

        learner.Write(3, first);
        learner.Write(200, first, second);
        learner.Step(first, isLast: true);

        objects.ListingDelay = 0;
        AssertIntact();
        Assert.Equal(learner.Store.Revision, Restore(objects.Open()).State.Store.Revision);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void After_an_outage_the_chain_goes_on_or_with_a_trimmed_log_begins_anew_and_says_so(bool isTrimmed)
    {
        using var archiver = learner.NewArchiver(() => objects.Open());
        learner.Write(25, archiver);
        objects.IsFull = true;
        learner.Write(300);
        Assert.Throws<BackupException>(() => learner.Step(archiver));
        objects.IsFull = false;
        learner.TrimmedTo = new(isTrimmed ? 200UL : 0);

        learner.Write(25, archiver);

        var chains = ScriptedLearner.ListChains(objects.Open());
        Assert.Equal(isTrimmed ? (2, 1) : (1, 0), (chains.Count, archiver.Progress.GapCount));
        Assert.Empty(learner.Verify(objects.Open()).Damage);
        var within = Record.Exception(() => Restore(objects.Open(), new() { At = Start.AddSeconds(150) }));
        Assert.Equal(isTrimmed, within?.Message.Contains("Choose a point in time", StringComparison.Ordinal) == true);
        Assert.Equal(isTrimmed, chains[0].Gap is not null && chains[0].GapText.Contains("a new chain", StringComparison.Ordinal));
    }

    // The wait is a minute. Of the 25 s between two failures, the 20 s up to the last audit count.
    [Theory]
    [Trait("Rule", "H1")]
    [InlineData(2, 0)]
    [InlineData(4, 1)]
    public void The_wait_for_a_learner_with_the_log_adds_up_between_failures_and_leaves_them_out(int failures, int gaps)
    {
        using var archiver = learner.NewArchiver(() => objects.Open());
        learner.Write(25, archiver);
        learner.Write(300);
        learner.TrimmedTo = new(200);
        learner.IsAlone = false;

        for (var count = 0; count < failures; count++)
        {
            learner.Write(25, archiver);
            learner.Write(100);
            objects.AfterCall = () => throw new BackupException("It does not respond.", new IOException());
            Assert.Throws<BackupException>(() => learner.Step(archiver));
            objects.AfterCall = () => { };
        }

        learner.Write(5, archiver);

        Assert.Equal(gaps, archiver.Progress.GapCount);
        Assert.Null(archiver.Progress.Failure);
    }

    [Fact]
    [Trait("Rule", "H7")]
    public void Retention_keeps_every_moment_of_its_time_and_leaves_other_clusters_alone()
    {
        var other = new ScriptedLearner(disk: 2);
        using var others = other.NewArchiver(() => objects.Open());
        other.Write(30, others);
        var foreign = objects.Objects.Keys.ToList();
        learner.Options = learner.Options with { Keep = TimeSpan.FromHours(10) };
        using var archiver = learner.NewArchiver(() => objects.Open());
        var id = learner.ClusterId;
        var counts = new List<int>();

        for (var hour = 0; hour < 60; hour++)
        {
            learner.Wait(TimeSpan.FromHours(1));
            learner.Write(20, archiver);
            counts.Add(objects.Objects.Count);
            var oldest = Assert.Single(ScriptedLearner.ListChains(objects.Open(), id)).From;
            Assert.True(hour < 11 || oldest <= learner.Clock.GetUtcNow() - learner.Options.Keep);
        }

        Assert.InRange(counts[^1], 1, counts[15] + 15);
        Assert.Empty(foreign.Except(objects.Objects.Keys));
        AssertIntact();
    }

    [Theory]
    [InlineData(1)]
    [InlineData(3)]
    [InlineData(24)]
    public void The_archive_holds_little_more_than_its_retention(int hours)
    {
        const int BackupsPerRetention = 20;
        var keep = TimeSpan.FromHours(hours);
        learner.Options = learner.Options with { Keep = keep, BaseInterval = keep / BackupsPerRetention };
        using var archiver = learner.NewArchiver(() => objects.Open());

        for (var backup = 0; backup < 3 * BackupsPerRetention; backup++)
        {
            learner.Wait(learner.Options.BaseInterval);
            learner.Write(2, archiver);
            var oldest = Assert.Single(ScriptedLearner.ListChains(objects.Open(), learner.ClusterId)).From;
            Assert.InRange(learner.Clock.GetUtcNow() - oldest, TimeSpan.Zero, 1.25 * keep);
        }
    }

    [Fact]
    [Trait("Rule", "H2")]
    public void Another_log_of_the_same_cluster_begins_a_timeline_and_the_first_can_still_be_named()
    {
        using var first = learner.NewArchiver(() => objects.Open());
        learner.Write(31, first);
        var putBack = new ScriptedLearner();
        putBack.Write(5);
        using var second = putBack.NewArchiver(() => objects.Open());

        putBack.Write(41, second);

        Assert.Contains("begins with a new backup, because", Assert.Single(putBack.Warnings), StringComparison.Ordinal);
        Assert.InRange(Restore(objects.Open()).State.Store.Revision, putBack.Store.Revision - 10, putBack.Store.Revision);
        Assert.Equal(3, Restore(objects.Open(), new() { Timeline = 0, Revision = 3 }).State.Store.Revision);
        var refusal = Assert.Throws<BackupException>(() => Restore(objects.Open(), new() { Revision = 3 }));
        Assert.Contains("The cluster left timeline 00000000", refusal.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void An_earlier_timeline_expires_but_for_its_marker_which_names_its_own_parent()
    {
        using var first = learner.NewArchiver(() => objects.Open());
        learner.Write(31, first);
        var putBack = new ScriptedLearner();
        using var second = putBack.NewArchiver(() => objects.Open());
        putBack.Write(5, second);
        var folder = new HistoryId(learner.ClusterId).Folder;

        Assert.Contains("backups", KindsAfter(days: 13));
        Assert.Equal(["marker"], KindsAfter(days: 2));
        Assert.Single(objects.List($"{folder}marker/"));

        List<string> KindsAfter(int days)
        {
            putBack.Wait(TimeSpan.FromDays(days));
            putBack.Write(5, second);
            return [.. objects.List(folder).Select(kind => kind.TrimEnd('/'))];
        }
    }

    [Fact]
    public void A_start_its_retention_and_a_restore_do_not_list_the_whole_log()
    {
        const int Segments = 3_000;
        var second = TimeSpan.FromSeconds(1);
        learner.Options = new() { Interval = second, BaseInterval = 100 * second, Keep = (Segments - 250) * second };
        using (var first = learner.NewArchiver(() => objects.Open()))
        {
            learner.Write(Segments + 10, first);
        }

        var before = objects.Objects.Count;
        objects.ListedNames = 0;
        using var restarted = learner.NewArchiver(() => objects.Open());
        learner.Drain(restarted);

        Assert.Equal(learner.Store.Revision, Restore(objects.Open()).State.Store.Revision);
        Assert.InRange(before - objects.Objects.Count, 200, 250);

        // Each backup has a tag, which the start, the retention and the restore list.
        Assert.InRange(objects.ListedNames, 200, (Segments / 2) + (3 * Segments / 100));
    }

    [Fact]
    public void Under_steady_writes_audits_add_at_most_a_quarter_to_the_uploads()
    {
        learner.Options = new();
        using var first = learner.NewArchiver(() => objects.Open());
        using var second = learner.NewArchiver(() => objects.Open(), "learner2");
        learner.Write(20, first, second);
        var calls = 0;
        objects.AfterCall = () => calls++;

        learner.Write(1_200, first, second);

        Assert.InRange(calls, 120, 150);
    }

    [Fact]
    public void An_archive_that_somebody_has_emptied_gets_a_new_backup()
    {
        using var archiver = learner.NewArchiver(() => objects.Open());
        learner.Write(30, archiver);
        objects.Objects.Clear();

        learner.Write(310, archiver);

        Assert.InRange(Restore(objects.Open()).State.Store.Revision, learner.Store.Revision - 10, learner.Store.Revision);
    }

    [Fact]
    public void Keys_may_change_and_a_wrong_key_is_told_from_damage()
    {
        byte[] old = [.. Enumerable.Repeat((byte)1, 32)], next = [.. Enumerable.Repeat((byte)2, 32)];
        var keys = new ArchiveKeys([old]);
        using var archiver = learner.NewArchiver(() => objects.Open(keys));
        learner.Do(1, Put("password", "a-secret-that-no-compression-shortens"));
        learner.Write(30, archiver);
        keys = new([next, old]);
        learner.Write(400, archiver);

        Assert.Empty(learner.Verify(objects.Open(keys)).Damage);
        Assert.All(objects.Objects.Values, content => Assert.Equal(-1, content.AsSpan().IndexOf("a-secret"u8)));
        Assert.Contains("is encrypted. Give", RefusalOf(ArchiveKeys.None), StringComparison.Ordinal);
        Assert.Contains("is intact, but encrypted with a key that the key file lacks", RefusalOf(new([old])), StringComparison.Ordinal);

        string RefusalOf(ArchiveKeys given) => Assert.Throws<BackupException>(() => Restore(objects.Open(given))).Message;
    }

    private Verification AssertIntact()
    {
        var found = learner.Verify(objects.Open());
        Assert.Empty(found.Damage);
        Assert.Null(Assert.Single(ScriptedLearner.ListChains(objects.Open(), learner.ClusterId)).Gap);
        return found;
    }
}
