using System.Buffers.Binary;
using System.Text;
using Google.Protobuf;
using Paxos.Api.Backups;
using Paxos.Node.Monitoring;
using Paxos.Node.Protos;
using Paxos.Protocol.Store;

namespace Paxos.Node.ClientApi.Etcd.Backups;

/// <summary>The database of an etcd 3.6 that is compacted at its newest revision, and has no members or alarms.</summary>
internal static class BackupFile
{
    private static readonly string[] EmptyBuckets = ["alarm", "cluster", "members", "members_removed"];

    /// <param name="leases">The granted seconds of each lease, read at the keys' revision or later.</param>
    public static async Task<BoltWriter> LayOutAsync(BackupKeys keys, Dictionary<long, long> leases, BackupAccess access)
    {
        var keyBucket = await keys.ScanAsync();

        // A key whose lease is missing would live for ever in etcd. So a lease that has ended since is saved with 0 seconds.
        var savedLeases = leases.Keys.Union(keys.Leases).OrderBy(id => unchecked((ulong)id))
            .Select(id => EncodeLease(id, leases.GetValueOrDefault(id)));

        string[] marks = keys.Revision > 1 ? [EtcdSchema.FinishedCompaction, EtcdSchema.ScheduledCompaction] : [];
        var compacted = EtcdSchema.EncodeRevision(keys.Revision, order: 0, isTombstone: false);
        var meta = marks.Select(mark => (Encoding.UTF8.GetBytes(mark), compacted))
            .Append((Encoding.UTF8.GetBytes(EtcdSchema.StorageVersion), Encoding.UTF8.GetBytes(EtcdVersion.Storage)));
        return new BoltWriter(
        [
            keyBucket,
            BoltBucket.From(EtcdSchema.LeaseBucket, [.. savedLeases]),
            BoltBucket.From(EtcdSchema.MetaBucket, [.. meta]),
            .. AuthBuckets.Encode(access),
            .. EmptyBuckets.Select(name => BoltBucket.From(name)),
        ]);
    }

    // The time left is omitted: an etcd without lease checkpoints would renew the lease for only that long ever after.
    private static (byte[] Key, byte[] Value) EncodeLease(long id, long seconds)
    {
        var key = new byte[sizeof(long)];
        BinaryPrimitives.WriteInt64BigEndian(key, id);
        return (key, new SnapshotLease { Id = id, GrantedSeconds = seconds }.ToByteArray());
    }
}
