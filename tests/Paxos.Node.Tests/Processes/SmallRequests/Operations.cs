using Google.Protobuf;
using Google.Protobuf.Collections;
using Paxos.Node.Protos.Etcd;
using static Paxos.Node.Protos.Etcd.Compare.Types;
using static Paxos.Node.Protos.Etcd.RangeRequest.Types;
using static Paxos.Node.Tests.ClientApi.Etcd.EtcdPort;

namespace Paxos.Node.Tests.Processes.SmallRequests;

/// <summary>An operation of etcd's key-value service, and what is known of its result.</summary>
internal sealed record Operation(RequestOp Request, long BytesMin, Action<ResponseOp> Check)
{
    /// <summary>The operation as a call of its own.</summary>
    public Call Alone() => Request switch
    {
        { RequestRange: { } range } => Call.Of<RangeResponse>(range, BytesMin, result => Check(new() { ResponseRange = result })),
        { RequestPut: { } put } => Call.Of<PutResponse>(put, BytesMin, result => Check(new() { ResponsePut = result })),
        { RequestTxn: { } txn } => Call.Of<TxnResponse>(txn, BytesMin, result => Check(new() { ResponseTxn = result })),
        _ => Call.Of<DeleteRangeResponse>(Request.RequestDeleteRange, BytesMin, result => Check(new() { ResponseDeleteRange = result })),
    };
}

/// <summary>A comparison whose outcome is known.</summary>
internal sealed record Condition(Compare Compare, bool Holds);

/// <summary>Draws the operations of one call. Their results do not depend on what other callers do meanwhile.</summary>
/// <param name="Name">No other call of the run has it.</param>
/// <param name="Caller">The caller's number.</param>
internal sealed record Operations(DrawnStore Store, Random Random, string Name, int Caller)
{
    /// <summary>The reads by their names.</summary>
    public static IReadOnlyList<(string Name, Func<Operations, Operation> Draw)> Reads { get; } =
    [
        ("hot", draw => draw.Get(draw.Store.Large, 0)),
        ("cold", draw => draw.Get(draw.Store.Large)),
        ("large", draw => draw.List(draw.Store.Large, draw.Random.Next(2, 20))),
        ("medium", draw => draw.List(draw.Store.Medium, draw.Random.Next(50, draw.Store.Medium.Count))),
        ("wide", draw => draw.List(draw.Store.Wide, draw.Random.Next(5_000, draw.Store.Wide.Count))),
        ("keys", draw => draw.List(draw.Store.Wide, draw.Random.Next(5_000, draw.Store.Wide.Count), keysOnly: true)),
        ("count", draw => draw.Count()),
        ("sorted", draw => draw.Sorted(draw.Pick(SortTarget.Create, SortTarget.Mod), draw.Pick(SortOrder.Ascend, SortOrder.Descend))),
        ("by-value", draw => draw.SortedByValue()),
        ("filtered", draw => draw.Filtered()),
        ("old", draw => draw.Old()),
    ];

    /// <summary>A key that only this call writes.</summary>
    public ByteString OwnKey => Bytes($"own/{Name}");

    /// <summary>A transaction that takes the branch with these operations.</summary>
    public static Operation Txn(Condition? condition, params IReadOnlyList<Operation> operations)
    {
        var succeeds = condition?.Holds ?? true;
        var txn = new TxnRequest();
        (succeeds ? txn.Success : txn.Failure).AddRange(operations.Select(operation => operation.Request));
        if (condition is not null)
        {
            txn.Compare.Add(condition.Compare);
        }

        return new(new() { RequestTxn = txn }, operations.Sum(operation => operation.BytesMin), result =>
        {
            Assert.Equal((succeeds, operations.Count), (result.ResponseTxn.Succeeded, result.ResponseTxn.Responses.Count));
            Assert.All(operations.Zip(result.ResponseTxn.Responses), pair => pair.First.Check(pair.Second));
        });
    }

    public static Operation Put(ByteString key, long lease = 0) =>
        new(new() { RequestPut = new() { Key = key, Lease = lease } }, 0, result => Assert.NotNull(result.ResponsePut));

