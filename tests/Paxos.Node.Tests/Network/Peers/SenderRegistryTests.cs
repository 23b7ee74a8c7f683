using Microsoft.Extensions.Time.Testing;
using Paxos.Node.Network.Peers;

namespace Paxos.Node.Tests.Network.Peers;

public sealed class SenderRegistryTests
{
    private readonly FakeTimeProvider clock = new();
    private readonly SenderRegistry book;

    public SenderRegistryTests() => book = new SenderRegistry(clock);

    [Fact]
    public void Two_senders_with_the_same_name_are_distinguished_by_their_addresses()
    {
        Assert.Null(book.Observe("p1", "h:1"));
        Assert.Null(book.Observe("p2", "h:2"));
        Assert.Null(book.Observe("p1", "h:1"));

        Assert.Equal("h:1", book.Observe("p1", "h:3"));
    }

    [Fact]
    public void A_sender_that_was_silent_may_return_with_another_address()
    {
        book.Observe("p1", "h:1");

        clock.Advance(SenderRegistry.SilenceTimeout);

        Assert.Null(book.Observe("p1", "h:3"));
        Assert.Equal("h:3", book.Observe("p1", "h:1"));
    }

    [Fact]
    public void A_sender_whose_stream_has_ended_may_return_with_another_address_at_once()
    {
        book.Observe("p1", "h:1");

        book.Forget("p1", "h:3");
        Assert.Equal("h:1", book.Observe("p1", "h:3"));
        book.Forget("p1", "h:1");

        Assert.Null(book.Observe("p1", "h:3"));
    }

    [Fact]
    public void A_rejected_sender_does_not_prolong_the_registration_of_the_first()
    {
        book.Observe("p1", "h:1");
        clock.Advance(SenderRegistry.SilenceTimeout / 2);
        book.Observe("p1", "h:3");

        clock.Advance(SenderRegistry.SilenceTimeout / 2);

        Assert.Null(book.Observe("p1", "h:3"));
    }

    [Fact]
    public void Names_beyond_the_bound_are_not_kept()
    {
        for (var number = 0; number < SenderRegistry.NamesMax; number++)
        {
            book.Observe($"p{number}", "h:1");
        }

        Assert.Null(book.Observe("unknown", "h:1"));
        Assert.Null(book.Observe("unknown", "h:2"));
        Assert.Equal("h:1", book.Observe("p0", "h:2"));
    }
}
