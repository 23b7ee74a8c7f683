using Paxos.Node.Network.Peers;
using Paxos.Node.Settings;
using Paxos.Node.Settings.Etcd;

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
    public void A_saved_address_beats_a_setting_which_is_tried_until_the_node_is_heard_of()
    {
        var book = new AddressBook([new("a1", "flag", 1)], saved: [new("a1", "saved", 1), new("a1", "updated", 1)]);
        Assert.Equal(["saved:1", "updated:1", "flag:1"], book.FindAll("a1"));

        book.Update("a1", "own:1", AddressSource.Frame);

        Assert.Equal(["own:1", "saved:1", "updated:1"], book.FindAll("a1"));
    }

    [Fact]
    public void An_update_beats_what_a_member_advertises_and_the_old_address_stays_until_it_moves()
    {
        var book = new AddressBook([]);
        book.OnLinked("a1", "old:1");

        book.Assign("a1", "new:1", isNew: true);
        book.Update("a1", "old:1", AddressSource.Frame);

        Assert.Equal(["new:1", "old:1"], book.FindLearnt("a1"));
        Assert.Equal(["old:1", "new:1"], book.FindAll("a1"));
        book.OnUnlinked("a1");
        Assert.Equal(["new:1", "old:1"], book.FindAll("a1"));
        book.OnLinked("a1", "old:1");
        Assert.Equal(["old:1", "new:1"], book.FindLearnt("a1"));
        Assert.Equal("new:1", book.FindAssigned("a1"));
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void An_update_lapses_when_its_member_is_found_at_a_third_address(bool isReadFirst)
    {
        var book = new AddressBook([], saved: [new("a1", "new", 1), new("a1", "old", 1)]);
        Action[] steps = [() => book.Assign("a1", "new:1", isNew: false), () => book.OnLinked("a1", "third:1")];

        Array.ForEach(isReadFirst ? steps : [steps[1], steps[0]], step => step());

        Assert.Equal(["third:1"], book.FindLearnt("a1"));
    }

    [Fact]
    public void A_member_that_has_missed_an_update_does_not_undo_it()
    {
        var book = new AddressBook([]);
        book.Assign("a1", "second:1", isNew: true);

        book.OnClaimed("a1", "first:1");

        Assert.Equal(["second:1", "first:1"], book.FindAll("a1"));
    }

    [Theory]
    [InlineData("old", "new:1")]
    [InlineData("edited", "edited:1")]
    public void A_node_keeps_its_own_update_unless_it_advertises_something_new(string host, string expected)
    {
        var book = AddressBook.For("a1", $"{host}:1", [], saved: [new("a1", "new", 1), new("a1", "old", 1)]);

        book.Assign("a1", "new:1", isNew: false);

        Assert.Equal(expected, book.FindLearnt("a1")[0]);
        Assert.Equal(host == "old" ? expected : null, book.FindAssigned("a1"));
    }

    [Theory]
    [InlineData("saved", "saved", true)]
    [InlineData("saved", "stale", true)]
    [InlineData("moved", "saved", true)]
    [InlineData("moved", "moved", false)]
    public void Saved_addresses_give_way_only_to_settings_that_have_moved_with_the_node(string own, string listed, bool areKept)
    {
        NamedEndpoint[] saved = [new("a1", "saved", 1), new("a2", "saved", 2)];

        Assert.Equal(areKept ? saved : [], MembersFile.UnlessOutdated(saved, [new("a1", listed, 1)], "a1", $"{own}:1"));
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
