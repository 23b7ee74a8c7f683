using Paxos.Store;
using Paxos.Store.Codecs;
using Paxos.Store.Engine;
using Paxos.Testing.Store;
using static Paxos.Testing.Store.StoreTexts;

namespace Paxos.Protocol.Tests.Store;

public class BackupLoaderTests
{
    private static readonly LoadBackupOperation[] Parts =
    [
        new(9, [new GrantLeaseOperation(7, 5)], [], IsLast: false),
        new(9, [], [Entry('a', 2, 9, 3), Entry('b', 4, 4, 1) with { Lease = 7 }], IsLast: false),
        new(9, [], [Entry('c', 9, 9, 1)], IsLast: true),
    ];

    private KeyValueStore store = new();

    [Theory]
    [InlineData("012")]
    [InlineData("001122")]
    [InlineData("010120")]
    public void Senders_in_any_interleaving_load_each_key_once_also_across_snapshots(string order)
    {
        foreach (var part in order)
        {
            store.Apply(OperationCodec.Decode(OperationCodec.Encode(Parts[part - '0'])));
            var view = store.Snapshot();
            var digest = store.Digest();
            store = Imports.ToStore(view.Metadata, view.Leases, view.ExportAll());
            Assert.Equal(digest, store.Digest());
        }

        var keys = Assert.IsType<RangeResult>(store.Read(Range("a", "z"))).KeyValues;
        Assert.Equal(
            [(2, 9, 3, 0), (4, 4, 1, 7), (9, 9, 1, 0)], keys.Select(it => (it.CreateRevision, it.ModRevision, it.Version, it.Lease)));
        Assert.Equal(2, Assert.IsType<ChangesResult>(store.Read(new ChangesOperation(default, new byte[1], 9))).Changes.Count);
        Assert.Equal(10, Assert.IsType<WrittenResult>(store.Apply(Put("d", ""))).Revision);
    }

    [Fact]
    public void A_lease_with_a_checkpoint_has_the_time_that_was_left_until_it_is_renewed()
    {
        var leases = Parts[0] with { Leases = [new GrantLeaseOperation(7, 60)], SecondsLeft = [4] };
        store.Apply(OperationCodec.Decode(OperationCodec.Encode(leases)));
        Load(Parts[1..]);

        Assert.Equal(4_000, store.FirstLeaseEnd);
        store.Apply(new RenewLeaseOperation(7));
        Assert.Equal(60_000, store.FirstLeaseEnd);
    }

    [Fact]
    public void Nothing_is_served_and_no_lease_runs_before_the_last_part()
    {
        Load(Parts[..2]);
        store.PassTime(60_000);

        Assert.IsType<FailedResult>(store.Read(Range("a")));
        Assert.IsType<FailedResult>(store.Apply(Put("a", "")));
        Load(Parts[2..]);
        Assert.Equal((3, 65_000), (store.KeyCount, store.FirstLeaseEnd));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void A_store_that_was_written_to_stays_as_it_is(bool wasLoaded)
    {
        Load(wasLoaded ? Parts : []);
        store.Apply(wasLoaded ? new RevokeLeaseOperation(7) : Put("x", ""));
        var digest = store.Digest();

        Load(Parts);

        Assert.Equal(digest, store.Digest());
    }

    [Fact]
    public void Another_backup_neither_mixes_in_nor_ends_the_loading()
    {
        Load([Parts[0], Parts[2] with { Revision = 10 }]);

        Assert.Equal(0, store.KeyCount);
        Assert.IsType<FailedResult>(store.Read(Range("a")));
    }

    [Theory]
    [InlineData(1, 1, 1)]
    [InlineData(10, 10, 1)]
    [InlineData(2, 3, 1)]
    [InlineData(3, 3, 2)]
    [InlineData(2, 3, 0)]
    public void A_key_that_no_snapshot_could_hold_is_rejected(long created, long modified, long version)
    {
        Assert.IsType<FailedResult>(store.Apply(Parts[2] with { Keys = [Entry('a', created, modified, version)] }));
        Assert.Equal(1, store.Revision);
    }

    [Fact]
    public void The_first_part_closes_the_store_and_the_first_senders_key_counts_also_across_snapshots()
    {
        var reader = new UserRole("reader", [new(KeyAccess.Read, new("a"u8.ToArray(), default))]);
        var alice = new User("alice", "hash"u8.ToArray(), Stamp: 0, ["reader", "unknown"]);
        LoadBackupOperation[] parts = [Users(key: 1, [reader], []), Users(key: 2, [reader], []), Users(key: 2, [], [alice]), .. Parts];
        foreach (var part in parts)
        {
            store.Apply(OperationCodec.Decode(OperationCodec.Encode(new CalledOperation(Caller.Node, part))));
            var view = store.Snapshot();
            store = Imports.ToStore(view.Metadata, view.Leases, view.ExportAll());
            Assert.Equal(AccessFailures.NoCaller, store.Apply(new AddUserOperation("mallory", default)));
        }

        var caller = new Caller(CallerKind.Name, "alice");
        Assert.Equal(1, store.Access.State.TokenKey.Span[0]);
        Assert.Equal(["reader"], store.Access.Users["alice"].Roles);
        Assert.Single(Assert.IsType<RangeResult>(store.Read(new CalledOperation(caller, Range("a")))).KeyValues);
        Assert.Equal(AccessFailures.Denied, store.Read(new CalledOperation(caller, Range("b"))));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void A_store_that_is_loaded_or_has_users_takes_none_from_a_backup(bool wasLoaded)
    {
        Load(wasLoaded ? Parts : []);
        store.Apply(wasLoaded ? new StatisticsOperation() : new AddUserOperation("root", default));
        var digest = store.Digest();
        var table = store.Access;

        Load([Users(key: 1, [], [new User("alice", default, Stamp: 0, [])]), .. Parts]);

        Assert.Equal(digest, store.Digest());
        Assert.Same(table, store.Access);
    }

    private static LoadBackupOperation Users(byte key, UserRole[] roles, User[] users) => new(9, [], [], IsLast: false)
    {
        Access = new(new AccessState(5, KeyRevision: 5, Enumerable.Repeat(key, AccessTable.TokenKeyBytes).ToArray()), roles, users),
    };

    private static KeyValue Entry(char key, long created, long modified, long version) =>
        new(new[] { (byte)key }, default, created, modified, version);

    private void Load(LoadBackupOperation[] parts) => Array.ForEach(parts, part => store.Apply(part));
}
