using Microsoft.Extensions.Time.Testing;

namespace Paxos.Operator.Runtime.Tests;

public sealed class LeadershipTests
{
    private readonly FakeTimeProvider _time = new();

    [Fact]
    public void An_instance_that_stood_still_may_not_write_before_it_has_renewed()
    {
        var leadership = new Leadership(new OperatorSettings { Identity = "one" }, _time);
        leadership.RecordRenewal(_time.GetTimestamp());
        leadership.ThrowIfNotLeading();

        _time.Advance(TimeSpan.FromSeconds(11));

        var lost = Assert.Throws<LeadershipLostException>(leadership.ThrowIfNotLeading);
        Assert.Equal("one has not renewed its lease for more than 10 s.", lost.Message);
        leadership.RecordRenewal(_time.GetTimestamp());
        leadership.ThrowIfNotLeading();
    }
}
