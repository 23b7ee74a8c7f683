using System.Globalization;
using System.Text.RegularExpressions;
using Paxos.Backup.Reading;
using Paxos.Backup.Storage;
using Paxos.Primitives;
using Paxos.Store;
using Paxos.Testing.Store;
using static Paxos.Node.Tests.Archiving.ScriptedLearner;
using static Paxos.Testing.Store.StoreTexts;

namespace Paxos.Node.Tests.Archiving;

public sealed partial class ReplayTests : IDisposable
{
    private static readonly RangeOperation Everything = Range("\0", "\0");

    private readonly MemoryObjects objects = new();
    private readonly ScriptedLearner learner = new();

    public void Dispose() => objects.Dispose();

    [Fact]
    public void Any_of_200_revisions_of_a_random_history_is_restored_as_the_model_had_it()
    {
        var prng = new Prng(34);
        var model = new ModelStore();
        var time = 1L;
        var users = new List<string>();
        var any = new AnyOperation(prng, model);
        var expected = new Dictionary<long, string>();
        using var archiver = learner.NewArchiver(() => objects.Open());
        learner.Do(0, Put("k", "first"));
        model.Execute(Put("k", "first"));
        learner.Drain(archiver);
        for (var slot = 0; slot < 500; slot++)
        {
            var pause = prng.Next(0, 900);
            var batch = new List<Operation>();
            var before = model.Revision;
            model.PassTime(time += pause);
            for (var count = prng.Next(1, 8); count > 0; count--)
            {
                before = model.Revision;
                batch.Add(prng.Chance(0.01) ? new AddUserOperation($"user{users.Count:D3}", Bytes("hash")) : any.Next());
                users.AddRange(batch[^1] is AddUserOperation added ? [added.Name] : []);
                if (batch[^1] is not AccessOperation && model.Execute(batch[^1]) is not null && model.Revision > before)
                {
                    expected[model.Revision] = Describe(Line(model.Execute(Everything)), model.Leases, users);
                }
            }

            learner.Do(pause, [.. batch]);
            learner.Drain(archiver);
        }

        learner.Step(archiver, isLast: true);
        var chosen = expected.Keys.OrderBy(_ => prng.NextBits()).Take(200).ToList();

        Assert.True(chosen.Count == 200 && archiver.Progress.Bases.Count > 3 && users.Count > 3);
        Assert.All(chosen, revision =>
        {
            var store = Restore(objects.Open(), new() { Revision = revision }).State.Store;
            var leases = store.Snapshot().Leases.Select(lease => lease.Id);
            Assert.Equal(expected[revision], Describe(Line(store.Read(Everything)), leases, store.Access.Users.Keys));
        });

        static string Describe(string keys, IEnumerable<long> leases, IEnumerable<string> users) =>
            $"{keys}; leases {string.Join(' ', leases)}; users {string.Join(' ', users)}";
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    [Trait("Area", "slow")]
    public void Every_second_is_restored_with_all_that_was_written_by_then_and_nothing_later(bool logsDates)
    {
        learner.LogsDates = logsDates;
        Fill();

        Assert.All(Enumerable.Range(1, 120), second => Assert.Equal(second + 1, RevisionAt(Start.AddSeconds(second))));
        Assert.All(Enumerable.Range(2, 119), second => Assert.Equal(second, RevisionAt(Start.AddSeconds(second - 0.001))));
    }

    [Fact]
    [Trait("Area", "slow")]
    public void A_changed_bit_or_a_missing_object_is_named_and_never_gives_another_state()
    {
        Fill();
        var withContent = objects.Objects.Where(it => it.Key.Split('/')[1] is "log" or "bases" or "backups").ToList();
        var prng = new Prng(5);
        var newest = withContent[^1].Key;
        foreach (var (name, whole) in withContent)
        {
            foreach (var at in new[] { 0, 8, 12, 16, 24, prng.Next(36, whole.Length - 1), whole.Length - 17, whole.Length - 1 })
            {
                objects.Objects[name] = [.. whole];
                objects.Objects[name][at] ^= (byte)(1 << (int)prng.Next(0, 7));
                Assert.Contains(name, Assert.Single(learner.Verify(objects.Open()).Damage), StringComparison.Ordinal);
            }

            AssertRightOrRefused(name);

            // Without its manifest a backup does not exist, and nothing after the newest segment shows that it did.
            objects.Objects.Remove(name);
            if (!name.Contains("/backups/", StringComparison.Ordinal) && name != newest)
            {
                Assert.Contains("is missing", Assert.Single(learner.Verify(objects.Open()).Damage), StringComparison.Ordinal);
                AssertRightOrRefused("is missing");
            }

            objects.Objects[name] = whole;
        }
    }

    [Fact]
    public void A_damaged_backup_is_passed_over_where_the_one_before_leads_there()
    {
        Fill();
        objects.Objects[objects.Objects.Keys.Last(name => name.Contains("/bases/", StringComparison.Ordinal))][40] ^= 1;
        var warnings = new List<string>();

        Assert.Equal(learner.Store.Revision, Restore(objects.Open(), null, warnings).State.Store.Revision);
        Assert.Contains("are used instead", Assert.Single(warnings), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("at=2026-12-18T13:00:00Z", "Choose a point in time from 2026-12-18T14:00:01Z to 2026-12-18T14:02:00Z")]
    [InlineData("at=2026-12-18T15:00:00Z", "Choose a point in time from 2026-12-18T14:00:01Z to 2026-12-18T14:02:00Z")]
    [InlineData("revision=500", "ends at revision 121, before 500")]
    [InlineData("backup=yesterday", "has no backup 'yesterday'. 'paxosctl backup list'")]
    [InlineData("cluster=00000000000000aa", "has nothing of cluster 00000000000000aa, only of")]
    [InlineData("revision=5,slot=7", "must be cluster=ID, and one of")]
    public void A_state_that_the_archive_lacks_is_refused_with_those_that_it_has(string point, string words)
    {
        Fill();

        var refusal = Assert.Throws<BackupException>(() => Restore(objects.Open(), RestorePoint.Parse(point)));

        Assert.Contains(words, refusal.Message, StringComparison.Ordinal);
    }

    [Theory]
    [Trait("Rule", "H4")]
    [InlineData(86_400)]
    [InlineData(-86_400)]
    [InlineData(8)]
    public void Only_the_time_in_which_the_clock_was_wrong_is_refused_and_its_revision_is_offered(int errorSeconds)
    {
        WriteWithWrongClock(errorSeconds);

        var refusal = Assert.Throws<BackupException>(() => RevisionAt(Start.AddSeconds(35)));

        Assert.Contains("It may be revision 36. Name a revision", refusal.Message, StringComparison.Ordinal);
        Assert.All(Enumerable.Range(1, 30).Concat(Enumerable.Range(60, 20)), it => Assert.Equal(it + 1, RevisionAt(Start.AddSeconds(it))));
    }

    [Fact]
    public void A_clock_that_was_ahead_gives_no_earlier_state_even_if_its_steps_are_lost()
    {
        WriteWithWrongClock(3_600);
        objects.Objects.Keys.Where(name => name.Contains("/clock/", StringComparison.Ordinal)).ToList().ForEach(objects.Delete);

        var refusal = Assert.Throws<BackupException>(() => RevisionAt(Start.AddSeconds(75)));

        Assert.Contains("has an earlier date", refusal.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void A_clock_that_is_still_ahead_is_shown_by_the_clock_of_the_reader()
    {
        using var archiver = learner.NewArchiver(() => objects.Open());
        learner.Write(30, archiver);
        learner.ClockError = TimeSpan.FromHours(1);
        learner.Write(30, archiver);
        var plan = RestorePlan.Make(objects.Open(), new() { At = Start.AddSeconds(40) }, learner.Clock.GetUtcNow());

        var refusal = Assert.Throws<BackupException>(() => Replay.Run(plan, WorkProgress.None, Assert.Fail));

        Assert.Contains("which is in the future", refusal.Message, StringComparison.Ordinal);
    }

    [Fact]
    [Trait("Rule", "H5")]
    public void A_moment_that_two_clusters_have_is_refused_until_one_is_named()
    {
        Fill();
        var other = new ScriptedLearner(disk: 2);
        using var archiver = other.NewArchiver(() => objects.Open());
        other.Write(60, archiver);
        var point = new RestorePoint { At = Start.AddSeconds(20) };

        var refusal = Assert.Throws<BackupException>(() => Restore(objects.Open(), point));

        Assert.Contains("Name one by its id", refusal.Message, StringComparison.Ordinal);
        Assert.Equal(21, Restore(objects.Open(), point with { ClusterId = other.ClusterId }).State.Store.Revision);
    }

    [GeneratedRegex(@"The newest state before it is revision (\d+), of (\S+):")]
    private static partial Regex Offer();

    private void AssertRightOrRefused(string named)
    {
        for (var second = 1; second <= 120; second += 7)
        {
            try
            {
                Assert.Equal(second + 1, RevisionAt(Start.AddSeconds(second)));
            }
            catch (BackupException damage)
            {
                Assert.Contains(named, damage.Message, StringComparison.Ordinal);
                if (Offer().Match(damage.Message) is { Success: true, Groups: var offer })
                {
                    Assert.Equal(offer[1].Value, $"{RevisionAt(DateTimeOffset.Parse(offer[2].Value, CultureInfo.InvariantCulture))}");
                }
                else
                {
                    Assert.Matches("No earlier backup|Choose a point in time", damage.Message);
                }
            }
        }
    }

    private long RevisionAt(DateTimeOffset moment) => Restore(objects.Open(), new() { At = moment }).State.Store.Revision;

    // From second 31 to second 50 of 80.
    private void WriteWithWrongClock(int errorSeconds)
    {
        learner.Options = new();
        using var archiver = learner.NewArchiver(() => objects.Open());
        learner.Write(30, archiver);
        learner.ClockError = TimeSpan.FromSeconds(errorSeconds);
        learner.Write(20, archiver);
        learner.ClockError = TimeSpan.Zero;
        learner.Write(30, archiver);
        learner.Step(archiver, isLast: true);
    }

    private void Fill()
    {
        using var archiver = learner.NewArchiver(() => objects.Open());
        learner.Write(120, archiver);
        learner.Step(archiver, isLast: true);
    }
}
