using Paxos.Store;
using Paxos.Store.Engine;
using Paxos.Testing.Store;
using static Paxos.Protocol.Tests.Store.UserSamples;
using static Paxos.Testing.Store.StoreTexts;

namespace Paxos.Protocol.Tests.Store;

/// <summary>Who may run what. Lease 1 has the keys l1, l2 and l3, and lease 2 has the key m.</summary>
[Trait("Rule", "U1")]
[Trait("Rule", "U2")]
public sealed class AccessCheckTests
{
    // Each operation with all permissions that it needs: r or w, a key, and perhaps an end.
    private static readonly (Operation Operation, string Needs)[] ForUsers =
    [
        (Range("a"), "r:a"),
        (Range("a", "d"), "r:a:b r:b:c r:c:d"),
        (Range("a", "\0") with { HasCountOnly = true }, "r:a:z r:z:\0"),
        (Put("a", "1"), "w:a"),
        (Put("a", "1") with { ReturnsPrevious = true }, "w:a r:a"),
        (Put("a", "1") with { Lease = 1 }, "w:a w:l1 w:l2 w:l3"),
        (Delete("a", "c"), "w:a:b w:b:c"),
        (Delete("a", "c") with { ReturnsPrevious = true }, "w:a:c r:a:b r:b:c"),
        (CompareAndSet("a", "1", 0), "w:a r:a"),
        (new AppendOperation(Bytes("1")), "w:values/:values/1 w:values/1:values0"),
        (Transaction([If("a", KeyField.Version, Relation.Equal, 0, "c")], [Put("d", "1")], Range("e")), "r:a:b r:b:c w:d r:e"),
        (Nested(Transaction([If("a", KeyField.Version, Relation.Equal, 0)], [Range("b")], Delete("c"))), "r:a r:b w:c"),
        (Nested(Put("a", "1") with { Lease = 2, ReturnsPrevious = true }), "w:a r:a w:m"),
        (Changes("a", "", 1), "r:a"),
        (Changes("a", "\0", 1), "r:a r:a\0:\0"),
        (Changes("", "b", 1), "r:\0:a r:a:b"),
        (new AuthorizeOperation(Right.Read, Keys("a", "\0")), "r:a r:a\0:\0"),
        (new AuthorizeOperation(Right.Read, Keys("", "b")), "r:\0:a r:a:b"),
        (new RenewLeaseOperation(1), "w:l1 w:l2 w:l3"),
        (new RevokeLeaseOperation(1), "w:l1:l3 w:l3"),
        (new TimeToLiveOperation(1, HasKeys: true), "r:l1 r:l2 r:l3"),
        (new LeasesOperation(), "r:l:m r:m"),
        (new TimeToLiveOperation(1, HasKeys: false), ""),
        (new GrantLeaseOperation(3, 60), ""),
        (new StatisticsOperation(), ""),
        (new QuotasOperation(), ""),
        (new AuthorizeOperation(Right.AnyUser), ""),
        (new GetUserOperation("ann"), ""),
        (new GetRoleOperation("app"), ""),
    ];

    private static readonly Operation[] ForRoot =
    [
        new CompactOperation(2), new HashOperation(0), new AdvanceOperation(100), new AlarmOperation(1, AlarmKind.StoreFull, false),
        new LoadBackupOperation(3, [], [], IsLast: true), new AuthorizeOperation(Right.Root), new ExportAccessOperation(0),
        Enable, new DisableAuthOperation(), new AddUserOperation("bob", default), new DeleteUserOperation("ann"),
        new ChangePasswordOperation("ann", Bytes("new")), new GrantRoleOperation("ann", "root"), new RevokeRoleOperation("ann", "app"),
        new AddRoleOperation("third"), new DeleteRoleOperation("app"), Grant(KeyAccess.Read, "a"),
        new RevokePermissionOperation("app", Keys("\0", "\0")), new GetUserOperation("root"), new GetRoleOperation("other"),
        new ListUsersOperation(), new ListRolesOperation(), new SetQuotaOperation(new(Bytes("a"), 1_000)),
        new ReadReplicaState(), new ReadLeaseGrants(0), new ReadKeyDigest(default, 1), new StartReplica(""), new ClaimFeeder("", 0),
        new RequestFence(""), new RequestUnfence(), new ReinitializeReplica(0), new PromoteReplica(0), new ForcePromotion(99),
        new DemoteSource(1, "", 1), new ResumeSource(1, 1), new ReportProgress("", new()), new StopReplication(new(default, 0)),
        new ChangeStage(default, 0, ReplicaStage.Fenced, 0, "", new()), new BeginCopy(1, 99), new CopyKeys([]), new CopyQuotas([]),
        new ApplyChanges([], false, true), new CopyLeases([new(1, 0)], true), new CopyCompaction(2),
        new ReadKeySummaries(default, 1), new ReadRecentKeys(), new ReadExistingKeys([]), new RequestResync(1, 9),
        new StageDifference(0, []), new ApplyDifference(1, 9),
        new RecordStandby(new(PromotionKind.Start, 1, 1), new("", 2)),
        new SetPartnerWait(0, true), new CopyHistory(default), new SetPartner(0, new("west", 2)), new RaiseRevision(0, 9, 0),
        new RetireStore(0), new EndRetirement(0, 9, 0),
        new CopyUsers(new(new(2, 0, default), [], []), "", "", IsLast: true, default),
    ];

