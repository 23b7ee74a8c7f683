using Paxos.Backup.Etcd;
using Paxos.Node.Replication.Source;
using Paxos.Store;
using Paxos.Store.Engine;
using static Paxos.Testing.Store.StoreTexts;

namespace Paxos.Node.Tests.Replication;

public sealed class AuthPagesTests
{
    // The names have the lengths of the entries of leases and keys, and the keys exceed what may be kept.
    [Fact]
    public async Task Users_on_many_pages_are_read_from_a_snapshot_whose_keys_are_not_kept()
    {
        var store = new KeyValueStore();
        var value = new byte[1 << 20];
        string[] names = [.. Enumerable.Range(0, 600).Select(it => it < 300 ? $"user{it:0000}" : $"user{it:0000}_12345678")];
        store.Apply(new AddRoleOperation("wide"));
        foreach (var (index, name) in names.Index())
        {
            store.Apply(new AddUserOperation(name, Bytes(name.PadRight(60))));
            store.Apply(new GrantPermissionOperation("wide", new(KeyAccess.Read, new(Bytes(name), default))));
            store.Apply(new GrantLeaseOperation(index + 1, 60));
            store.Apply(new PutOperation(Bytes(name), index < 140 ? value : []));
        }

        using var pages = new AuthPages();
        await foreach (var (part, _) in BackupFile.EncodeAsync(BackupFile.LayOut(store.Snapshot()), new()))
        {
            pages.Append(part.Span[..7]);
            pages.Append(part.Span[7..]);
        }

        var access = AuthBuckets.Decode(pages.ReadIndex());
        Assert.Equal(names, access.Users.Select(user => Text(user.PasswordHash).TrimEnd()));
        Assert.Equal(names.Length, Assert.Single(access.Roles).Grants.Count);
    }

    [Fact]
    public void Other_bytes_are_refused_at_once()
    {
        using var pages = new AuthPages();

        Assert.Throws<InvalidDataException>(() => pages.Append(new byte[1_024]));
    }
}
