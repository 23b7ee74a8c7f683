using System.Globalization;
using System.Text.RegularExpressions;
using Paxos.Backup.Reading;
using Paxos.Backup.Storage;
using Paxos.Protocol;
using Paxos.Protocol.Store;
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
        var (prng, model, time, users) = (new Prng(34), new NaiveStore(), 1L, new List<string>());
        var (any, expected) = (new AnyOperation(prng, model), new Dictionary<long, string>());
        using var archiver = learner.NewArchiver(() => objects.Open());
        learner.Do(0, Put("k", "first"));
        model.Apply(Put("k", "first"));
        Drain(archiver);
        for (var slot = 0; slot < 500; slot++)
        {
            var (pause, batch, before) = (prng.Next(0, 900), new List<Operation>(), model.Revision);
            model.PassTime(time += pause);
            for (var count = prng.Next(1, 8); count > 0; count--)
            {
                before = model.Revision;
                batch.Add(prng.Chance(0.01) ? new AddUserOperation($"user{users.Count:D3}", Bytes("hash")) : any.Next());
                users.AddRange(batch[^1] is AddUserOperation added ? [added.Name] : []);
                if (batch[^1] is not AccessOperation && model.Apply(batch[^1]) is not null && model.Revision > before)
                {
                    expected[model.Revision] = Describe(model.Apply(Everything), model.Leases, users);
                }
            }

            learner.Do(pause, [.. batch]);
            Drain(archiver);
        }

        archiver.Step(isLast: true);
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

    [Fact]
    public void Every_second_is_restored_with_all_that_was_written_by_then_and_nothing_later()
    {
        Fill();

        Assert.All(Enumerable.Range(1, 120), second => Assert.Equal(second + 1, RevisionAt(Start.AddSeconds(second))));
        Assert.All(Enumerable.Range(2, 119), second => Assert.Equal(second, RevisionAt(Start.AddSeconds(second - 0.001))));
    }

    [Fact]
    public void A_changed_bit_or_a_missing_object_is_named_and_never_gives_another_state()
    {
        Fill();
        var (prng, newest) = (new Prng(5), objects.Objects.Keys.Last());
        foreach (var (name, whole) in objects.Objects.ToList())
        {
            foreach (var at in new[] { 0, 8, 12, 16, 24, prng.Next(36, whole.Length - 1), whole.Length - 17, whole.Length - 1 })
            {
                objects.Objects[name] = [.. whole];
                objects.Objects[name][at] ^= (byte)(1 << (int)prng.Next(0, 7));
                Assert.Contains(name, Assert.Single(learner.Verify(objects.Open()).Damage), StringComparison.Ordinal);
            }

            AssertRightOrRefused(name);

            // Without its manifest a backup does not exist, and nothing behind the newest segment tells that it did.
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
        Assert.Contains("take its place", Assert.Single(warnings), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("at=2026-12-18T13:00:00Z", "Choose a moment from 2026-12-18T14:00:01Z to 2026-12-18T14:02:00Z")]
    [InlineData("at=2026-12-18T15:00:00Z", "Choose a moment from 2026-12-18T14:00:01Z to 2026-12-18T14:02:00Z")]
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

    [Fact]
    public void A_moment_that_two_clusters_have_is_refused_until_one_is_named()
    {
        Fill();
        var other = new ScriptedLearner(disk: 2);
        using var archiver = other.NewArchiver(() => objects.Open());
        other.Write(60, archiver);
        var point = new RestorePoint { At = Start.AddSeconds(20) };

        var refusal = Assert.Throws<BackupException>(() => Restore(objects.Open(), point));

        Assert.Contains("Name one by its id", refusal.Message, StringComparison.Ordinal);
        Assert.Equal(21, Restore(objects.Open(), point with { ClusterId = other.Position!.ClusterId }).State.Store.Revision);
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
                    Assert.Matches("No earlier backup|Choose a moment", damage.Message);
                }
            }
        }
    }

    private long RevisionAt(DateTimeOffset moment) => Restore(objects.Open(), new() { At = moment }).State.Store.Revision;

    private void Fill()
    {
        using var archiver = learner.NewArchiver(() => objects.Open());
        learner.Write(120, archiver);
        archiver.Step(isLast: true);
    }
}
