using Paxos.Protocol;
using Paxos.Protocol.Gossip;
using Paxos.Protocol.Health;

namespace Paxos.Node.Tests.Telemetry.Health;

public sealed class ReportedConditionTests
{
    [Fact]
    public void Conditions_are_parsed_as_they_were_formatted()
    {
        ReportedCondition[] conditions = [new("DiskStalled", "12 s"), new("NoLeader")];

        Assert.Equal("DiskStalled 12 s, NoLeader", ReportedCondition.Format(conditions));
        Assert.Equal(conditions, ReportedCondition.Parse("DiskStalled 12 s, NoLeader"));
    }

    [Theory]
    [InlineData("")]
    [InlineData("Ready")]
    public void A_member_that_works_reports_no_condition(string text) => Assert.Empty(ReportedCondition.Parse(text));

    [Fact]
    public void Conditions_too_long_for_gossip_are_cut_to_the_first_name() => Assert.Equal(
        "NoSpace", ReportedCondition.Format([new("NoSpace"), new("Other", new string('x', GossipLimits.ConditionMax))]));

    [Fact]
    public void A_client_that_waits_for_its_session_does_not_block_its_acceptor()
    {
        Assert.Equal(RoleSet.Of(Role.Client), new ReportedCondition("Starting", "client").BlockedRoles(RoleSet.All));
        Assert.Equal(RoleSet.Of(Role.Acceptor), new ReportedCondition("Starting").BlockedRoles(RoleSet.All));
    }

    [Theory]
    [InlineData(1, "1 s")]
    [InlineData(4.9, "2 s")]
    [InlineData(59, "50 s")]
    [InlineData(60, "1 min")]
    [InlineData(1_500, "20 min")]
    [InlineData(4_000, "1 h")]
    public void A_long_time_is_rounded_to_coarse_steps(double seconds, string text) =>
        Assert.Equal(text, ReportedCondition.FormatRoundedDown(TimeSpan.FromSeconds(seconds)));

    [Fact]
    public void A_stalled_disk_is_reported_with_its_duration()
    {
        var hindrance = NotReadyReason.DiskStalled(TimeSpan.FromSeconds(12));

        Assert.Equal(
            ("a disk sync has been running for 12 s; this acceptor does not vote until it completes", "10 s"),
            (hindrance.Reason, hindrance.Detail));
    }
}
