using Paxos.Primitives.Modes;
using Paxos.Protocol.Tests.Snapshots;
using Paxos.Serving.Sessions;
using Paxos.Serving.Snapshots;
using Paxos.Store;
using Paxos.Store.Engine;
using static Paxos.Testing.Store.StoreTexts;

namespace Paxos.Protocol.Tests.Store;

/// <summary>The store of a replica, which starts with the key a under lease 7, at revision 10.</summary>
public sealed class ReplicaTests
{
    private KeyValueStore store = new();

    public ReplicaTests()
    {
        store.Apply(new StartReplica("http://source:2379"));
        Feed(new BeginCopy(SourceId: 1, Revision: 10));
        Feed(new CopyKeys([Created("a", 5) with { Lease = 7 }]));
        Feed(new CopyLeases([new(7, 10)], IsFinal: false));
        MoveTo(ReplicaStage.Streaming);
    }

    [Fact]
    [Trait("Rule", "Y1")]
    public void Every_write_is_refused_with_the_sources_address_and_no_lease_expires()
    {
        Operation[] writes =
        [
            Put("b", "1"), Delete("a"), CompareAndSet("b", "1", 0), new AppendOperation(default), Transaction([], [], Delete("a")),
            new GrantLeaseOperation(8, 5), new RenewLeaseOperation(7), new RevokeLeaseOperation(7), new AddRoleOperation("app"),
            new SetQuotaOperation(new(Bytes("a"), 1)), new AdvanceOperation(99), new LoadBackupOperation(99, [], [], IsLast: true),
        ];

        store.PassTime(1_000_000);

        Assert.All(writes, write => Assert.Contains("replica of http://source:2379", Refusal(write).Message, StringComparison.Ordinal));
        Assert.Equal((10, 1), (store.Revision, store.KeyCount));
    }

    [Fact]
    [Trait("Rule", "Y2")]
    public void A_deposed_feeder_changes_nothing()
    {
        var epoch = store.Replica.Epoch;
        store.Apply(new ClaimFeeder("other", epoch));

        store.Apply(new ApplyChanges([Created("b", 11)], Continues: false, IsComplete: true) { Epoch = epoch });
        store.Apply(new ClaimFeeder("late", epoch));

        Assert.Equal((10, "other"), (store.Revision, store.Replica.Feeder));
    }

    [Theory]
    [Trait("Rule", "Y3")]
    [InlineData("a", 5, 12, 2)]
    [InlineData("a", 5, 11, 3)]
    [InlineData("a", 6, 11, 2)]
    [InlineData("a", 11, 11, 1)]
    [InlineData("missing", 0, 11, 0)]
    public void A_revision_with_a_change_that_does_not_fit_is_not_applied_in_part(string key, long created, long revision, long version)
    {
        Apply(Created("b", revision), new KeyValue(Bytes(key), default, created, revision, version));
        Apply(Created("b", 11));

        Assert.Equal(new ReplicaFault(ReplicaCondition.Diverged, 11), store.Replica.Fault);
        Assert.Equal((10, 1), (store.Revision, store.KeyCount));
    }

    [Theory]
    [InlineData(false, SnapshotManifest.ReplicaFormat)]
    [InlineData(true, SnapshotManifest.SeparatedReplicaFormat)]
    public void A_revision_in_parts_appears_with_its_last_part_also_after_a_restart(bool separatesValues, uint format)
    {
        Feed(new ApplyChanges([Created("b", 11), Created("c", 11)], Continues: false, IsComplete: false));
        var source = SnapshotSamples.Source(new StateMachine(1, store, new SessionTable())) with { HasSeparatedValues = separatesValues };
        var (manifest, chunks) = SnapshotSamples.Encode(source);
        store = SnapshotSamples.Decode(SnapshotManifest.Decode(manifest.Bytes), chunks).Machine.Store;
        Assert.Equal((10, separatesValues), (store.Revision, store.SeparatesValues));

        Feed(new ApplyChanges([new KeyValue(Bytes("b"), default, 0, 11, 0)], Continues: true, IsComplete: true));

        Assert.Equal(format, BitConverter.ToUInt32(manifest.Bytes.Span[8..]));
        Assert.Equal(["c", "b"], store.ChangedAfter(10).Select(Text));
        Assert.Equal((11, 2), (store.Revision, store.KeyCount));
    }

