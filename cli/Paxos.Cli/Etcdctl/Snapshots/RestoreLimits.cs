using Google.Protobuf;
using Grpc.Core;
using Paxos.Api.Backups;
using Paxos.Cli.Connections;
using Paxos.Cli.Failures;
using Paxos.Cli.Output;
using Paxos.Cli.Verbs;
using Paxos.Node.Protos.Etcd;

namespace Paxos.Cli.Etcdctl.Snapshots;

/// <summary>Finds out whether a snapshot fits into a cluster, whose limits may be lower than those of the one that was saved.</summary>
internal static class RestoreLimits
{
    private const int ShownKeyBytes = 80;

    /// <exception cref="CommandFailure">It does not fit. Nothing was written.</exception>
    public static async Task CheckAsync(BackupIndex index, CommandContext context, CancellationToken cancellationToken)
    {
        var status = await context.CallAsync(
            Effect.None, (channel, options) => channel.Etcd.Maintenance.StatusAsync(new StatusRequest(), options), cancellationToken);
        var bytes = index.Keys.Values.Sum(key => key.Place.Length);
        if (status.DbSizeQuota > 0 && bytes > status.DbSizeQuota)
        {
            throw new EtcdctlFailure(
                EtcdctlExitCode.Error,
                $"The snapshot's keys and values have {GoText.Size(bytes)}, and the cluster's quota is {GoText.Size(status.DbSizeQuota)}. "
                + "Nothing was written. Raise --quota-mebibytes.");
        }

        var restored = index.Keys.Where(pair => !index.IsExpired(pair.Value));
        if (restored.Any())
        {
            await ProbeAsync(index.Read(restored.MaxBy(pair => pair.Key.Length).Value), context, cancellationToken);
            await ProbeAsync(index.Read(restored.MaxBy(pair => pair.Value.Place.Length).Value), context, cancellationToken);
        }
    }

    // Limits depend on version and settings, so the cluster judges: it checks a put even in the branch of a transaction that never runs.
    private static async Task ProbeAsync(KeyValue pair, CommandContext context, CancellationToken cancellationToken)
    {
        var put = new PutRequest { Key = pair.Key, Value = pair.Value, Lease = pair.Lease };
        var probe = new TxnRequest { Failure = { new RequestOp { RequestPut = put } } };
        var envelopeBytes = probe.CalculateSize() - put.CalculateSize();
        put.Value = UnsafeByteOperations.UnsafeWrap(pair.Value.Memory[Math.Min(envelopeBytes, pair.Value.Length)..]);
        await context.RunAsync(
            Effect.None,
            async (channel, options) =>
            {
                try
                {
                    return await channel.Etcd.Keys.TxnAsync(probe, options);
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