    public T Pick<T>(params IReadOnlyList<T> choices) => choices[Random.Next(choices.Count)];

    public Operation[] Many(int least, int most, Func<Operation> draw) =>
        [.. Enumerable.Range(0, Random.Next(least, most + 1)).Select(_ => draw())];

    /// <summary>A transaction that also puts a marker.</summary>
    public Call Marked(Condition? condition, params IReadOnlyList<Operation> operations)
    {
        var marker = Bytes($"{Markers.Prefix}/{Name}");
        return Txn(condition, [Put(marker), .. operations]).Alone() with { Marker = marker };
    }

    /// <summary>"Create the key if it is absent, else return these keys." The key exists, so nothing is written.</summary>
    public Call FailingSwap(params IReadOnlyList<Operation> gets)
    {
        var swap = Txn(Absent(), gets);
        swap.Request.RequestTxn.Success.Add(Put(Store.Large[0]).Request);
        return swap.Alone();
    }

    /// <summary>A tree of transactions with any reads and conditions.</summary>
    public Operation Tree(int depth) => depth == 0 || Random.Next(3) == 0
        ? Pick(Reads).Draw(this)
        : Txn(AnyCondition(), Many(1, 2, () => Tree(depth - 1)));

    public Condition? AnyCondition() => Pick<Func<Condition?>>(() => null, Absent, ValueDiffers, ValuesDiffer, AllExist)();

    public Condition Absent() => new(new() { Key = Store.Large[0], Target = CompareTarget.Create, CreateRevision = 0 }, Holds: false);

    public Condition ValueDiffers() => new(Differs(Store.Large[Random.Next(Store.Large.Count)]), Holds: true);

    public Condition ValuesDiffer()
    {
        var set = Pick(Store.Large, Store.Medium, Store.Wide);
        var compare = Differs(set[Random.Next(set.Count)]);
        compare.RangeEnd = set.End;
        return new(compare, Holds: true);
    }

    public Condition AllExist() => new(
        new() { Key = Store.Wide.Start, RangeEnd = Store.Wide.End, Result = CompareResult.Greater, Version = 0 }, Holds: true);

    public Operation Get(KeySet set) => Get(set, Random.Next(set.Count));

    public Operation Get(KeySet set, int number) => Range(set, new() { Key = set[number] }, number, keys: 1, count: 1);

    /// <summary>So many keys from anywhere in a set, by a limit or by the range's end.</summary>
    public Operation List(KeySet set, int keys, bool keysOnly = false)
    {
        var first = Random.Next(set.Count - keys + 1);
        var request = new RangeRequest { Key = set[first], KeysOnly = keysOnly, Serializable = Random.Next(4) == 0 };
        (request.RangeEnd, request.Limit) = Pick((set.End, keys), (set[first + keys], 0));
        return Range(set, request, first, keys, request.Limit > 0 ? set.Count - first : keys);
    }

    /// <summary>The oldest or the newest key of the wide prefix, as a queue's worker reads it.</summary>
    public Operation Sorted(SortTarget target, SortOrder order)
    {
        var request = All(Store.Wide);
        (request.Limit, request.SortTarget, request.SortOrder) = (1, target, order);
        return new(new() { RequestRange = request }, 0, result => Assert.Equal(
            (Store.Wide.Count, order == SortOrder.Ascend ? Store.WideRevisions.First : Store.WideRevisions.Last),
            (result.ResponseRange.Count, Assert.Single(result.ResponseRange.Kvs).CreateRevision)));
    }

    /// <summary>A put that keeps the value, and returns it.</summary>
    public Operation Touch(KeySet set, int number) => new(
        new() { RequestPut = new() { Key = set[number], IgnoreValue = true, PrevKv = true } },
        set.ValueBytes,
        result => Store.Check(set, result.ResponsePut.PrevKv.Key, result.ResponsePut.PrevKv.Value));

    public Operation TouchLarge() => Touch(Store.Large, Random.Next(Store.Large.Count));

