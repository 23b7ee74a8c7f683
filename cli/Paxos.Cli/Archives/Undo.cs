using System.Runtime.CompilerServices;
using Google.Protobuf;
using Paxos.Administration.Reporting;
using Paxos.Cli.Commands;
using Paxos.Node.Protos.Etcd;

namespace Paxos.Cli.Archives;

/// <summary>Reverts keys to an earlier state with ordinary writes. All writes are planned and checked before the first is made.</summary>
/// <remarks>
/// <c>paxosctl undo</c> runs three stages. <c>PlanAsync</c> compares two states, and buffers one step (a conditional put or delete) for
/// each key that differs and is in the scope. <c>FindBlockerAsync</c> checks the steps against quotas, permissions and request limits.
/// <c>WriteAsync</c> applies them in several transactions, so an undo is not atomic.
/// </remarks>
/// <param name="dropsLeases">Whether a key whose lease has expired is written without one.</param>
internal sealed class Undo(CommandContext context, IUndoScope scope, bool dropsLeases) : IDisposable
{
    private readonly UndoCalls calls = new(context, dropsLeases);
    private readonly UndoSpool shrinkingSteps = new();
    private readonly UndoSpool growingSteps = new();
    private UndoCapacity capacity = new(new());
    private (UndoStep? Step, int Bytes) largest;

    public UndoPlan Plan { get; } = new();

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
            var willApply = current is null || states[2]?.ModRevision == states[0]?.ModRevision;
            await PlanKeyAsync(key, present: states[0], earlier: states[1], willApply, cancellationToken);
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
        var cursors = Array.ConvertAll(states, state => state.GetAsyncEnumerator(cancellationToken));
        var heads = new KeyValue?[states.Length];
        ByteString? key = null;
        while (true)
        {
            foreach (var (index, cursor) in cursors.Index().Where(it => heads[it.Index]?.Key == key))
            {
                heads[index] = await cursor.MoveNextAsync() ? cursor.Current : null;
            }

            key = heads.Select(head => head?.Key).Min(KeySelection.Order);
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
    private async Task PlanKeyAsync(
        ByteString key, KeyValue? present, KeyValue? earlier, bool willApply, CancellationToken cancellationToken)
    {
        var step = new UndoStep(key, present?.ModRevision ?? 0, earlier?.Value, earlier?.Lease ?? 0);
        if (step.IsDone(present) || scope.Decide(key, present, earlier) is not { } action)
        {
            return;
        }

        var isExpired = !await calls.IsAliveAsync(step.Lease, cancellationToken);
        step = isExpired ? step with { Lease = 0 } : step;
        if (dropsLeases && step.IsDone(present))
        {
            return;
        }

        // A key that exists has a live lease or none, because an expiry deletes it.
        var lease = present?.Lease ?? 0;
        if (action is UndoAction.KeepNew or UndoAction.KeepChanged)
        {
            Plan.Add(action, key, lease);
        }
        else if (isExpired && !dropsLeases)
        {
            Plan.Add(UndoAction.SkipExpired, key, lease);
        }
        else
        {
            Plan.Add(action, key, lease == 0 ? step.Lease : lease);
            Add(step, present?.Value.Length, willApply);
        }
    }

    private void Add(UndoStep step, int? baselineBytes, bool willApply)
    {
        (step.Value is null || step.Value.Length <= baselineBytes ? shrinkingSteps : growingSteps).Add(step);
        var bytes = step.ToOperation().CalculateSize();
        largest = bytes > largest.Bytes ? (step, bytes) : largest;
        if (willApply)
        {
            capacity.Add(step.Key, baselineBytes, step.Value?.Length);
        }
    }
}