    [Theory]
    [Trait("Rule", "Y4")]
    [InlineData(ReplicaStage.Streaming, StoreError.NeedsSourceRevision)]
    [InlineData(ReplicaStage.Fencing, StoreError.NeedsSourceRevision)]
    [InlineData(ReplicaStage.Unfencing, StoreError.NeedsSourceRevision)]
    [InlineData(ReplicaStage.Fenced, StoreError.NeedsSourceRevision)]
    public void A_linearizable_read_needs_the_source_even_if_it_was_fenced(ReplicaStage stage, StoreError? error)
    {
        MoveTo(stage);

        Assert.Equal(error, ReplicaRules.FindLinearizableRefusal(store.Replica, Range("a"), isCaughtUp: false)?.Error);
        Assert.Null(ReplicaRules.FindLinearizableRefusal(store.Replica, Range("a"), isCaughtUp: true));
    }

    [Fact]
    [Trait("Rule", "Y5")]
    public void An_undo_defeats_a_late_promotion_and_a_late_demotion()
    {
        var source = new KeyValueStore();
        MoveTo(ReplicaStage.Fenced);
        store.Apply(new RequestUnfence());
        source.Apply(new ResumeSource(SuccessorId: 2, Term: 1));

        store.Apply(new PromoteReplica(Term: 1));
        source.Apply(new DemoteSource(SuccessorId: 2, "", Term: 1));

        Assert.Equal((true, false), (store.Replica.IsReplica, source.Replica.IsReplica));
    }

    [Fact]
    [Trait("Rule", "Y6")]
    public void A_promotion_gives_leases_their_whole_time_and_keys_whose_lease_etcd_has_lost_stay()
    {
        Apply(Created("orphan", 11) with { Lease = 8 });
        Feed(new CopyLeases([new(8, 0)], IsFinal: true));
        MoveTo(ReplicaStage.Fenced);
        store.PassTime(50_000);

        store.Apply(new PromoteReplica(Term: 1));

        Assert.Equal(60_000, store.FirstLeaseEnd);
        store.PassTime(1_000_000_000);
        Assert.Equal(["a"], store.ChangedAfter(11).Select(Text));
        Assert.False(((ReplicaResult)store.Apply(new StartReplica("again"))).IsAccepted);
    }

    [Fact]
    public void A_restore_stops_within_a_command_and_accepts_writes()
    {
        var command = new ApplyChanges([Created("b", 11), Created("c", 12)], Continues: false, IsComplete: true);
        store.Apply(command with { Epoch = store.Replica.Epoch }, untilRevision: 11);

        OriginStep.Prepare(store, nextRevision: 11, keepsTimeLeft: false);

        Assert.Equal(12, Assert.IsType<WrittenResult>(store.Apply(Put("d", "1"))).Revision);
    }

    [Fact]
    [Trait("Rule", "Y1")]
    public void An_incomplete_copy_shows_no_key_and_no_password_hash()
    {
        store.Apply(new ReinitializeReplica(Term: 1));

        Assert.All<Operation>(
            [Range("a"), Changes("a", "", 10), new TimeToLiveOperation(7, true), new HashOperation(0), new ExportAccessOperation(0)],
            read => Assert.Equal(StoreError.ReplicaUnavailable, Refusal(read).Error));
    }

    [Fact]
    public void A_new_copy_frees_the_old_keys_and_ends_all_watches()
    {
        store.Apply(new ReinitializeReplica(Term: 1));

        Feed(new BeginCopy(SourceId: 2, Revision: 12));
        Feed(new CopyLeases([new(7, 0)], IsFinal: false));
        MoveTo(ReplicaStage.Streaming);

        Assert.Equal(0, store.Bytes);
        Assert.Equal(StoreError.Compacted, Refusal(Changes("a", "", from: 11)).Error);
    }

    [Theory]
    [InlineData("a")]
    [InlineData("missing")]
    public void A_key_that_changes_twice_in_a_revision_does_not_change_the_count_before_it(string key)
    {
        var deletion = new KeyValue(Bytes(key), default, 0, 11, 0);
        Apply(key == "a" ? [deletion, Created(key, 11)] : [Created(key, 11), deletion]);

        var past = (RangeResult)store.Read(new RangeOperation(KeyRange.Unbounded, KeyRange.Unbounded, 0, 10, 0) { HasCountOnly = true });

        Assert.Equal((11, 1), (past.Revision, past.Count));
    }

