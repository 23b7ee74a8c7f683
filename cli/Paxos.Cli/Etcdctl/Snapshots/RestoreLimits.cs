using Google.Protobuf;
using Grpc.Core;
using Paxos.Api.Backups;
using Paxos.Cli.Commands;
using Paxos.Cli.Connections;
using Paxos.Cli.Failures;
using Paxos.Cli.Output;
using Paxos.Node.Protos.Etcd;

namespace Paxos.Cli.Etcdctl.Snapshots;

/// <summary>Finds out whether a snapshot fits into a cluster, whose limits may be lower than those of the one that was saved.</summary>
/// <remarks>
/// <c>snapshot restore</c> checks this before its first write: the total size against quota and memory, and the longest key and largest
/// entry against the request limit. Learners (the nodes that store the keys) may keep large values on disk, so only keys and small values
/// count against memory.
/// </remarks>
internal static class RestoreLimits
{
    private const int ShownKeyBytes = 80;

    // The typical size of an encoded entry without its key and value.
    private const int EntryOverheadBytes = 24;

    /// <exception cref="CommandFailure">It does not fit. Nothing was written.</exception>
    public static async Task CheckAsync(BackupIndex index, CommandContext context, CancellationToken cancellationToken)
    {
        var (size, memoryLimit) = await context.RunAsync(
            Effect.None,
            async (channel, options) =>
            {
                using var call = channel.Etcd.Maintenance.StatusAsync(new StatusRequest(), options);
                return ((await call).DbSizeQuota, MemoryBound.From(call.GetTrailers()));
            },
            cancellationToken);

        // Place is the region of the snapshot file that holds the encoded key and value.
        if (FindExcess(index.Keys.Select(pair => (pair.Key.Length, (long)pair.Value.Place.Length)), size, memoryLimit) is { } limitError)
        {
            throw new EtcdctlFailure(EtcdctlExitCode.Error, limitError);
        }

        var restored = index.Keys.Where(pair => !index.IsExpired(pair.Value));
        if (restored.Any())
        {
            await DryRunAsync(index.Read(restored.MaxBy(pair => pair.Key.Length).Value), context, cancellationToken);
            await DryRunAsync(index.Read(restored.MaxBy(pair => pair.Value.Place.Length).Value), context, cancellationToken);
        }
    }

    /// <summary>Describes the limit that entries of these sizes would exceed; null if they exceed none.</summary>
    /// <param name="size">
    /// The limit in the cluster's status; 0 if it reports none. If <paramref name="memoryLimit"/> is set, this is the memory capacity, and
    /// the storage quota is that parameter's <c>QuotaBytes</c>.
    /// </param>
    public static string? FindExcess(IEnumerable<(int KeyBytes, long Bytes)> entries, long size, MemoryBound? memoryLimit)
    {
        var bytes = entries.Sum(entry => entry.Bytes);
        var quota = memoryLimit?.QuotaBytes ?? size;
        if (quota > 0 && bytes > quota)
        {
            return $"The snapshot's keys and values have {GoText.Size(bytes)}, and the cluster's quota is {GoText.Size(quota)}. "
                + "Nothing was written. Raise --quota-mebibytes.";
        }

        var smallValueBytesMax = memoryLimit?.SmallValueBytes + EntryOverheadBytes;
        var inMemory = entries.Sum(entry => entry.Bytes - entry.KeyBytes > smallValueBytesMax ? entry.KeyBytes : entry.Bytes);
        return memoryLimit is not null && inMemory > size
            ? $"The snapshot's keys and small values have {GoText.Size(inMemory)}, and the learners' memory holds {GoText.Size(size)}. "
                + "Nothing was written. Give the learners more memory."
            : null;
    }

    // Limits depend on version and settings, so the cluster decides: it validates a put even in the branch of a transaction that never
    // runs.
    private static async Task DryRunAsync(KeyValue pair, CommandContext context, CancellationToken cancellationToken)
    {
        var put = new PutRequest { Key = pair.Key, Value = pair.Value, Lease = pair.Lease };
        var dryRun = new TxnRequest { Failure = { new RequestOp { RequestPut = put } } };

        // Shorten the value by the transaction's overhead, so that the request is as large as a plain put would be.
        var envelopeBytes = dryRun.CalculateSize() - put.CalculateSize();
        put.Value = UnsafeByteOperations.UnsafeWrap(pair.Value.Memory[Math.Min(envelopeBytes, pair.Value.Length)..]);
        await context.RunAsync(
            Effect.None,
            async (channel, options) =>
            {
                try
                {
                    return await channel.Etcd.Keys.TxnAsync(dryRun, options);
                }
                catch (RpcException failure) when (failure.StatusCode is StatusCode.InvalidArgument or StatusCode.ResourceExhausted)
                {
                    throw new EtcdctlFailure(
                        EtcdctlExitCode.Error,
                        $"The cluster refuses the key {GoText.Quote(pair.Key.Span[..Math.Min(ShownKeyBytes, pair.Key.Length)])} of "
                        + $"{pair.Key.Length} bytes with its value of {pair.Value.Length} bytes ({failure.Status.Detail}). Nothing was "
                        + "written. Raise --max-request-bytes, or delete the key at the source and save again.");
                }
            },
            cancellationToken);
    }
}
