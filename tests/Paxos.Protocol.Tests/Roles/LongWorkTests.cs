using Paxos.Consensus.Log;
using Paxos.Consensus.Messages;
using Paxos.Primitives;
using Paxos.Primitives.Modes;
using Paxos.Serving.Messages;
using Paxos.Store;
using Paxos.Store.Codecs;
using Paxos.Store.Engine;
using Paxos.Store.Views;
using Paxos.Testing.Roles;
using Paxos.Testing.Store;
using static Paxos.Testing.Store.StoreTexts;

namespace Paxos.Protocol.Tests.Roles;

/// <summary>Each operation on thousands of keys, at a learner with a small budget and beside a store that never pauses.</summary>
[Trait("Rule", "M6")]
[Trait("Rule", "M7")]
public sealed class LongWorkTests
{
    private const int Keys = 3_000;
    private const int Budget = 200;
    private const int VisitsPerRunMax = 5 * Budget;

    private static readonly Comparison AllExist = If("k", KeyField.Version, Relation.Greater, 0, "l");
    private static readonly RangeOperation Count = Range("k", "l") with { HasCountOnly = true };
    private static readonly RangeOperation Newest = Range("k", "l", limit: 1) with { SortBy = KeyField.ModRevision, IsDescending = true };

    private static readonly Dictionary<string, Operation> Writes = new()
    {
        ["deletion"] = Delete("k", "l"),
        ["deletion with previous keys"] = Delete("k", "l") with { ReturnsPrevious = true },
        ["revocation"] = new RevokeLeaseOperation(1),
        ["keys of a lease"] = new TimeToLiveOperation(1, HasKeys: true),
        ["comparison"] = Transaction([AllExist], [Put("a", "1")]),
        ["sort after a put"] = Transaction([], [Put("k0000", "1"), Newest]),
        ["old count after a deletion"] = Transaction([], [Delete("k", "l"), Count with { Revision = 2 }]),
        ["deletion that makes room in a quota"] = Transaction([], [Delete("k0", "k9"), Put("kz", "1")]),
        ["many puts"] = PutAll(),
    };

    private static readonly Dictionary<string, Operation> Reads = new()
    {
        ["comparison"] = Transaction([AllExist], [Range("k2999")]),
        ["first key behind deleted ones"] = Range("k", "l", limit: 1),
        ["range of deleted keys"] = Range("k0", "k2"),
        ["old count"] = Count with { Revision = 2 },
        ["sort"] = Newest,
        ["changes of a quiet range"] = Changes("q", "r", 2),
    };

    private readonly LearnerHarness learner = new(RoleFixture.Context("learner1", Role.Learner), Budget);
    private readonly KeyValueStore twin = new();
    private readonly Dictionary<ulong, OperationResult> results = [];
    private ulong lastQuery;
    private long time = 1;

    public static TheoryData<string> WriteNames => [.. Writes.Keys];

    public static TheoryData<string> ReadNames => [.. Reads.Keys];

    private static IEnumerable<string> Names => Enumerable.Range(0, Keys).Select(number => $"k{number:D4}");

    [Theory]
    [MemberData(nameof(WriteNames))]
    public void A_long_write_pauses_and_readers_see_all_of_it_or_nothing(string name)
    {
        Fill();

        Assert.InRange(Apply(Writes[name]), 10, int.MaxValue);
    }

    [Fact]
    public void A_time_to_live_shows_no_part_of_a_paused_deletion()
    {
        Fill();
        learner.Node.Receive(RoleFixture.ClientNode, ToQuery(new TimeToLiveOperation(1, HasKeys: true), RequestKind.LinearizableRead));
        var query = lastQuery;
        var request = Assert.Single(learner.Node.Sent<ReadIndexRequest>());
        var readIndex = new ReadIndexResponse(request.Nonce, learner.Node.AppliedTo) { ClusterTime = time };

        Run(() => learner.Do(time, Delete("k", "k2999")));
        Run(() => learner.Node.Receive(RoleFixture.Leader, readIndex));
        Assert.DoesNotContain(query, results.Keys);
        Finish();

        Assert.Equal(["k2999"], Assert.IsType<TimeToLiveResult>(results[query]).Keys.Select(Text));
    }

    [Fact]
    public void A_lease_with_many_keys_expires_in_steps()
    {
        Fill();
        time += 60_000;

        Apply(new StatisticsOperation());

        Assert.Equal(0, learner.Node.Store.KeyCount);
    }

