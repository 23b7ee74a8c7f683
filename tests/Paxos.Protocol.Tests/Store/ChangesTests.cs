using Paxos.Store;
using Paxos.Store.Engine;
using static Paxos.Testing.Store.StoreTexts;

namespace Paxos.Protocol.Tests.Store;

/// <summary>What a watch is told: each revision whole, in order, none twice and none left out.</summary>
[Trait("Rule", "M4")]
public class ChangesTests
{
    private readonly KeyValueStore store = new();

    [Fact]
    public void Changes_can_be_read_from_the_compacted_revision_on_and_not_from_before()
    {
        Apply(Put("a", "1"), Put("a", "2"), Delete("a"), Put("a", "3"), new CompactOperation(4));

        Assert.Equal("failed Compacted", Apply(Changes("a", "", 3)));
        Assert.Equal("changes 5 next=6.0: a deleted@4 a=3@5(5,1)", Apply(Changes("a", "", 4)));
        Assert.Equal("failed NegativeRevision", Apply(Changes("a", "", 0)));
    }

    // etcd tells the key before a change as it can still be read: at the revision before.
    [Fact]
    public void Previous_key_is_returned_unless_it_is_compacted()
    {
        Apply(Put("a", "1"), Put("a", "2"), Put("a", "3"), new CompactOperation(3));

        Assert.Equal("changes 4 next=5.0: a=2@3(2,2) a=3@4(2,3) was a=2@3(2,2)", Apply(Changes("a", "", 3)));
    }

    [Fact]
    public void As_many_whole_revisions_are_returned_as_fit()
    {
        var value = new byte[StoreLimits.ChangesBytesMax / 5];
        var pair = Transaction([], [new PutOperation(Bytes("a"), value), new PutOperation(Bytes("b"), value)]);
        Apply(pair, pair, pair);

        var first = Read(2);
        var second = Read(first.Next);

        Assert.Equal((2, 3L, 0), (first.Changes.Count, first.Next, first.NextOrder));
        Assert.Equal((2, 4L, 0), (second.Changes.Count, second.Next, second.NextOrder));
    }

    [Fact]
    public void Revision_larger_than_a_result_is_returned_in_parts()
    {
        var quarter = new byte[(StoreLimits.ChangesBytesMax / 4) - (2 * StoreLimits.ChangeOverheadBytes)];
        for (var key = 0; key < 20; key++)
        {
            Apply(new PutOperation(Bytes($"{key:D2}"), quarter));
        }

        Apply(Delete("0", "\0"), Put("x", "1"));
        var parts = new List<ChangesResult> { Read(22) };
        while (parts[^1].Next <= parts[^1].Revision)
        {
            parts.Add(Read(parts[^1].Next, parts[^1].NextOrder));
        }

        Assert.Equal([4, 8, 12, 16, 0], parts.Select(part => part.NextOrder));
        Assert.Equal(
            [.. Enumerable.Range(0, 20).Select(key => $"{key:D2} 22"), "x 23"],
            parts.SelectMany(part => part.Changes).Select(change => $"{Text(change.Current.Key)} {change.Current.ModRevision}"));
        Assert.All(parts[..^1], part => Assert.Equal(22, part.Next));
    }

    // An application that never reads has such answers waiting for it, and each change is some objects there, however short it is.
    [Fact]
    public void Short_changes_fill_an_answer_by_the_memory_that_they_take()
    {
        const int most = StoreLimits.ChangesBytesMax / StoreLimits.ChangeOverheadBytes;
        for (var write = 0; write < most + 10; write++)
        {
            Apply(Put("k", ""));
        }

        var first = Read(2);
        var second = Read(first.Next);

        Assert.InRange(first.Changes.Count, most - 10, most);
        Assert.Equal(most + 10, first.Changes.Count + second.Changes.Count);
    }

    // One question must not keep a learner busy for long: it says how far it looked.
    [Fact]
    public void Long_search_without_a_change_ends_before_the_last_revision()
    {
        for (var write = 0; write < StoreLimits.ChangesVisitedMax + 10; write++)
        {
            Apply(Put("busy", ""));
        }

        Apply(Put("rare", "1"));
        var first = Assert.IsType<ChangesResult>(store.Read(Changes("rare", "s", 2)));

        Assert.Empty(first.Changes);
        Assert.Equal(StoreLimits.ChangesVisitedMax + 2, first.Next);
        Assert.Single(Assert.IsType<ChangesResult>(store.Read(Changes("rare", "s", first.Next))).Changes);
    }

    private ChangesResult Read(long from, int fromOrder = 0) =>
        Assert.IsType<ChangesResult>(store.Read(Changes("", "\0", from) with { FromOrder = fromOrder }));

    private string Apply(params Operation[] operations) => operations.Select(operation => Line(store.Apply(operation))).ToArray()[^1];
}