    private static IEnumerable<Operation> All => [.. ForUsers.Select(row => row.Operation), .. ForRoot, new SecretsOperation("ann")];

    [Fact]
    public void Only_a_read_tells_a_new_password_from_a_new_user_of_the_same_name()
    {
        var store = new KeyValueStore().With([.. AddUsers, Enable]);
        var stamp = store.LogIn("ann").Stamp;
        var question = new SecretsOperation("ann").By(Caller.Node with { Stamp = stamp });

        store.With(new ChangePasswordOperation("ann", Bytes("second")), new ChangePasswordOperation("ann", Bytes("third")));
        Assert.Equal(stamp + 3, StampOf(store.Read(question)));

        store.With(new DeleteUserOperation("ann"), new AddUserOperation("ann", Bytes("third")));
        Assert.Equal((stamp, stamp + 5), (StampOf(store.Read(question)), StampOf(store.Apply(question))));

        static long StampOf(OperationResult result) => Assert.IsType<AccessResult>(result).Users[0].Stamp;
    }

    [Fact]
    public void Every_kind_of_operation_has_a_row_here()
    {
        // A view needs the rights of the reads in it, as ViewTableTests shows.
        var kinds = typeof(Operation).Assembly.GetTypes()
            .Where(type => type.IsSubclassOf(typeof(Operation)) && !type.IsAbstract && !type.IsSubclassOf(typeof(ViewOperation)));

        Assert.Equal([typeof(CalledOperation)], kinds.Except(All.Select(operation => operation.GetType())));
    }

    [Fact]
    public void Operation_needs_each_of_its_permissions_and_no_other() => Assert.All(ForUsers, row =>
    {
        var needs = row.Needs.Split(' ', StringSplitOptions.RemoveEmptyEntries);

        Assert.Null(StoreWith(needs).ErrorOf(row.Operation.By(Ann)));
        Assert.Null(StoreWith().ErrorOf(row.Operation.By(Root)));
        Assert.All(needs, need => AssertRefused(
            StoreError.PermissionDenied,
            StoreWith([.. needs.Except([need]), need[0] == 'r' ? "w:\0:\0" : "r:\0:\0"]),
            row.Operation.By(Ann)));
    });

    [Fact]
    public void Administration_needs_the_role_root_and_not_all_keys() => Assert.All(ForRoot, operation =>
    {
        var store = StoreWith().With(Grant(KeyAccess.ReadWrite, "\0", "\0"));

        AssertRefused(StoreError.PermissionDenied, store, operation.By(Ann));
        Assert.Null(store.With(new GrantRoleOperation("ann", "root")).ErrorOf(operation.By(Ann)));
    });

    [Fact]
    public void Nothing_runs_for_nobody_for_a_stranger_or_with_a_wrong_token() => Assert.All(All, operation =>
    {
        var store = StoreWith();

        AssertRefused(StoreError.NoCaller, store, operation);
        AssertRefused(StoreError.PermissionDenied, store, operation.By(Ann with { Name = "Root" }));
        AssertRefused(StoreError.InvalidToken, store, operation.By(store.LogIn("ann") with { Name = "root" }));
    });

    [Fact]
    public void Nobody_is_checked_while_authentication_is_disabled()
    {
        var store = StoreWith().With(new DisableAuthOperation());

        Assert.All([null, Ann, new Caller(CallerKind.Token, "gone")], caller => Assert.Null(store.ErrorOf(Put("a", "1").By(caller))));
    }

    [Fact]
    public void Node_changes_no_key_and_no_user() => Assert.All(All.Where(operation => operation is not CompactOperation), operation =>
    {
        var store = StoreWith();
        var before = store.Digest();

        store.Apply(operation.By(Caller.Node));

        Assert.Equal(before, store.Digest());
    });

    [Fact]
    public void Only_a_node_gets_the_key_of_tokens()
    {
        var results = All.Select(operation => StoreWith().Apply(operation.By(Root))).OfType<AccessResult>();
        var secrets = Assert.IsType<AccessResult>(StoreWith().Read(new SecretsOperation("nobody").By(Caller.Node)));

        Assert.Equal([0], results.Select(result => result.State.TokenKey.Length).Distinct());
        Assert.Equal(Text(Enable.TokenKey), Text(secrets.State.TokenKey));
        Assert.Empty(secrets.Users);
    }