    [Fact]
    public void The_versions_of_one_key_are_freed_in_steps_and_linearizable_reads_do_not_wait()
    {
        Run(() => learner.Do(time, [.. Names.TakeLast(1_000).Select(name => Put("a", name))]));
        Finish();
        Run(() => learner.Do(time, new CompactOperation(1_001)));

        learner.Node.Receive(RoleFixture.ClientNode, ToQuery(Range("a"), RequestKind.LinearizableRead));
        var request = Assert.Single(learner.Node.Sent<ReadIndexRequest>());
        Run(() => learner.Node.Receive(RoleFixture.Leader, new ReadIndexResponse(request.Nonce, learner.Node.AppliedTo.Next)));

        Assert.True(learner.Node.HasPendingWork);
        Assert.Equal("k2999", Text(Assert.IsType<RangeResult>(results[lastQuery]).KeyValues[0].Value));
        Finish();
        Assert.Single(learner.Node.Store.Current().ExportAll());
    }

    [Theory]
    [InlineData(RequestKind.SerializableRead)]
    [InlineData(RequestKind.LinearizableRead)]
    public void Reads_that_are_ready_together_are_spread_over_runs_and_served_once_in_order(RequestKind kind)
    {
        Fill();
        var read = Transaction([If("k0000", KeyField.Version, Relation.Greater, 0, "k0040")], [Range("k0000")]);
        var queries = Enumerable.Range(0, 300).Select(_ => ToQuery(read, kind)).ToList();
        var meter = learner.Node.Store.Budget.Meter;
        var before = meter.Visits;

        queries.Append(queries[^1]).ToList().ForEach(query => learner.Node.Receive(RoleFixture.ClientNode, query));
        if (kind == RequestKind.LinearizableRead)
        {
            var request = Assert.Single(learner.Node.Sent<ReadIndexRequest>());
            learner.Node.Receive(RoleFixture.Leader, new ReadIndexResponse(request.Nonce, learner.Node.AppliedTo));
        }

        List<QueryResponse> responses = [];
        do
        {
            responses.AddRange(learner.Node.Sent<QueryResponse>());
            Assert.InRange(meter.Visits - before, 0, 10 * Budget);
            before = meter.Visits;
        }
        while (learner.Node.HasPendingWork);

        Assert.Equal(queries.Select(query => query.RequestId), responses.Select(response => response.RequestId));
    }

    [Theory]
    [InlineData(RequestKind.SerializableRead, false, true)]
    [InlineData(RequestKind.SerializableRead, true, false)]
    [InlineData(RequestKind.LinearizableRead, false, false)]
    public void A_user_reads_during_a_long_write_unless_rights_change_behind_it(RequestKind kind, bool revokes, bool isEarly)
    {
        Fill();
        foreach (var name in new[] { "root", "reader" })
        {
            Run(() => learner.Do(time, new AddUserOperation(name, default), new GrantRoleOperation(name, "root")));
        }

        Run(() => learner.Do(time, new EnableAuthOperation(new byte[AccessTable.TokenKeyBytes])));
        Run(() => learner.Do(time, As("root", Delete("k", "l"))));
        Run(() => learner.Do(time, As("root", revokes ? new RevokeRoleOperation("reader", "root") : Put("a", "1"))));
        var query = ToQuery(As("reader", Count), kind);
        learner.Node.Receive(RoleFixture.ClientNode, query);
        var request = Assert.Single(learner.Node.Sent<ReadIndexRequest>());
        Run(() => learner.Node.Receive(RoleFixture.Leader, new ReadIndexResponse(request.Nonce, learner.Node.KnownChosenTo)));
        Read(Range("a"));

        Assert.Equal(isEarly, results.ContainsKey(query.RequestId));
        Finish();
        Assert.Equal(revokes, results[query.RequestId] is FailedResult { Error: StoreError.PermissionDenied });
        Assert.Equal(isEarly, results[query.RequestId] is RangeResult { Count: Keys });

        static CalledOperation As(string user, Operation operation) => new(new(CallerKind.Name, user), operation);
    }

