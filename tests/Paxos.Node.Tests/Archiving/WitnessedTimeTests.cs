using Paxos.Backup.Reading;
using Paxos.Backup.Storage;
using Paxos.Primitives;
using Paxos.Primitives.Encoding;
using Paxos.Store;
using static Paxos.Testing.Store.StoreTexts;

namespace Paxos.Node.Tests.Archiving;

/// <summary>Each case is judged twice: with the uploader's marks, and without them, as an archive of 0.8.0 is.</summary>
[Trait("Rule", "H8")]
public sealed class WitnessedTimeTests
{
    private static readonly TimeSpan Outage = TimeSpan.FromMinutes(5);

    [Theory]
    [InlineData(10, 9)]
    [InlineData(-10, 9)]
    [InlineData(10, 8)]
    public void A_superseded_primary_does_not_answer_for_its_outage_whatever_the_other_clock_says(int minutesAhead, byte version)
    {
        using var site = StartPrimary(minutesAhead, version);
        var (downAt, shared) = (site.Now, site.Revision);
        site.GoDown(Outage);
        site.AwaitPartner();
        site.Supersede(promotedAt: downAt.AddMinutes(1), shared);
        site.Copy();
        var currentAt = site.Now;
        site.Follow(3);

        AssertBlind(site, downAt, currentAt, $"cluster {ScriptedSite.OtherId:x16} may have been the primary");
    }

    [Theory]
    [InlineData(10)]
    [InlineData(-10)]
    public void A_primary_that_ran_on_answers_up_to_the_last_write_that_its_successor_has(int minutesAhead)
    {
        using var site = StartPrimary(minutesAhead);
        var (cutAt, shared) = (site.Now, site.Revision);
        site.Write(90);
        site.GoDown(Outage);
        site.AwaitPartner();
        site.HearStandby();
        site.Write(2);
        site.Supersede(promotedAt: cutAt.AddSeconds(20), shared);

        AssertBlind(site, cutAt, DateTimeOffset.MaxValue, "has replaced this one");
        Assert.Equal(shared + 92, Restore(site, new() { Revision = shared + 92 }));
    }

    [Fact]
    public void A_retired_cluster_answers_up_to_its_fence_and_again_after_the_undo()
    {
        using var site = new ScriptedSite(ClusterVersion.Newest);
        site.Write(5);
        var lastAsPrimary = site.Now;
        site.Do(new RetireStore(site.State.Sequence));
        site.Idle(20);
        site.Do(new EndRetirement(site.State.Sequence, site.Revision + 1_000, Date: 1));
        var resumedAt = site.Now;
        site.Write(3);

        AssertBlind(site, lastAsPrimary, resumedAt, "was retired");
    }

