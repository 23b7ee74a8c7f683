using Paxos.Node.Network.Peers;
using Paxos.Node.Settings;

namespace Paxos.Node.Tests.Network.Peers;

public sealed class AddressBookTests
{
    [Fact]
    public void The_address_in_a_frame_replaces_the_one_in_the_settings()
    {
        var book = new AddressBook([new NamedEndpoint("a1", "h", 1)]);

        book.Update("a1", "h:2", AddressSource.Frame);

        Assert.Equal("h:2", book.Find("a1"));
        Assert.Null(book.Find("a2"));
    }

    [Fact]
    public void A_repeated_report_does_not_replace_a_newer_one_of_another_source()
    {
        var book = new AddressBook([]);
        book.Update("a1", "h:1", AddressSource.Gossip);
        book.Update("a1", "h:2", AddressSource.Frame);

        book.Update("a1", "h:1", AddressSource.Gossip);

        Assert.Equal("h:2", book.Find("a1"));
    }

    [Fact]
    public void Names_beyond_the_bound_are_not_recorded()
    {
        var book = new AddressBook([]);
        for (var number = 0; number < AddressBook.NamesMax; number++)
        {
            Assert.True(book.Update($"n{number}", "h:1", AddressSource.Frame));
        }

        Assert.False(book.Update("late", "h:1", AddressSource.Frame));
        Assert.True(book.Update("n0", "h:2", AddressSource.Frame));
        Assert.Null(book.Find("late"));
    }
}
