using System.Buffers.Binary;
using System.Text;
using Google.Protobuf;
using Paxos.Api.Backups;
using Paxos.Node.Protos;
using Paxos.Store;
using Permission = Paxos.Node.Protos.Etcd.Permission;

namespace Paxos.Backup.Etcd;

/// <summary>Converts the store's users and roles to and from etcd's three auth buckets, which hold no token signing key.</summary>
public static class AuthBuckets
{
    private static readonly Comparer<byte[]> ByBytes = Comparer<byte[]>.Create((one, other) => one.AsSpan().SequenceCompareTo(other));

    public static IEnumerable<BoltBucket> Encode(BackupAccess access)
    {
        var revision = new byte[sizeof(long)];
        BinaryPrimitives.WriteInt64BigEndian(revision, access.State.Revision);
        byte[] enabled = access.State.IsEnabled ? [1] : [0];
        (string, byte[])[] state = [(EtcdSchema.AuthEnabled, enabled), (EtcdSchema.AuthRevision, revision)];
        return
        [
            ToBucket(EtcdSchema.AuthBucket, access.State.IsInitial ? [] : state),
            ToBucket(EtcdSchema.RoleBucket, access.Roles.Select(role => (role.Name, Encode(role)))),
            ToBucket(EtcdSchema.UserBucket, access.Users.Select(user => (user.Name, Encode(user)))),
        ];
    }

    /// <summary>Reads a snapshot file's users and roles. The token signing key is all zeros until the cluster commits a real key.</summary>
    public static BackupAccess Decode(BackupIndex index)
    {
        var (roles, users) = BackupReader.ReadUsers(index);
        var revision = Math.Max(index.AuthRevision, AccessState.Initial.Revision + 1);
        return new BackupAccess(
            index.RequiresLogin
                ? new AccessState(revision, KeyRevision: revision, new byte[AccessTable.TokenKeyBytes])
                : AccessState.Initial with { Revision = revision },
            [.. roles.Select(role => new UserRole(role.Name, [.. role.Permissions.Select(ToGrant)]))],
            [.. users.Select(user => new User(user.Name, user.PasswordHash.Memory, revision, user.Roles))]);
    }

    private static KeyGrant ToGrant(Permission saved) => new((KeyAccess)saved.PermType, new(saved.Key.Memory, saved.RangeEnd.Memory));

    private static BoltBucket ToBucket(string name, IEnumerable<(string Key, byte[] Value)> pairs) => BoltBucket.From(
        name, [.. pairs.Select(pair => (Key: Encoding.UTF8.GetBytes(pair.Key), pair.Value)).OrderBy(pair => pair.Key, ByBytes)]);

    private static byte[] Encode(User user) => new SnapshotUser
    {
        Name = user.Name,
        PasswordHash = ByteString.CopyFrom(user.PasswordHash.Span),
        Roles = { user.Roles.OrderBy(Encoding.UTF8.GetBytes, ByBytes) },
        Options = new() { NoPassword = user.PasswordHash.IsEmpty },
    }.ToByteArray();

    private static byte[] Encode(UserRole role)
    {
        var permissions = role.Grants.Select(grant => new Permission
        {
            PermType = (Permission.Types.Type)grant.Access,
            Key = ByteString.CopyFrom(grant.Range.From.Span),
            RangeEnd = ByteString.CopyFrom(grant.Range.RangeEnd.Span),
        });
        return new SnapshotRole { Name = role.Name, Permissions = { permissions } }.ToByteArray();
    }
}