    [Fact]
    public void Without_a_shared_revision_the_date_of_the_promotion_limits_a_primary_that_ran_on()
    {
        using var site = StartPrimary(version: 8);
        var promotedAt = site.Now;
        site.Write(10);
        site.Supersede(promotedAt, shared: 0);

        AssertBlind(site, promotedAt.AddMilliseconds(-1), DateTimeOffset.MaxValue, "has replaced this one");
        Assert.Throws<UnwitnessedTimeException>(() => Restore(site, new() { At = promotedAt }));
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void A_wait_that_the_owner_ends_is_refused_with_its_outage_although_a_lease_expired_in_between(bool forgets)
    {
        using var site = StartPrimary();
        site.Do(new GrantLeaseOperation(5, 6), Put("lock", "held") with { Lease = 5 });
        site.Idle(4);
        var (downAt, revision) = (site.Now, site.Revision);
        site.GoDown(Outage);
        site.Idle(3);
        Assert.Equal(revision + 1, site.Revision);
        site.GoDown(TimeSpan.FromSeconds(5));
        site.AwaitPartner();
        AssertBlind(site, downAt, DateTimeOffset.MaxValue, "did not hear");

        (forgets ? site.Forget : (Action)(() => site.Force()))();
        var chosenAt = site.Now;
        site.Write(2);

        AssertBlind(site, downAt, chosenAt, "did not hear");
    }

    [Fact]
    public void A_primary_that_hears_its_standby_or_forgets_it_while_it_serves_answers_for_all_times()
    {
        using var site = StartPrimary();
        var (downAt, revision) = (site.Now, site.Revision);
        site.GoDown(Outage);
        site.AwaitPartner();
        site.Do(new RaiseRevision(site.State.Sequence, revision + 100, site.Now.ToUnixTimeMilliseconds()));
        site.HearStandby();
        site.Forget();
        site.Write(2);

        InBothForms(site, () =>
        {
            Assert.Equal(site.Now, Assert.Single(ScriptedLearner.ListWindows(site.Objects.Open())).To);
            Assert.Equal(revision, Restore(site, new() { At = downAt.AddMinutes(2) }));
        });
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void A_primary_without_a_partner_answers_for_an_outage_and_just_after_its_last_entry(bool cameFromEtcd)
    {
        using var site = new ScriptedSite(ClusterVersion.Newest);
        if (cameFromEtcd)
        {
            site.Copy();
            site.Feed(new ReportProgress("etcd", site.State.Report with { Kind = SourceKind.Etcd }));
            site.Force();
        }

        site.Write(3);
        var (downAt, revision) = (site.Now, site.Revision);
        site.GoDown(Outage);
        site.Write(1);

        InBothForms(site, () =>
        {
            Assert.Single(ScriptedLearner.ListWindows(site.Objects.Open()));
            Assert.Equal(revision, Restore(site, new() { At = downAt.AddMinutes(2) }));
            Assert.Equal(revision + 1, Restore(site, new() { At = site.Now.AddSeconds(30) }));
        });
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void A_cluster_of_a_pair_does_not_answer_after_its_last_entry(bool isStandby)
    {
        using var site = StartPrimary();
        if (isStandby)
        {
            site.SwitchOver();
        }

        InBothForms(site, () =>
        {
            Assert.Equal(site.Revision, Restore(site, new() { At = site.Now }));
            Assert.Throws<UnwitnessedTimeException>(() => Restore(site, new() { At = site.Now.AddMilliseconds(1) }));
        });
    }

    [Fact]
    public void An_exercise_of_version_0_8_is_refused()
    {
        using var site = new ScriptedSite(ClusterVersion.NumberedFields);
        site.Copy();
        site.Follow(5);
        var currentAt = site.Now.AddSeconds(-0.5);
        site.Force(PromotionKind.Detachment);
        site.Write(10);
        site.Copy();
        var copiedAt = site.Now;
        site.Follow(2);

        AssertBlind(site, currentAt, copiedAt, "exercise");
    }

    [Fact]
    public void The_marks_spare_a_listing_the_log_and_expire_with_it()
    {
        using var site = StartPrimary();
        site.SwitchOver();
        for (var round = 0; round < 5; round++)
        {
            site.Follow(5);
            site.Lag(5);
        }

        site.Objects.NamesRead.Clear();
        Assert.Equal(5, ScriptedLearner.ListWindows(site.Objects.Open()).Count);
        Assert.Empty(site.Objects.NamesRead);

        for (var month = 0; month < 3; month++)
        {
            site.Learner.Wait(TimeSpan.FromDays(30));
            site.Follow(3);
        }

        Assert.InRange(site.Objects.Objects.Keys.Count(name => name.Contains("/roles/", StringComparison.Ordinal)), 1, 5);
        AssertListingIsExact(site, ListSeconds(site.Now.AddSeconds(-10), site.Now));
    }

    [Fact]
    public void Times_that_a_wrong_clock_has_made_ambiguous_are_not_offered()
    {
        using var site = StartPrimary();
        site.Learner.ClockError = TimeSpan.FromSeconds(20);
        site.Write(10);
        site.Learner.ClockError = TimeSpan.Zero;
        site.Write(30);

        Assert.Equal(3, ScriptedLearner.ListWindows(site.Objects.Open()).Count);
        AssertListingIsExact(site, ListSeconds(ScriptedLearner.Start, site.Now));
    }

    [Theory]
    [MemberData(nameof(Seeds))]
    [Trait("Area", "slow")]
    public void In_any_life_the_listing_offers_exactly_what_is_restored_and_no_time_of_another_primary(ulong seed)
    {
        var random = new Prng(seed);
        using var site = StartPrimary(minutesAhead: random.Chance(0.5) ? 10 : -10);
        var foreign = new List<DateTimeOffset>();
        for (var episode = 0; episode < 6; episode++)
        {
            // What a process has applied while the archive was unreachable may be uploaded by the next.
            site.Uploads = random.Chance(0.7);
            foreign.AddRange(site.State.IsReplica ? LiveAsStandby(site, random) : LiveAsPrimary(site, random));
            if (random.Chance(0.4))
            {
                site.RestartArchiver();
            }

            site.Uploads = true;
            (site.State.IsReplica ? site.Follow : (Action<int>)site.Write)((int)random.Next(1, 6));
        }

        InBothForms(site, () =>
        {
            var accepted = AssertListingIsExact(site, ListSeconds(ScriptedLearner.Start, site.Now.AddSeconds(2)));
            Assert.Empty(accepted.Intersect(foreign));
            Assert.Contains(site.Now, accepted);
        });
    }

    public static TheoryData<ulong> Seeds() => [.. Enumerable.Range(1, 20).Select(seed => (ulong)seed)];

    // Returns the seconds in which the other cluster has made writes that this one lacked.
    private static List<DateTimeOffset> LiveAsPrimary(ScriptedSite site, Prng random)
    {
        var (cutAt, shared, kind) = (site.Now, site.Revision, random.Next(0, 4));
        if (kind == 0)
        {
            site.SwitchOver();
            return [];
        }

        site.Write(kind <= 2 ? (int)random.Next(0, 4) : 0);
        if (kind > 1)
        {
            site.GoDown(TimeSpan.FromSeconds(random.Next(2, 8)));
            site.AwaitPartner();
        }

        var foreign = ListSeconds(cutAt.AddSeconds(1), site.Now);
        if (kind == 4)
        {
            site.HearStandby();
            return [];
        }

        if (kind == 3)
        {
            site.Force();
            return foreign;
        }

        site.Supersede(cutAt, shared);
        site.Copy();
        return foreign;
    }

    private static List<DateTimeOffset> LiveAsStandby(ScriptedSite site, Prng random)
    {
        var cutAt = site.Now;
        if (random.Chance(0.5))
        {
            site.Lag((int)random.Next(1, 8));
        }
        else
        {
            site.Learner.Clock.Advance(TimeSpan.FromSeconds(random.Next(4, 8)));
        }

        var foreign = ListSeconds(cutAt.AddSeconds(3), site.Now);
        switch (random.Next(0, 3))
        {
            case 0:
                site.Force();
                return foreign;
            case 1:
                site.Copy();
                return foreign;
            case 2:
                site.Follow(1);
                return foreign;
            default:
                site.Feed(new ReportProgress("other", site.State.Report with { CurrentAt = site.Now.ToUnixTimeMilliseconds() }));
                return [];
        }
    }

    private static ScriptedSite StartPrimary(int minutesAhead = 0, byte version = 9)
    {
        var site = new ScriptedSite(new(0, version)) { OtherClockError = TimeSpan.FromMinutes(minutesAhead) };
        site.Write(2);
        site.GetStandby();
        site.Write(5);
        return site;
    }

    private static List<DateTimeOffset> ListSeconds(DateTimeOffset first, DateTimeOffset last) =>
        [.. Enumerable.Range(0, Math.Max(0, (int)(last - first).TotalSeconds + 1)).Select(second => first.AddSeconds(second))];

    private static long Restore(ScriptedSite site, RestorePoint point) =>
        ScriptedLearner.Restore(site.Objects.Open(), point).State.Store.Revision;

    private static void InBothForms(ScriptedSite site, Action assert)
    {
        assert();
        var all = site.Objects.Objects.ToList();
        site.DeleteMarks();
        assert();
        all.ForEach(it => site.Objects.Objects[it.Key] = it.Value);
    }

    private static void AssertBlind(ScriptedSite site, DateTimeOffset from, DateTimeOffset to, string reason) => InBothForms(site, () =>
    {
        var end = to < site.Now ? to : site.Now;
        var refusal = Assert.Throws<UnwitnessedTimeException>(() => Restore(site, new() { At = from + ((end - from) / 2) }));
        Assert.Equal((from, to), (refusal.Span.From, refusal.Span.To));
        Assert.Contains(reason, refusal.Message, StringComparison.Ordinal);
        Assert.Contains(reason, ScriptedLearner.ListWindows(site.Objects.Open())[0].Ending, StringComparison.Ordinal);
        AssertListingIsExact(site, ListSeconds(ScriptedLearner.Start, from.AddSeconds(3)));
        AssertListingIsExact(site, ListSeconds(end.AddSeconds(-9), site.Now));
    });

    private static List<DateTimeOffset> AssertListingIsExact(ScriptedSite site, List<DateTimeOffset> times)
    {
        var windows = ScriptedLearner.ListWindows(site.Objects.Open());
        var accepted = times.FindAll(IsRestored);
        Assert.Equal(times.Where(at => windows.Exists(it => it.From <= at && at <= it.To)), accepted);
        return accepted;

        bool IsRestored(DateTimeOffset at)
        {
            try
            {
                return Restore(site, new() { At = at }) > 0;
            }
            catch (BackupException)
            {
                return false;
            }
        }
    }
}