    /// <summary>Empties a large value and returns it, unless another caller was first.</summary>
    public Operation Replace() => new(
        new() { RequestPut = new() { Key = Store.Large[Caller % Store.Large.Count], PrevKv = true } },
        0,
        result => Assert.Contains(
            result.ResponsePut.PrevKv.Value, new[] { ByteString.Empty, Store.ValueOf(Store.Large, Caller % Store.Large.Count) }));

    /// <summary>Deletes one of so many slices of a set and returns it, unless another caller was first.</summary>
    public Operation Delete(KeySet set, int slices)
    {
        var keys = set.Count / slices;
        var first = Caller % slices * keys;
        return new(new() { RequestDeleteRange = new() { Key = set[first], RangeEnd = set[first + keys], PrevKv = true } }, 0, result =>
        {
            Assert.Contains(result.ResponseDeleteRange.Deleted, new long[] { 0, keys });
            CheckKeys(set, result.ResponseDeleteRange.PrevKvs, first, (int)result.ResponseDeleteRange.Deleted, keysOnly: false);
        });
    }

    public Operation DeleteNothing() => new(
        new() { RequestDeleteRange = new() { Key = Bytes($"none/{Name}"), RangeEnd = Bytes("none0"), PrevKv = true } },
        0,
        result => Assert.Equal(0, result.ResponseDeleteRange.Deleted));

    private static RangeRequest All(KeySet set) => new() { Key = set.Start, RangeEnd = set.End };

    private static Compare Differs(ByteString key) =>
        new() { Key = key, Target = CompareTarget.Value, Result = CompareResult.NotEqual, Value = Bytes(new string('x', 50)) };

    private Operation Count()
    {
        var request = All(Store.Wide);
        (request.CountOnly, request.Revision) = (true, Pick(0, Store.OldRevision));
        return Range(Store.Wide, request, first: 0, keys: 0, Store.Wide.Count);
    }

    private Operation Filtered()
    {
        var request = All(Store.Wide);
        request.MinModRevision = Store.WideRevisions.Last + 1;
        return Range(Store.Wide, request, first: 0, keys: 0, Store.Wide.Count);
    }

    private Operation SortedByValue()
    {
        var set = Pick(Store.Large, Store.Medium, Store.Wide);
        var request = All(set);
        (request.Limit, request.SortTarget, request.SortOrder) = (1, SortTarget.Value, SortOrder.Descend);
        return new(new() { RequestRange = request }, set.ValueBytes, result =>
        {
            var pair = Assert.Single(result.ResponseRange.Kvs);
            Store.Check(set, pair.Key, pair.Value);
        });
    }

    private Operation Old()
    {
        var request = All(Store.History);
        request.Revision = Store.OldRevision;
        var range = Range(Store.History, request, first: 0, Store.History.Count, Store.History.Count);
        return range with
        {
            Check = range.Check + (result => Assert.All(result.ResponseRange.Kvs, pair => Assert.Equal(1, pair.Version))),
        };
    }

    private Operation Range(KeySet set, RangeRequest request, int first, int keys, int count) => new(
        new() { RequestRange = request },
        (long)keys * (set[0].Length + (request.KeysOnly ? 0 : set.ValueBytes)),
        result =>
        {
            Assert.Equal(count, result.ResponseRange.Count);
            CheckKeys(set, result.ResponseRange.Kvs, first, keys, request.KeysOnly);
        });

    private void CheckKeys(KeySet set, RepeatedField<KeyValue> pairs, int first, int keys, bool keysOnly)
    {
        Assert.Equal(keys, pairs.Count);
        foreach (var (index, pair) in pairs.Index())
        {
            var (key, value) = (set[first + index], keysOnly ? ByteString.Empty : Store.ValueOf(set, first + index, pair.Version));
            if (pair.Key != key || pair.Value != value)
            {
                Assert.Fail($"In the place of {key.ToStringUtf8()} is {pair.Key.ToStringUtf8()} with {pair.Value.Length} bytes.");
            }
        }
    }
}
