using Grpc.Core;
using Paxos.Administration.Connections;
using Paxos.Api.Backups;
using Paxos.Cli.Commands;
using Paxos.Cli.Inspecting;
using Paxos.Node.Protos;
using Paxos.Node.Protos.Etcd;

namespace Paxos.Cli.Archives;

/// <summary>
/// Sends the requests of <c>paxosctl undo</c>, which reverts keys to earlier values. The cluster's transaction limits are unknown, so a
/// rejected transaction is split in half.
/// </summary>
/// <remarks>
/// A step reverts one key. It is a nested transaction that writes only if the key's mod revision is still the one seen when the undo was
/// planned, and otherwise reads the key.
/// </remarks>
/// <param name="dropsLeases">Whether a key whose lease has expired is written without one.</param>
internal sealed class UndoCalls(CommandContext context, bool dropsLeases)
{
    /// <summary>How long to wait for compaction to free space. After that the next write is sent anyway, and reports any error.</summary>
    private static readonly TimeSpan CompactionWaitMax = TimeSpan.FromMinutes(1);

    private readonly Dictionary<long, bool> aliveById = new() { [0] = true };

    public long Written { get; private set; }

    /// <summary>How many keys were skipped with a warning, because they changed or lost their leases since the plan.</summary>
    public long Skipped { get; private set; }

    public async Task<bool> IsAliveAsync(long lease, CancellationToken cancellationToken) => aliveById.TryGetValue(lease, out var isAlive)
        ? isAlive
        : aliveById[lease] = (await context.CallAsync(
            Effect.None, (channel, it) => channel.Etcd.Leases.LeaseTimeToLiveAsync(new() { ID = lease }, it), cancellationToken)).TTL > 0;

    /// <summary>Reads the prefix quotas and the store-wide limits (StoreBounds) on size, memory and disk.</summary>
    public Task<ListQuotasResponse> ReadLimitsAsync(CancellationToken cancellationToken) =>
        context.QueryAsync(ReadLimitsAsync, cancellationToken);

    /// <summary>Waits while the store exceeds a size limit. Further writes would outrun compaction and raise the NOSPACE alarm.</summary>
    public async Task WaitForSpaceAsync(CancellationToken cancellationToken)
    {
        var time = context.Environment.Time;
        var start = time.GetTimestamp();
        while ((await ReadLimitsAsync(cancellationToken)).StoreBounds.Any(bound => bound.UsedBytes > bound.LimitBytes)
            && time.GetElapsedTime(start) < CompactionWaitMax)
        {
            await Task.Delay(CommandContext.PauseAfterFailure, time, cancellationToken);
        }
    }

    /// <summary>
    /// Has the cluster validate permissions, alarms and sizes, which it does even for a transaction branch that never runs.
    /// </summary>
    /// <returns>Why the first refused step was refused; null if all pass.</returns>
    public async Task<string?> DryRunAsync(UndoStep[] steps, CancellationToken cancellationToken)
    {
        var request = new TxnRequest { Failure = { steps.Select(step => step.ToOperation()) } };
        var (_, refusal) = await SendAsync(request, IsRefusal, cancellationToken);
        if (refusal is null)
        {
            return null;
        }

        if (steps is [var onlyStep])
        {
            return Explain(onlyStep, refusal.Value);
        }

        return await DryRunAsync(steps[..(steps.Length / 2)], cancellationToken)
            ?? await DryRunAsync(steps[(steps.Length / 2)..], cancellationToken);

        static bool IsRefusal(StatusCode code) =>
            code is StatusCode.InvalidArgument or StatusCode.PermissionDenied or StatusCode.ResourceExhausted or StatusCode.DataLoss;
    }

    /// <summary>
    /// Applies the steps in one transaction. If it is too large, or a lease has expired (NotFound), each half is retried. A single step
    /// whose lease has expired is skipped, or written without the lease.
    /// </summary>
    public async Task WriteAsync(UndoStep[] steps, CancellationToken cancellationToken)
    {
        var request = new TxnRequest { Success = { steps.Select(step => step.ToOperation()) } };
        var (response, _) = await SendAsync(request, IsRetryable, cancellationToken);
        if (response is not null)
        {
            RecordResults(steps, response);
        }
        else if (steps.Length > 1)
        {
            await WriteAsync(steps[..(steps.Length / 2)], cancellationToken);
            await WriteAsync(steps[(steps.Length / 2)..], cancellationToken);
        }
        else if (dropsLeases)
        {
            await WriteAsync([steps[0] with { Lease = 0 }], cancellationToken);
        }
        else
        {
            Skip(steps[0], "has lost its lease");
        }

        bool IsRetryable(StatusCode code) => code == StatusCode.NotFound
            ? steps.Any(step => step.Lease != 0)
            : steps.Length > 1 && code is StatusCode.InvalidArgument or StatusCode.ResourceExhausted;
    }

