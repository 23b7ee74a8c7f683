using Paxos.Store;
using Paxos.Store.Engine;
using Paxos.Testing.Store;
using static Paxos.Testing.Store.StoreTexts;

namespace Paxos.Protocol.Tests.Store;

/// <summary>etcd's transactions: kv.proto's TxnRequest, and what checkTxnRequest and checkIntervals of its key.go refuse.</summary>
public class TransactionTests
{
    private readonly KeyValueStore store = new();

    public static TheoryData<Operation[], StoreError?> Lists => new()
    {
        { [Put("a", "1"), Put("b", "2"), Delete("c", "d")], null },
        { [Put("a", "1"), Put("a", "2")], StoreError.DuplicateKey },
        { [Put("b", "1"), Delete("a", "c")], StoreError.DuplicateKey },
        { [Delete("a", "c"), Put("b", "1")], StoreError.DuplicateKey },
        { [Delete("b"), Put("b", "1")], StoreError.DuplicateKey },
        { [Delete("a", "\0"), Put("b", "1")], StoreError.DuplicateKey },
        { [Delete("a", "b"), Put("b", "1")], null },
        { [Delete("a", "c"), Delete("b", "d")], null },
        { [Put("a", "1"), Transaction([], [Put("a", "2")])], StoreError.DuplicateKey },
        { [Put("a", "1"), Transaction([], [], Delete("a"))], StoreError.DuplicateKey },
        { [Transaction([], [Put("a", "1")], Put("a", "2"))], null },
        { [Transaction([], [Put("a", "1")], Delete("a", "\0"))], null },
        { [Transaction([], [Put("a", "1")], Delete("a", "\0")), Put("b", "1")], StoreError.DuplicateKey },
        { [Transaction([], [Put("a", "1")], Put("b", "1")), Transaction([], [], Put("b", "2"))], StoreError.DuplicateKey },
        { [Transaction([], [Put("a", "1")]), Transaction([], [Delete("a")])], StoreError.DuplicateKey },
        { [Transaction([], [Transaction([], [Put("a", "1"), Put("a", "2")])])], StoreError.DuplicateKey },
        { [Put("", "1")], StoreError.EmptyKey },
        { [new CompactOperation(1)], StoreError.Malformed },
        { [new AppendOperation(Bytes("a"))], StoreError.Malformed },
    };

    [Theory]
    [Trait("Rule", "M1")]
    [MemberData(nameof(Lists))]
    public void A_list_writes_each_key_once_and_nothing_else_than_keys(Operation[] list, StoreError? error)
    {
        Assert.Equal(error, OperationRules.Check(Transaction([], list))?.Error);
        Assert.Equal(error, OperationRules.Check(Transaction([], [], list))?.Error);
    }

    // What the longest list has is taken off for those nested in it.
    [Fact]
    public void Lists_are_bounded_together_with_those_around_them()
    {
        Operation[] Reads(int count) => [.. Enumerable.Repeat<Operation>(Range("a"), count)];
        FailedResult? Check(Operation operation) => OperationRules.Check(operation, OperationLimits.Basic);

        Assert.Null(Check(Transaction([], Reads(128), Reads(128))));
        Assert.Equal(StoreError.TooManyOperations, Check(Transaction([], Reads(129)))?.Error);
        Assert.Null(Check(Transaction([], [Transaction([], Reads(127))])));
        Assert.Equal(StoreError.TooManyOperations, Check(Transaction([], [Transaction([], Reads(128))]))?.Error);
        var comparisons = Enumerable.Repeat(If("a", KeyField.Version, Relation.Equal, 0), 129).ToArray();
        Assert.Equal(StoreError.TooManyOperations, Check(Transaction(comparisons, []))?.Error);
    }

    [Fact]
    public void All_changes_share_a_revision_and_keep_their_order()
    {
        store.Apply(Put("c", "0"));

        Assert.Equal(
            "transaction True 3 [written 3 b; deleted 3 1; transaction True 3 [written 3 a]; "
            + "range 3 more=False count=2: a=3@3(3,1) b=1@3(3,1)]",
            Apply(Transaction([], [Put("b", "1"), Delete("c"), Transaction([], [Put("a", "3")]), Range("a", "\0")])));
        Assert.Equal("changes 3 next=4.0: b=1@3(3,1) c deleted@3 was c=0@2(2,1) a=3@3(3,1)", Apply(Changes("", "\0", 3)));
    }

    [Fact]
    public void Comparisons_nested_ones_too_see_the_store_as_it_was_before()
    {
        var isNew = If("a", KeyField.CreateRevision, Relation.Equal, 0);

        Assert.Equal(
            "transaction True 2 [written 2 a; transaction True 2 [range 2 more=False count=1: a=1@2(2,1)]]",
            Apply(Transaction([isNew], [Put("a", "1"), Transaction([isNew], [Range("a")], Range("b"))])));
        Assert.Equal("transaction False 2 []", Apply(Transaction([isNew], [Put("a", "1")])));
    }

    // etcd's checkTxn runs before anything is written.
    [Theory]
    [InlineData("lease")]
    [InlineData("missing")]
    [InlineData("future")]
    [InlineData("compacted")]
    public void A_transaction_that_the_state_does_not_allow_changes_nothing(string what)
    {
        store.Apply(Put("a", "1"));
        store.Apply(Put("a", "2"));
        store.Apply(new CompactOperation(3));
        var before = store.Digest();
        Operation last = what switch
        {
            "lease" => Put("x", "1") with { Lease = 9 },
            "missing" => Put("x", "") with { KeepsValue = true },
            "future" => Range("a", revision: 4),
            _ => Range("a", revision: 2),
        };

        var answer = Apply(Transaction([], [Put("b", "1"), Delete("a"), Transaction([], [last])]));

        Assert.StartsWith("failed", answer, StringComparison.Ordinal);
        Assert.Equal(before, store.Digest());
    }

    [Fact]
    public void Only_what_can_change_nothing_is_a_read()
    {
        Assert.True(OperationRules.IsReadOnly(Transaction([], [Range("a")], Transaction([], [], Range("b")))));
        Assert.False(OperationRules.IsReadOnly(Transaction([], [Range("a")], Transaction([], [], Delete("b")))));
        Assert.False(OperationRules.IsReadOnly(new TimeToLiveOperation(1, false)));
        Assert.Equal("failed Malformed", Line(store.Read(Put("a", "1"))));
        Assert.Equal("transaction True 1 [range 1 more=False count=0: ]", Line(store.Read(Transaction([], [Range("a")]))));
    }

    // An answer must fit into a frame between nodes, whatever a transaction asks for.
    [Fact]
    public void Long_results_are_marked_as_truncated()
    {
        for (var key = 0; key < 10; key++)
        {
            store.Apply(new PutOperation(Bytes($"{key}"), new byte[1_500_000]));
        }

        var deletion = Delete("6", "\0") with { ReturnsPrevious = true };
        var put = Put("0", "") with { ReturnsPrevious = true };
        var result = Assert.IsType<TransactionResult>(store.Apply(Transaction([], [Range("0", "5"), Range("5", "6"), deletion, put])));

        Assert.True(result.IsTruncated);
        Assert.Equal((5, false), result.Results[0] is RangeResult range ? (range.KeyValues.Count, range.More) : default);
        Assert.Equal((4, 2), result.Results[2] is DeletedResult deleted ? (deleted.Deleted, deleted.Previous.Count) : default);
        Assert.Null(Assert.IsType<WrittenResult>(result.Results[3]).Previous);
    }

    private string Apply(Operation operation) => Line(store.Apply(operation));
}
