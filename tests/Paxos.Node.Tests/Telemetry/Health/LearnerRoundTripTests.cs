using Paxos.Consensus.Gossip;
using Paxos.Node.Telemetry.Health;
using Paxos.Node.Telemetry.Metering;
using Paxos.Primitives;
using Paxos.Testing.Roles;

namespace Paxos.Node.Tests.Telemetry.Health;

public sealed class LearnerRoundTripTests
{
    [Theory]
    [InlineData("measured", "Timings - 1 500", "p", true)]
    [InlineData("measured", "CatchingUp", "p", false)]
    [InlineData("measured", "Diverged", "p", false)]
    [InlineData("measured", "Ready", "", false)]
    [InlineData("other", "Ready", "p", false)]
    public void Only_a_ready_and_measured_learner_has_one(string name, string condition, string leader, bool expected)
    {
        var meters = new NodeMeters();
        meters.ForPeer("measured").RecentRoundTrip.Add(TimeSpan.FromMilliseconds(1));
        var hints = MemberHints.None with { Health = SampleHealth.Of(condition), Leader = leader };
        var member = RoleFixture.Context(name, Role.Learner).Membership.Self with { Hints = hints };

        Assert.Equal(expected, LearnerRoundTrip.Find(member, meters) is not null);
    }
}