    [Fact]
    public void The_history_of_a_snapshot_is_ordered_in_steps()
    {
        foreach (var name in Names.Concat(Names.Reverse()))
        {
            twin.Apply(Put(name, "0"));
        }

        var importer = new StoreImporter(twin.Current().Metadata);
        twin.Current().ExportAll().ToList().ForEach(importer.Add);

        var steps = Enumerable.Range(1, Keys).First(_ => importer.PrepareFinish(Budget));

        Assert.Equal(2 * Keys / Budget, steps);
        Assert.Equal(Line(twin.Read(Changes("k", "l", Keys))), Line(importer.Finish().Read(Changes("k", "l", Keys))));
    }

    [Theory]
    [MemberData(nameof(ReadNames))]
    public void A_long_read_leaves_the_event_loop(string name)
    {
        Fill();
        Apply(Delete("k0", "k2"));
        var read = Reads[name];

        Assert.Equal(Line(twin.Read(read)), Line(Read(read)));
        if (read is not ChangesOperation)
        {
            var view = Assert.IsType<ViewResult>(Read(new BoundedReadOperation(read, BytesMax: 1_000, SliceBytes: 1_000)));
            var size = Assert.Single(Assert.IsType<ViewResult>(Read(new MeasureViewOperation(view.View))).Sizes);
            var expected = (RangeResult)(twin.Read(read) is TransactionResult both ? both.Results[0] : twin.Read(read));
            Assert.Equal((expected.Count, expected.KeyValues.Count > 0), (size.Count, size.Bytes > 0));
        }
    }

    [Fact]
    public void A_watch_of_one_key_reads_only_its_history()
    {
        Fill();

        var result = learner.Node.Store.TryReadInOneStep(Changes("k2999", "", 1));

        Assert.Equal("changes 2 next=3.0: k2999=0@2(2,1)+1", Line(result!));
    }

    [Fact]
    public void A_waiting_watch_misses_nothing_of_a_large_revision()
    {
        Fill();
        var poll = ToQuery(Changes("k2999", "l", 3), RequestKind.Watch) with { WaitMilliseconds = 1_000 };
        Run(() => learner.Node.Receive(RoleFixture.ClientNode, poll));

        Apply(Delete("k", "l"));

        Assert.Equal("changes 3 next=3.0: ", Line(results[poll.RequestId]));
        Run(() => learner.Node.Receive(RoleFixture.ClientNode, poll));
        Assert.Equal("changes 3 next=4.0: k2999 deleted@3 was k2999=0@2(2,1)+1", Line(results[poll.RequestId]));
    }

    [Fact]
    public void A_watch_that_times_out_during_a_pause_skips_no_earlier_command_of_the_batch()
    {
        Fill();
        var poll = ToQuery(Changes("a", "", 3), RequestKind.Watch) with { WaitMilliseconds = 1 };
        Run(() => learner.Node.Receive(RoleFixture.ClientNode, poll));

        Run(() => learner.Do(time, Put("a", "1"), Delete("k", "l")));
        Run(() => learner.Pass(5));

        Assert.Equal("changes 3 next=4.0: a=1@3(3,1)", Line(results[poll.RequestId]));
    }

    [Fact]
    public void No_snapshot_has_a_part_of_a_batch()
    {
        Fill();
        learner.Node.RequestSnapshot(Slot.First);

        Run(() => learner.Do(time, Put("a", "1"), Delete("k", "l")));
        Run(() => learner.Pass(5));

        Assert.Equal("Idle", learner.Node.SnapshotState);
        using var salvaged = learner.Node.Salvage()!;
        Assert.Equal((learner.Node.KnownChosenTo, 1), (salvaged.AppliedTo, salvaged.ReadStore().KeyCount));
        Assert.Equal("Writing", learner.Node.SnapshotState);
    }

    [Fact]
    public void A_replica_copies_streams_resynchronizes_and_is_promoted_in_steps()
    {
        Apply(new StartReplica("source"));
        foreach (var revision in new[] { 5, 10 })
        {
            Feed(new BeginCopy(SourceId: 1, revision));
            Feed(new CopyKeys(Created(revision)));
        }

        Feed(new ChangeStage(ReplicaStage.Copying, 0, ReplicaStage.Streaming, 0, "", new()));
        KeyValue[] deletions = [.. Names.Skip(1).Select(name => new KeyValue(Bytes(name), default, 0, 11, 0))];
        Feed(new ApplyChanges(deletions[1..], Continues: false, IsComplete: false));
        Feed(new ApplyChanges(deletions[..1], Continues: true, IsComplete: true));
        Assert.Equal(1, twin.KeyCount);
        Feed(new StopReplication(new(ReplicaCondition.SourceCompacted, 19)));
        Feed(new StageDifference(0, Created(15)));
        Feed(new ApplyDifference(Parts: 1, Revision: 20));
        Assert.Equal((20, Keys), (twin.Revision, twin.KeyCount));
        Apply(new ForcePromotion(30));

        Assert.False(learner.Node.Store.Replica.IsReplica);
    }

