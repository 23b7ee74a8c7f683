using Google.Protobuf;
using Grpc.Core;
using Paxos.Cli.Commands;
using Paxos.Cli.Connections;
using Paxos.Cli.Failures;
using Paxos.Cli.Streams;
using Paxos.Node.Protos.Etcd;

namespace Paxos.Cli.Etcdctl.Snapshots;

/// <summary>
/// Writes a snapshot's keys into a running cluster, for <c>snapshot restore</c>. Each put requires that its key does not exist, so keys
/// that other clients have written are not overwritten.
/// </summary>
internal sealed class RestoredKeys(CommandContext context)
{
    // Both are below the default limits of one request: 128 operations and 1.5 MiB.
    private const int KeysPerRequest = 100;
    private const int BytesPerRequest = 1 << 20;

    private readonly HashSet<ByteString> existingKeys = [];
    private int written;

    /// <summary>The context for requests. It is replaced when the restore enables authentication.</summary>
    public CommandContext Context { get; set; } = context;

    /// <summary>The number of restored keys in the cluster.</summary>
    public int Count => existingKeys.Count + written;

    /// <summary>The cluster's id and revision, which <see cref="FindAsync"/> reads.</summary>
    public ResponseHeader Header { get; private set; } = new();

    /// <summary>Looks for keys that an interrupted restore has written.</summary>
    /// <param name="continues">Whether <c>--continue</c> was given, so that such keys are allowed.</param>
    /// <exception cref="CommandFailure">There are keys although none are expected, or they are not from this snapshot.</exception>
    public async Task FindAsync(IEnumerable<KeyValue> pairs, bool continues, CancellationToken cancellationToken)
    {
        // Both sequences are ordered by the bytes of the keys.
        using var snapshotPairs = pairs.GetEnumerator();
        var page = new RangeResponse { More = true };
        var from = StoreKey.Smallest;
        while (page.More)
        {
            var range = new RangeRequest { Key = from, RangeEnd = StoreKey.NoEnd, Limit = KeysPerRequest };
            page = await Context.CallAsync(
                Effect.None, (channel, options) => channel.Etcd.Keys.RangeAsync(range, options), cancellationToken);
            Header = page.Header;
            foreach (var pair in page.Kvs)
            {
                if (!continues || !MatchesSnapshot(snapshotPairs, pair))
                {
                    throw NotEmpty(page.Count + existingKeys.Count, continues);
                }

                existingKeys.Add(pair.Key);
                from = StoreKey.After(pair.Key);
            }
        }
    }

    /// <summary>Writes the keys that are still missing.</summary>
    /// <param name="leases">The snapshot's leases, which must already be granted.</param>
    public async Task WriteAsync(
        IEnumerable<KeyValue> pairs, RestoredLeases leases, SlowProgress progress, CancellationToken cancellationToken)
    {
        foreach (var transaction in Transactions(pairs))
        {
            await WriteAsync(transaction, cancellationToken);
            progress.Update();
            await leases.RenewDueAsync(cancellationToken);
        }
    }

    private static bool MatchesSnapshot(IEnumerator<KeyValue> snapshotPairs, KeyValue pair)
    {
        while (snapshotPairs.MoveNext())
        {
            if (snapshotPairs.Current.Key.Equals(pair.Key))
            {
                return snapshotPairs.Current.Value.Equals(pair.Value);
            }
        }

        return false;
    }

    private static EtcdctlFailure NotEmpty(long count, bool continues) => new(
        EtcdctlExitCode.Error,
        $"A snapshot is restored into an empty cluster only. This one has {count} keys. Nothing was written. " + (continues
            ? "They are not from this snapshot: restore into another cluster, or delete the existing keys first."
            : "If the existing keys are from an interrupted restore of this file, add --continue."));

    private static async Task<TxnResponse?> SendUnlessTooLargeAsync(TxnRequest transaction, EndpointChannel channel, CallOptions options)
    {
        try
        {
            return await channel.Etcd.Keys.TxnAsync(transaction, options);
        }
        catch (RpcException failure) when (transaction.Success.Count > 0 && (failure.StatusCode == StatusCode.InvalidArgument
            || (failure.StatusCode == StatusCode.ResourceExhausted && transaction.CalculateSize() > BytesPerRequest)))
        {
            return null;
        }
    }

    // A transaction that exceeds this cluster's limits is halved.
    private async Task WriteAsync(TxnRequest transaction, CancellationToken cancellationToken)
    {
        var compares = transaction.Compare;
        var puts = transaction.Success;
        var response = await Context.RunAsync(
            Effect.Changes, (channel, options) => SendUnlessTooLargeAsync(transaction, channel, options), cancellationToken);
        if (response is not null)
        {
            written += response.Succeeded ? puts.Count : throw new EtcdctlFailure(
                EtcdctlExitCode.Error, "Another client has written a key of the snapshot into this cluster. That key was not overwritten.");
        }
        else if (puts.Count / 2 is > 0 and var half)
        {
            await WriteAsync(new TxnRequest { Compare = { compares.Take(half) }, Success = { puts.Take(half) } }, cancellationToken);
            await WriteAsync(new TxnRequest { Compare = { compares.Skip(half) }, Success = { puts.Skip(half) } }, cancellationToken);
        }
        else
        {
            // A pair that barely fits into a request leaves no space for its comparison, which is sent first on its own.
            await WriteAsync(new TxnRequest { Compare = { compares } }, cancellationToken);
            await Context.CallAsync(
                Effect.Changes, (channel, options) => channel.Etcd.Keys.PutAsync(puts[0].RequestPut, options), cancellationToken);
            written++;
        }
    }

    private IEnumerable<TxnRequest> Transactions(IEnumerable<KeyValue> pairs)
    {
        var batch = new TxnRequest();
        var bytes = 0;
        foreach (var pair in pairs.Where(pair => !existingKeys.Contains(pair.Key)))
        {
            // The transaction has each key twice.
            var size = (2 * pair.Key.Length) + pair.Value.Length;
            if (batch.Success.Count > 0 && (batch.Success.Count == KeysPerRequest || bytes + size > BytesPerRequest))
            {
                yield return batch;
                batch = new TxnRequest();
                bytes = 0;
            }

            bytes += size;
            batch.Compare.Add(new Compare
            {
                Key = pair.Key,
                Target = Compare.Types.CompareTarget.Create,
                Result = Compare.Types.CompareResult.Equal,
                CreateRevision = 0,
            });
            batch.Success.Add(new RequestOp
            {
                RequestPut = new PutRequest { Key = pair.Key, Value = pair.Value, Lease = pair.Lease },
            });
        }

        if (batch.Success.Count > 0)
        {
            yield return batch;
        }
    }
}
