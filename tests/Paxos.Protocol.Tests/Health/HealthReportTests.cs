using Paxos.Protocol.Encoding;
using Paxos.Protocol.FlowControl;
using Paxos.Protocol.Gossip;
using Paxos.Protocol.Reports;
using Paxos.Protocol.Store;

namespace Paxos.Protocol.Tests.Health;

public sealed class HealthReportTests
{
    // Each text is what a node of 0.7.0 gossips.
    private static readonly (string Text, HealthReport Report)[] Samples =
    [
        ("Ready", HealthReport.None),
        ("DiskStalled 10 s, NoLeader", With(new(NodeCondition.DiskStalled) { Duration = new(12) }, new(NodeCondition.NoLeader))),
        ("Starting, Starting client", With(new(NodeCondition.Starting), new(NodeCondition.Starting) { IsOfClient = true })),
        ("NotServing writes", With(new ReportedCondition(NodeCondition.NotServing) { IsOfWrites = true })),
        ("StoreCorrupt, StoreFull memory", new() { IsStoreCorrupt = true, IsStoreFull = true, IsBeyondMemory = true }),
        ("TrimBlocked, Switching, DiskFullIn 5 min", new() { IsTrimBlocked = true, IsSwitchingEpoch = true, DiskFullIn = new(400) }),
        ("Alive, Mode Restoring, Users", new() { RestoreMode = ClusterMode.Restoring, HasUsers = true }),
        ("Alive, Mode Waiting", new() { RestoreMode = ClusterMode.Waiting }),
        ("Alive, Room 66 MiB Machine, DiskRoom 0 MiB", new() { Memory = (66 << 20, MemorySource.Machine), DiskBytes = 0 }),
        ("Alive, Limit Quota 2000000", new() { Reached = (ReportedLimit.Quota, 2_000_000) }),
        ("Alive, Replica Standby Lagging", new() { Replication = (ClusterMode.Standby, ReplicaCondition.Lagging) }),
        ("Alive, NoArchive, NotRestored, Clock", new() { IsArchiveUnhealthy = true, HasUnrestoredBackups = true, HasWrongClock = true }),
        ("Alive, SlowLeader, Timings 0.07 - 500", new() { IsLeaderSlow = true, Timings = new(0.07, null, 500) }),
        ("Alive, Cut 3fa2 0b01", new() { Unreached = new([0x3fa2, 0x0b01]) }),
    ];

    private static readonly HealthReport[] Reports =
    [
        .. Samples.Select(it => it.Report),
        new() { HasAskedPartner = true },
        new() { HasRestoreSource = true },
        new() { AdmitsAnybody = true },
        new() { StartWait = Protocol.Lifecycle.StartDecision.WaitForRescue },
        new() { TrimCopies = 2, DiskForecastBytes = 300 << 20 },
        new() { IsLearnerBusy = true, CostlyCaller = "the user zoë" },
    ];

    [Fact]
    public void Every_limit_can_be_reported() => Assert.Equal(Enum.GetNames<LimitKind>(), Enum.GetNames<ReportedLimit>());

    [Fact]
    public void Every_fact_survives_the_numbered_fields() =>
        Assert.All(Reports, report => Assert.Equal(report, Decode(new ByteWriter().Health(report))));

    [Fact]
    public void The_samples_have_every_fact() => Assert.All(
        typeof(HealthReport).GetProperties().Where(property => property.CanWrite),
        property => Assert.Contains(Reports, it => !Equals(property.GetValue(it), property.GetValue(HealthReport.None))));

    [Fact]
    public void A_neighbour_of_the_last_release_gets_and_gives_its_own_text() => Assert.All(Samples, sample =>
    {
        Assert.Equal(sample.Text, LegacyHealth.Format(sample.Report));
        Assert.Equal(sample.Report, LegacyHealth.Parse(sample.Text));
    });

    [Fact]
    public void A_field_and_a_condition_of_a_later_version_are_skipped()
    {
        var writer = new ByteWriter().Varint(2).Field(1, 99).EndFields().Field(1, (long)NodeCondition.Blank).Field(50, true).EndFields();

        var report = Decode(writer.Field(4, true).Field(6, 99).Field(200, "new"u8).EndFields());

        Assert.Equal(With(new ReportedCondition(NodeCondition.Blank)) with { IsTrimBlocked = true }, report);
    }

    [Fact]
    public void A_text_that_is_too_long_loses_its_last_entries_and_keeps_the_broken_links()
    {
        string[] names = [.. Enumerable.Range(1, 9).Select(number => $"{number}".PadLeft(GossipLimits.NameMax, 'n'))];
        var all = LegacyHealth.Parse(string.Join(", ", Samples.Select(sample => sample.Text)));

        var text = LegacyHealth.Format(all with { Unreached = UnreachedPeers.Of(names) });

        Assert.InRange(text.Length, 100, GossipLimits.ConditionMax);
        Assert.Equal(all.Conditions, LegacyHealth.Parse(text).Conditions);
        Assert.Equal(names[..UnreachedPeers.CountMax], names.Where(LegacyHealth.Parse(text).Unreached.Contains));
    }

    [Fact]
    public void A_client_that_waits_for_its_session_does_not_block_its_acceptor()
    {
        var starting = new ReportedCondition(NodeCondition.Starting);

        Assert.Equal(RoleSet.Of(Role.Client), (starting with { IsOfClient = true }).BlockedRoles(RoleSet.All));
        Assert.Equal(RoleSet.Of(Role.Acceptor), starting.BlockedRoles(RoleSet.All));
    }

    [Theory]
    [InlineData(0, "0 s")]
    [InlineData(4.9, "2 s")]
    [InlineData(59, "50 s")]
    [InlineData(60, "1 min")]
    [InlineData(1_500, "20 min")]
    [InlineData(4_000, "1 h")]
    public void A_long_time_is_rounded_to_coarse_steps(double seconds, string text) =>
        Assert.Equal(text, RoughTime.Of(TimeSpan.FromSeconds(seconds)).ToString());

    [Theory]
    [InlineData("Alive, DiskFullIn 0 s", true)]
    [InlineData("Alive, DiskFullIn 1 min", true)]
    [InlineData("Alive, DiskFullIn 2 min", false)]
    [InlineData("NoSpace, TrimBlocked", true)]
    [InlineData("StoreFull, TrimBlocked", false)]
    public void A_disk_is_nearly_full_with_less_than_two_minutes_left(string text, bool isNearlyFull) =>
        Assert.Equal(isNearlyFull, LegacyHealth.Parse(text).IsDiskNearlyFull);

    private static HealthReport With(params ReportedCondition[] conditions) => new() { Conditions = new(conditions) };

    private static HealthReport Decode(ByteWriter writer)
    {
        var reader = new ByteReader(writer.Finish());
        var report = reader.Health();
        reader.ExpectEnd();
        return report;
    }
}