    [Fact]
    public void Many_leases_are_listed_outside_the_event_loop()
    {
        for (var id = 1; id < 2 * Budget; id++)
        {
            Apply(new GrantLeaseOperation(id, 10 + (id % 7)));
        }

        Assert.Null(learner.Node.Store.TryReadInOneStep(new LeasesOperation()));
        Assert.Equal(Line(twin.Read(new LeasesOperation())), Line(Read(new LeasesOperation())));
    }

    [Fact]
    [Trait("Rule", "C4")]
    public void The_process_knows_while_one_batch_takes_long()
    {
        Fill();
        var roles = learner.Node.Context.LocalRoles;

        Run(() => learner.Do(time, Delete("k", "l")));
        Assert.False(roles.IsLearnerBusy);
        Run(() => learner.Pass(300));
        Assert.True(roles.IsLearnerBusy);
        Finish();

        Assert.False(roles.IsLearnerBusy);
    }

    private static KeyValue[] Created(long revision) =>
        [.. Names.Select((name, index) => new KeyValue(Bytes(name), Bytes("0"), revision, revision, 1) { Lease = index + 1 })];

    private static TransactionOperation PutAll() => Transaction([], [.. Names.Select(name => Put(name, "0") with { Lease = 1 })]);

    private static string Observe(Func<Operation, OperationResult> read) => string.Join(
        '\n', Line(read(Transaction([], [Range("k0000"), Range("k2999"), Count]))), Line(read(new QuotasOperation())));

    private void Fill()
    {
        Apply(new GrantLeaseOperation(1, 10));
        Apply(PutAll());
        Apply(new SetQuotaOperation(new(Bytes("k0"), 1L << 30)));
        Apply(new SetQuotaOperation(new(Bytes("k"), twin.KeySpace.LiveBytes)));
    }

    private void Feed(FeederCommand command) => Apply(command with { Epoch = twin.Replica.Epoch });

    // Returns the number of pauses.
    private int Apply(Operation operation)
    {
        var before = Observe(twin.Read);
        twin.PassTime(time);
        Assert.IsNotType<FailedResult>(twin.Apply(operation));
        twin.Sweep();
        string[] allowed = [before, Observe(twin.Read)];
        var pauses = 0;
        for (Run(() => learner.Do(time, operation)); learner.Node.HasPendingWork; pauses++)
        {
            Assert.Contains(Observe(learner.Node.Store.Read), allowed);
            Assert.Equal(learner.Node.Store.KeyCount, learner.Node.Store.Snapshot().KeyCount);
            Read(Range("a"));
        }

        Assert.Equal((twin.Digest(), twin.Bytes), (learner.Node.Store.Digest(), learner.Node.Store.Bytes));
        return pauses;
    }

    private void Finish()
    {
        while (learner.Node.HasPendingWork)
        {
            Read(Range("a"));
        }
    }

    private Query ToQuery(Operation read, RequestKind kind) => new(++lastQuery, kind, RoleFixture.Encoded(read));

    private OperationResult Read(Operation read)
    {
        Run(() => learner.Node.Receive(RoleFixture.ClientNode, ToQuery(read, RequestKind.SerializableRead)));
        return results[lastQuery];
    }

    // One run of the event loop, and then the worker thread's part.
    private void Run(Action input)
    {
        var meter = learner.Node.Store.Budget.Meter;
        var visitsBefore = meter.Visits;
        input();
        var effects = learner.Node.TakeEffects();
        Assert.InRange(meter.Visits - visitsBefore, 0, VisitsPerRunMax);
        foreach (var response in effects.All<QueryResponse>())
        {
            results[response.RequestId] = OperationResultCodec.Decode(response.Result);
        }

        foreach (var done in effects.All<ViewWork>().Select(work => work.Run()))
        {
            Run(() => learner.Node.ReceiveFromHost(done));
        }
    }
}
