using Google.Protobuf;
using Paxos.Cli.Connections;
using Paxos.Cli.Failures;
using Paxos.Cli.Verbs;
using Paxos.Node.Protos;
using Paxos.Node.Protos.Etcd;
using KeyValue = Paxos.Node.Protos.Etcd.KeyValue;
using PutRequest = Paxos.Node.Protos.Etcd.PutRequest;
using RangeRequest = Paxos.Node.Protos.Etcd.RangeRequest;
using RangeResponse = Paxos.Node.Protos.Etcd.RangeResponse;

namespace Paxos.Cli.Etcdctl.Snapshots;

/// <summary>The keys of a snapshot that is being restored. Keys that other clients have written are never overwritten.</summary>
internal sealed class RestoredKeys(CommandContext context)
{
    // Both are below the limits of one request: 128 operations and 1.5 MiB.
    private const int KeysPerRequest = 100;
    private const int BytesPerRequest = 1 << 20;

    private readonly HashSet<ByteString> found = [];
    private int written;

    /// <summary>The number of restored keys in the cluster.</summary>
    public int Count => found.Count + written;

    /// <summary>The cluster's id, which <see cref="FindAsync"/> reads.</summary>
    public ulong ClusterId { get; private set; }

    /// <summary>Looks for keys that an interrupted restore has written.</summary>
    /// <param name="continues">Whether there may be such keys.</param>
    /// <exception cref="CommandFailure">There are keys although none are expected, or they are not from this snapshot.</exception>
    public async Task FindAsync(IEnumerable<SnapshotEntry> entries, bool continues, CancellationToken cancellationToken)
    {
        // Both sequences are ordered by the bytes of the keys.
        using var saved = entries.Select(entry => entry.KeyValue).OfType<KeyValue>().GetEnumerator();
        var page = new RangeResponse { More = true };
        var from = StoreKey.Smallest;
        while (page.More)
        {
            var range = new RangeRequest { Key = from, RangeEnd = StoreKey.NoEnd, Limit = KeysPerRequest };
            page = await context.CallAsync(
                Effect.None, (channel, options) => channel.Etcd.Keys.RangeAsync(range, options), cancellationToken);
            ClusterId = page.Header.ClusterId;
            foreach (var pair in page.Kvs)
            {
                if (!continues || !FindSaved(saved, pair))
                {
                    throw NotEmpty(page.Count + found.Count, continues);
                }

                found.Add(pair.Key);
                from = StoreKey.After(pair.Key);
            }
        }
    }

    /// <summary>Writes the keys that are still missing.</summary>
    /// <param name="leases">The snapshot's leases, which must already be granted.</param>
    public async Task WriteAsync(IEnumerable<SnapshotEntry> entries, RestoredLeases leases, CancellationToken cancellationToken)
    {
        foreach (var transaction in Transactions(entries, leases))
        {
            var response = await context.CallAsync(
                Effect.Changes, (channel, options) => channel.Etcd.Keys.TxnAsync(transaction, options), cancellationToken);
            if (!response.Succeeded)
            {
                throw new EtcdctlFailure(
                    EtcdctlExitCode.Error,
                    "Another client has written a key of the snapshot into this cluster. That key was not overwritten.");
            }

            written += transaction.Success.Count;
            await leases.RenewDueAsync(cancellationToken);
        }
    }

    private static bool FindSaved(IEnumerator<KeyValue> saved, KeyValue pair)
    {
        while (saved.MoveNext())
        {
            if (saved.Current.Key.Equals(pair.Key))
            {
                return saved.Current.Value.Equals(pair.Value);
            }
        }

        return false;
    }

    private static EtcdctlFailure NotEmpty(long count, bool continues) => new(
        EtcdctlExitCode.Error,
        $"A snapshot is restored into an empty cluster only. This one has {count} keys. Nothing was written. " + (continues
            ? "They are not from this snapshot: restore into another cluster, or delete them first."
            : "If they are from a restore of this file that was interrupted, add --continue."));

    // Keys of a lease that had already ended are left out: they would have been deleted soon after the snapshot.
    private IEnumerable<TxnRequest> Transactions(IEnumerable<SnapshotEntry> entries, RestoredLeases leases)
    {
        var next = new TxnRequest();
        var bytes = 0;
        foreach (var pair in entries.Select(entry => entry.KeyValue).OfType<KeyValue>()
            .Where(pair => (pair.Lease == 0 || leases.Contains(pair.Lease)) && !found.Contains(pair.Key)))
        {
            // The transaction has each key twice.
            var size = (2 * pair.Key.Length) + pair.Value.Length;
            if (next.Success.Count > 0 && (next.Success.Count == KeysPerRequest || bytes + size > BytesPerRequest))
            {
                yield return next;
                next = new TxnRequest();
                bytes = 0;
            }

            bytes += size;
            next.Compare.Add(new Compare
            {
                Key = pair.Key,
                Target = Compare.Types.CompareTarget.Create,
                Result = Compare.Types.CompareResult.Equal,
                CreateRevision = 0,
            });
            next.Success.Add(new RequestOp
            {
                RequestPut = new PutRequest { Key = pair.Key, Value = pair.Value, Lease = pair.Lease },
            });
        }

        if (next.Success.Count > 0)
        {
            yield return next;
        }
    }
}
