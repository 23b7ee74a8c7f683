using System.Runtime.CompilerServices;
using Google.Protobuf;
using Paxos.Cli.Commands;
using Paxos.Cli.Streams;
using Paxos.Node.Protos.Etcd;

namespace Paxos.Cli.Archives;

/// <summary>How many keys an undo creates, overwrites and deletes, and how many it skips because their leases have expired.</summary>
internal sealed record UndoPlan(long Recreated, long Change, long Deleted, long Expired)
{
    public long Writes => Recreated + Change + Deleted;
}

/// <summary>Reverts keys to an earlier state with ordinary writes. All writes are planned and checked before the first is made.</summary>
/// <remarks>
/// <c>paxosctl undo</c> runs three stages. <c>PlanAsync</c> compares two states, and buffers one step (a conditional put or delete) for
/// each key that differs. <c>FindBlockerAsync</c> checks the steps against quotas, permissions and request limits. <c>WriteAsync</c>
/// applies them in several transactions, so an undo is not atomic.
/// </remarks>
/// <param name="dropsLeases">Whether a key whose lease has expired is written without one.</param>
internal sealed class Undo(CommandContext context, bool dropsLeases) : IDisposable
{
    private readonly UndoCalls calls = new(context, dropsLeases);
    private readonly UndoSpool shrinkingSteps = new();
    private readonly UndoSpool growingSteps = new();
    private UndoCapacity capacity = new(new());
    private (UndoStep? Step, int Bytes) largest;

    public UndoPlan Plan { get; private set; } = new(0, 0, 0, 0);

    // Each step reverts one key. Steps that free space run first, to make space for the others.
    private IEnumerable<UndoStep[]> Batches => shrinkingSteps.ReadBatches().Concat(growingSteps.ReadBatches());

    /// <param name="baseline">The state that the plan is based on, sorted by key.</param>
    /// <param name="target">The earlier state, to revert to.</param>
    /// <param name="current">The current state; null if that is <paramref name="baseline"/>.</param>
    public async Task PlanAsync(
        IAsyncEnumerable<KeyValue> baseline,
        IAsyncEnumerable<KeyValue> target,
        IAsyncEnumerable<KeyValue>? current,
        CancellationToken cancellationToken)
    {
        capacity = new UndoCapacity(await calls.ReadLimitsAsync(cancellationToken));
        using var progress = new SlowProgress(context.Environment, () => $"Comparing: {Plan.Writes} keys differ");
        await foreach (var (key, states) in JoinAsync([baseline, target, current ?? AsyncEnumerable.Empty<KeyValue>()], cancellationToken))
        {
            progress.Update();
            var baselinePair = states[0];
            var targetPair = states[1];
            var currentPair = states[2];
            var step = new UndoStep(key, baselinePair?.ModRevision ?? 0, targetPair?.Value, targetPair?.Lease ?? 0);

            // IsDone means that the key already has the target value and lease.
            var isExpired = !step.IsDone(baselinePair) && !await calls.IsAliveAsync(step.Lease, cancellationToken);
            step = isExpired ? step with { Lease = 0 } : step;
            if (isExpired && !dropsLeases)
            {
                Plan = Plan with { Expired = Plan.Expired + 1 };
            }
            else if (!step.IsDone(baselinePair))
            {
                Add(step, baselinePair?.Value.Length, willApply: current is null || currentPair?.ModRevision == baselinePair?.ModRevision);
            }
        }
    }

    /// <summary>Explains what would make the writes fail; null if nothing would.</summary>
    public async Task<string?> FindBlockerAsync(CancellationToken cancellationToken)
    {
        if (capacity.FindExcess() is { } limitError)
        {
            return limitError;
        }

        // Even a dry run is replicated through the log, so only the largest step is sent with its value.
        var dryRuns = Batches.Select(batch => Array.ConvertAll(batch, it => it.Value is null ? it : it with { Value = ByteString.Empty }));
        var checkedKeys = 0L;
        using (var progress = new SlowProgress(context.Environment, () => $"Checking: {checkedKeys} of {Plan.Writes} keys"))
        {
            foreach (var dryRun in largest.Step is { } step ? dryRuns.Append([step]) : dryRuns)
            {
                progress.Update();
                checkedKeys += dryRun.Length;
                if (await calls.DryRunAsync(dryRun, cancellationToken) is { } refusal)
                {
                    return refusal;
                }
            }
        }

        if (capacity.NeedsCompaction)
        {
            context.WriteWarning("The store will compact its history to free space for these writes. "
                + "After that, earlier states exist only in an archive.");
        }

        return null;
    }

    /// <returns>How many keys were written, and how many were skipped with a warning because they had changed.</returns>
    public async Task<(long Written, long Skipped)> WriteAsync(CancellationToken cancellationToken)
    {
        using var progress = new SlowProgress(context.Environment, () => $"Writing: {calls.Written} of {Plan.Writes} keys");
        foreach (var batch in Batches)
        {
            await calls.WriteAsync(batch, cancellationToken);
            if (capacity.NeedsCompaction)
            {
                await calls.WaitForSpaceAsync(cancellationToken);
            }

            progress.Update();
        }

        return (calls.Written, calls.Skipped);
    }

    public void Dispose()
    {
        shrinkingSteps.Dispose();
        growingSteps.Dispose();
    }

    // Merge-joins sorted states: yields each key with its version in each state.
    private static async IAsyncEnumerable<(ByteString Key, KeyValue?[] States)> JoinAsync(
        IAsyncEnumerable<KeyValue>[] states, [EnumeratorCancellation] CancellationToken cancellationToken)
    {
        var keyComparer = Comparer<ByteString?>.Create((one, other) => one!.Span.SequenceCompareTo(other!.Span));
        var cursors = Array.ConvertAll(states, state => state.GetAsyncEnumerator(cancellationToken));
        var heads = new KeyValue?[states.Length];
        ByteString? key = null;
        while (true)
        {
            foreach (var (index, cursor) in cursors.Index().Where(it => heads[it.Index]?.Key == key))
            {
                heads[index] = await cursor.MoveNextAsync() ? cursor.Current : null;
            }

            key = heads.Select(head => head?.Key).Min(keyComparer);
            if (key is null)
            {
                yield break;
            }

            yield return (key, Array.ConvertAll(heads, head => head?.Key == key ? head : null));
        }
    }

    /// <param name="willApply">
    /// False if the key has changed since the baseline, as after an interrupted run, so the step will be skipped.
    /// </param>
    private void Add(UndoStep step, int? baselineBytes, bool willApply)
    {
        Plan = (step.Value, baselineBytes) switch
        {
            (null, _) => Plan with { Deleted = Plan.Deleted + 1 },
            (_, null) => Plan with { Recreated = Plan.Recreated + 1 },
            _ => Plan with { Change = Plan.Change + 1 },
        };
        (step.Value is null || step.Value.Length <= baselineBytes ? shrinkingSteps : growingSteps).Add(step);
        var bytes = step.ToOperation().CalculateSize();
        largest = bytes > largest.Bytes ? (step, bytes) : largest;
        if (willApply)
        {
            capacity.Add(step.Key, baselineBytes, step.Value?.Length);
        }
    }
}