    [Fact]
    public void Copied_users_keep_their_tokens_unless_their_password_has_changed()
    {
        Copy("old");
        var before = store.Access;

        Copy("new");

        Assert.Equal(before.Users["ann"].Stamp, store.Access.Users["ann"].Stamp);
        Assert.True(store.Access.Users["bob"].Stamp > before.Users["bob"].Stamp);

        void Copy(string hash) => Feed(new CopyUsers(
            new(new(2, 0, default), [], [new("ann", Bytes("same"), 2, []), new("bob", Bytes(hash), 2, [])]), "", "", true, default));
    }

    [Fact]
    [Trait("Rule", "Y11")]
    public void A_difference_appears_at_once_also_after_a_restart_and_moves_keys_between_leases()
    {
        Apply(Created("gone", 11));
        StageDifference(new(Bytes("a"), Bytes("new"), 5, 15, 3) { Lease = 8 }, new(Bytes("gone"), default, 0, 20, 0), Created("new", 20));
        Restart();
        Feed(new ApplyDifference(Parts: 2, Revision: 20));
        Feed(new ApplyDifference(Parts: 3, Revision: 19));
        Assert.Equal(["a 5", "gone 11"], ListVersions());

        Feed(new ApplyDifference(Parts: 3, Revision: 20));

        Assert.Equal((0, 1), (CountKeys(lease: 7), CountKeys(lease: 8)));
        Restart();
        Assert.Equal(["a 15", "new 20"], ListVersions());
        Assert.Equal((20, 20, null), (store.Revision, store.CompactRevision, store.Replica.Fault));

        int CountKeys(long lease) => ((TimeToLiveResult)store.Apply(new TimeToLiveOperation(lease, HasKeys: true))).Keys.Count;
    }

    [Fact]
    [Trait("Rule", "Y11")]
    public void A_forced_promotion_during_a_resynchronization_has_the_old_keys()
    {
        StageDifference(Created("new", 15));

        store.Apply(new ForcePromotion(100));
        Feed(new ApplyDifference(Parts: 1, Revision: 200));

        Restart();
        Assert.Equal(["a 5"], ListVersions());
        Assert.IsType<WrittenResult>(store.Apply(Put("b", "1")));
    }

    [Theory]
    [InlineData(ReplicaCondition.SourceRestored)]
    [InlineData(ReplicaCondition.Diverged)]
    public void A_replica_that_may_have_the_better_data_takes_no_difference(ReplicaCondition fault)
    {
        Feed(new StopReplication(new(fault, 10)));

        store.Apply(new RequestResync(Revision: 10, SourceRevision: 20));
        StageDifference(Created("new", 15));
        Feed(new ApplyDifference(Parts: 1, Revision: 20));

        Assert.Equal((10, fault), (store.Revision, store.Replica.Fault?.Condition));
    }

    private static KeyValue Created(string key, long revision) => new(Bytes(key), Bytes("value"), revision, revision, 1);

    private IEnumerable<string> ListVersions() => store.Current().ExportAll().Select(it => $"{Text(it.Key)} {it.ModRevision}");

    private void Restart()
    {
        var (manifest, chunks) = SnapshotSamples.Encode(SnapshotSamples.Source(new StateMachine(1, store, new SessionTable())));
        store = SnapshotSamples.Decode(manifest, chunks).Machine.Store;
    }

    private void StageDifference(params KeyValue[] changes)
    {
        Feed(new StopReplication(new(ReplicaCondition.SourceCompacted, 19)));
        foreach (var (part, change) in changes.Index())
        {
            Feed(new StageDifference(part, [change]));
        }
    }

    private FailedResult Refusal(Operation operation) => Assert.IsType<FailedResult>(store.Apply(operation));

    private void Feed(FeederCommand command) => Assert.IsType<ReplicaResult>(store.Apply(command with { Epoch = store.Replica.Epoch }));

    private void Apply(params KeyValue[] changes) => Feed(new ApplyChanges(changes, Continues: false, IsComplete: true));

    private void MoveTo(ReplicaStage stage) => Feed(new ChangeStage(store.Replica.Stage, store.Replica.Term, stage, 1, "", new()));
}
