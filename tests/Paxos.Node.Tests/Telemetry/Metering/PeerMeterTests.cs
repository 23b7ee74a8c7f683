using Microsoft.Extensions.Time.Testing;
using Paxos.Consensus.Gossip;
using Paxos.Node.Telemetry.Metering;
using Paxos.Primitives;

namespace Paxos.Node.Tests.Telemetry.Metering;

public sealed class PeerMeterTests
{
    private static readonly Member Sender = new(
        "n1", new MemberDetails(RoleSet.All, "", "", "", "0.6.0", 1), 1, MemberState.Alive, 0, 0, 0, MemberHints.None);

    private PeerMeter meter = new NodeMeters().ForPeer("other");

    private long Count => meter.RoundTrips.ReadCumulative().Last().Count;

    [Fact]
    public void A_response_that_comes_after_the_next_probe_still_counts()
    {
        Send(1);
        Send(2);

        Answer(1);

        Assert.Equal(1, Count);
    }

    [Fact]
    public void A_probe_that_is_served_twice_counts_once()
    {
        Send(1);
        Send(1);

        Answer(1);
        Answer(1);

        Assert.Equal(1, Count);
    }

    [Fact]
    public void A_repeated_probe_is_timed_from_its_first_sending()
    {
        var clock = new FakeTimeProvider();
        meter = new PeerMeter(clock);

        for (var sequence = 1UL; sequence <= 3; sequence++)
        {
            Send(sequence);
            clock.Advance(TimeSpan.FromMilliseconds(200));
            Send(sequence);
            clock.Advance(TimeSpan.FromMilliseconds(400));
            Answer(sequence);
            clock.Advance(TimeSpan.FromSeconds(1));
        }

        Assert.Equal(TimeSpan.FromMilliseconds(600), meter.MedianRoundTrip.Read());
    }

    [Fact]
    public void Only_the_newest_probes_are_remembered()
    {
        for (var sequence = 0UL; sequence <= PeerMeter.ProbesMax; sequence++)
        {
            Send(sequence);
        }

        Answer(0);
        Assert.Equal(0, Count);
        Answer(1);
        Assert.Equal(1, Count);
    }

    private void Send(ulong sequence) => meter.OnSent(new Ping(sequence, Sender, []), bytes: 1);

    private void Answer(ulong sequence) => meter.OnReceived(new Ack(sequence, Sender, []), bytes: 1);
}