    private static async Task<ListQuotasResponse> ReadLimitsAsync(EndpointChannel channel, CallOptions options)
    {
        var limits = new ListQuotasResponse();
        try
        {
            limits = await channel.Usage.ListQuotasAsync(new() { StoreBounds = true }, options);
        }
        catch (RpcException exception) when (exception.StatusCode == StatusCode.Unimplemented)
        {
            // etcd has no quotas of prefixes.
        }

        if (limits.StoreBounds.Count == 0 && await ReadQuotaAsync(channel, options) is { LimitBytes: > 0 } quota)
        {
            limits.StoreBounds.Add(quota);
        }

        return limits;
    }

    // Reads the store-wide size quota, the only limit that etcd reports. etcd may report it only to root.
    private static async Task<StoreBound?> ReadQuotaAsync(EndpointChannel channel, CallOptions options)
    {
        try
        {
            using var call = channel.Etcd.Maintenance.StatusAsync(new(), options);
            var status = await call;
            var quota = MemoryBound.From(call.GetTrailers())?.QuotaBytes ?? status.DbSizeQuota;
            var description = $"the quota is {ByteSize.Format(quota)}; raise that";
            return new StoreBound { Description = description, LimitBytes = quota, UsedBytes = status.DbSizeInUse };
        }
        catch (RpcException failure) when (failure.StatusCode == StatusCode.PermissionDenied)
        {
            return null;
        }
    }

    private static string Explain(UndoStep step, Status refusal)
    {
        var advice = refusal.StatusCode switch
        {
            StatusCode.PermissionDenied =>
                "Run undo as a user who may write this key and all others attached to its lease, or undo fewer keys.",
            _ when refusal.StatusCode == StatusCode.DataLoss || ErrorContains("space exceeded") =>
                "'paxosctl status' names the cause. Fix the cause, and clear any alarm with 'paxosctl alarm disarm'.",
            _ when ErrorContains("too many requests") => "Try again when the cluster has less load.",
            _ when ErrorContains("too many operations") => "Raise max-txn-ops.",
            _ => $"The transaction that restores this value of {step.Value?.Length ?? 0} bytes is too large. Raise max-request-bytes.",
        };
        return $"The cluster would refuse to write {UndoPlan.Show(step.Key)} ({refusal.Detail.TrimEnd('.')}). {advice}";

        bool ErrorContains(string words) => refusal.Detail.Contains(words, StringComparison.Ordinal);
    }

    private void RecordResults(UndoStep[] steps, TxnResponse response)
    {
        foreach (var (step, result) in steps.Zip(response.Responses.Select(it => it.ResponseTxn)))
        {
            Written += result.Succeeded ? 1 : 0;
            if (!result.Succeeded && !step.IsDone(result.Responses[0].ResponseRange.Kvs.FirstOrDefault()))
            {
                Skip(step, "has changed");
            }
        }
    }

    private void Skip(UndoStep step, string reason)
    {
        Skipped++;
        context.WriteWarning($"{UndoPlan.Show(step.Key)} {reason} since the plan was made, so undo skips this key.");
    }

    // Each step compares the key's mod revision first, so a retry at another endpoint is harmless.
    private Task<(TxnResponse? Response, Status? Refusal)> SendAsync(
        TxnRequest request, Func<StatusCode, bool> isExpected, CancellationToken cancellationToken) =>
        context.RunAsync<(TxnResponse?, Status?)>(
            Effect.None,
            async (channel, options) =>
            {
                try
                {
                    return (await channel.Etcd.Keys.TxnAsync(request, options), null);
                }
                catch (RpcException refusal) when (isExpected(refusal.StatusCode))
                {
                    return (null, refusal.Status);
                }
            },
            cancellationToken);
}