    [Fact]
    public void Read_checks_its_caller_and_never_writes()
    {
        var store = StoreWith();

        Assert.Equal("failed PermissionDenied", Line(store.Read(Range("m").By(Ann))));
        Assert.Equal("failed Malformed", Line(store.Read(new DisableAuthOperation().By(Root))));
    }

    [Theory]
    [InlineData("a")]
    [InlineData("l2")]
    public void Range_that_ends_before_it_begins_gives_the_reader_of_its_first_key_nothing(string end)
    {
        var store = StoreWith("r:l2", "w:l2");

        Assert.Equal("changes 5 next=6.0: ", Line(store.Read(Changes("l2", end, 1).By(Ann))));
        Assert.Equal("range 5 more=False count=0: ", Line(store.Read(Range("l2", end).By(Ann))));
        Assert.Equal("deleted 5 0", Line(store.Apply(Delete("l2", end).By(Ann))));
    }

    [Fact]
    public void Right_ends_with_the_next_operation_however_it_is_lost()
    {
        Operation[][] losses =
        [
            [new RevokePermissionOperation("app", Keys("a"))], [Grant(KeyAccess.Write, "a")], [new RevokeRoleOperation("ann", "app")],
            [new DeleteUserOperation("ann")], [new DeleteRoleOperation("app"), new AddRoleOperation("app"), Grant(KeyAccess.Read, "a")],
        ];

        Assert.All(losses, loss =>
        {
            var store = StoreWith().With(Grant(KeyAccess.Read, "a"));
            Assert.Null(store.ErrorOf(Range("a").By(Ann)));
            AssertRefused(StoreError.PermissionDenied, store.With(loss), Range("a").By(Ann));
        });
    }

    [Fact]
    public void Token_ends_with_its_password_its_user_and_its_key_but_not_with_other_changes()
    {
        Operation[][] ends =
        [
            [new ChangePasswordOperation("ann", Bytes("ann's hash"))], [new DisableAuthOperation(), Enable],
            [new DeleteUserOperation("ann")], [new DeleteUserOperation("ann"), new AddUserOperation("ann", Bytes("ann's hash"))],
        ];

        Assert.All(ends, end =>
        {
            var store = StoreWith();
            var call = new StatisticsOperation().By(store.LogIn("ann"));
            Assert.Null(store.With(new GrantRoleOperation("ann", "other"), Enable).ErrorOf(call));
            AssertRefused(StoreError.InvalidToken, store.With(end), call);
        });
    }

    [Fact]
    public void Token_expires_by_cluster_time_and_that_of_a_stream_does_not()
    {
        var store = StoreWith();
        var token = store.LogIn("root") with { EndsAt = 1_000 };

        store.PassTime(999);
        Assert.Null(store.ErrorOf(Range("a").By(token)));
        store.PassTime(1_000);
        Assert.Equal(StoreError.InvalidToken, store.ErrorOf(Range("a").By(token)));
        Assert.Null(store.ErrorOf(Range("a").By(token with { EndsAt = 0 })));
    }

    [Fact]
    public void Lease_that_expires_deletes_its_keys_in_nobodys_name()
    {
        var store = StoreWith();

        store.PassTime(60_000);

        Assert.Equal(0, store.KeyCount);
    }

    // In lists that are not executed.
    private static TransactionOperation Nested(Operation inner) => Transaction([], [], Transaction([], [], inner));

    private static void AssertRefused(StoreError error, KeyValueStore store, Operation operation)
    {
        var before = store.Digest();
        Assert.Equal(error, store.ErrorOf(operation));
        Assert.Equal(before, store.Digest());
    }

    // Each permission is in a role of its own, because a role has only one for a range.
    private static KeyValueStore StoreWith(params string[] permissions)
    {
        var store = new KeyValueStore().With(AddUsers).With(Enable, new AddRoleOperation("other"))
            .With(new GrantLeaseOperation(1, 60), new GrantLeaseOperation(2, 60), Put("m", "1") with { Lease = 2 })
            .With(Enumerable.Range(1, 3).Select(number => Put($"l{number}", "1") with { Lease = 1 }));
        foreach (var role in permissions)
        {
            var parts = $"{role}:".Split(':');
            var grant = Grant(parts[0] == "r" ? KeyAccess.Read : KeyAccess.Write, parts[1], parts[2]);
            store.With(new AddRoleOperation(role), grant with { Name = role }, new GrantRoleOperation("ann", role));
        }

        return store;
    }
}
