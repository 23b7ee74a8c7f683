using Paxos.Consensus.Reports;
using Paxos.Consensus.Starting;
using Paxos.Primitives;
using Paxos.Primitives.Encoding;
using Paxos.Primitives.Modes;
using Paxos.Store.Capacity;
using Paxos.Testing.Roles;

namespace Paxos.Protocol.Tests.Health;

public sealed class HealthReportTests
{
    private static readonly HealthReport[] Reports =
    [
        HealthReport.None,
        With(new(NodeCondition.DiskStalled) { Duration = new(12) }, new(NodeCondition.NoLeader)),
        With(new(NodeCondition.Starting), new(NodeCondition.Starting) { IsOfClient = true }),
        With(new ReportedCondition(NodeCondition.NotServing) { IsOfWrites = true }),
        new() { IsStoreCorrupt = true, IsStoreFull = true, IsBeyondMemory = true },
        new() { IsTrimBlocked = true, IsSwitchingEpoch = true, DiskFullIn = new(400) },
        new() { RestoreMode = ClusterMode.Restoring, HasUsers = true },
        new() { RestoreMode = ClusterMode.Waiting },
        new() { Memory = (66 << 20, MemorySource.Machine), DiskBytes = 0 },
        new() { Reached = (ReportedLimit.Quota, 2_000_000) },
        new() { Replication = (ClusterMode.Standby, ReplicaCondition.Lagging) },
        new() { IsArchiveUnhealthy = true, HasUnrestoredBackups = true, HasWrongClock = true },
        new() { IsLeaderSlow = true, Timings = new(0.07, null, 500) },
        new() { Unreached = new([0x3fa2, 0x0b01]) },
        new() { HasAskedPartner = true },
        new() { HearsPartner = true },
        new() { HasRestoreSource = true },
        new() { AdmitsAnybody = true },
        new() { StartWait = StartDecision.WaitForRescue },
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
    public void A_field_and_a_condition_of_a_later_version_are_skipped()
    {
        var writer = new ByteWriter().Varint(2).Field(1, 99).EndFields().Field(1, (long)NodeCondition.Blank).Field(50, true).EndFields();

        var report = Decode(writer.Field(4, true).Field(6, 99).Field(200, "new"u8).EndFields());

        Assert.Equal(With(new ReportedCondition(NodeCondition.Blank)) with { IsTrimBlocked = true }, report);
    }

    [Fact]
    public void Timings_that_no_member_can_have_measured_are_unknown() =>
        Assert.Equal(default, Decode(new ByteWriter().Health(new() { Timings = new(-5, 0, 1e9) })).Timings);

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
    [InlineData("DiskFullIn 0", true)]
    [InlineData("DiskFullIn 60", true)]
    [InlineData("DiskFullIn 120", false)]
    [InlineData("NoSpace, TrimBlocked", true)]
    [InlineData("StoreFull, TrimBlocked", false)]
    public void A_disk_is_nearly_full_with_less_than_two_minutes_left(string text, bool isNearlyFull) =>
        Assert.Equal(isNearlyFull, SampleHealth.Of(text).IsDiskNearlyFull);

    private static HealthReport With(params ReportedCondition[] conditions) => new() { Conditions = new(conditions) };

    private static HealthReport Decode(ByteWriter writer)
    {
        var reader = new ByteReader(writer.Finish());
        var report = reader.Health();
        reader.ExpectEnd();
        return report;
    }
}
