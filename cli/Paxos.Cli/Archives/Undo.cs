using System.Runtime.CompilerServices;
using Google.Protobuf;
using Paxos.Cli.Connections;
using Paxos.Cli.Output;
using Paxos.Cli.Streams;
using Paxos.Cli.Verbs;
using Paxos.Node.Protos.Etcd;

namespace Paxos.Cli.Archives;

/// <summary>How many keys an undo creates, overwrites and deletes, and how many it leaves because their leases have ended.</summary>
internal sealed record UndoPlan(long ComeBack, long Change, long Go, long Expired);

/// <summary>
/// The difference between two states of some keys, as writes. Each is guarded by the revision that the later state has of its key, so
/// repeating all of them is harmless. Both states flow past twice, and neither is held.
/// </summary>
/// <param name="dropsLeases">Whether a key whose lease has ended is written without one.</param>
/// <param name="seen">The later state, by key.</param>
/// <param name="wanted">The earlier one.</param>
internal sealed class Undo(
    CommandContext context, bool dropsLeases, Func<IAsyncEnumerable<KeyValue>> seen, Func<IAsyncEnumerable<KeyValue>> wanted)
{
    // Within etcd's default limits, which count nested transactions too.
    private const int KeysPerTransaction = 64;
    private const int BytesPerTransaction = 512 << 10;

    private readonly Dictionary<long, bool> leases = new() { [0] = true };

    public async Task<UndoPlan> PlanAsync(CancellationToken cancellationToken)
    {
        var plan = new UndoPlan(0, 0, 0, 0);
        using var progress = new SlowProgress(context.Environment, () => $"Comparing: {plan.ComeBack + plan.Change + plan.Go} keys differ");
        await foreach (var step in CompareAsync(cancellationToken))
        {
            plan = step.IsExpired ? plan with { Expired = plan.Expired + 1 }
                : step.Wanted is null ? plan with { Go = plan.Go + 1 }
                : step.SeenRevision == 0 ? plan with { ComeBack = plan.ComeBack + 1 }
                : plan with { Change = plan.Change + 1 };
            progress.Update();
        }

        return plan;
    }

    /// <returns>How many keys were written, and how many somebody else has changed; those are named.</returns>
    public async Task<(long Written, long Left)> WriteAsync(long total, CancellationToken cancellationToken)
    {
        var (steps, bytes, written, left) = (new List<Step>(), 0, 0L, 0L);
        using var progress = new SlowProgress(context.Environment, () => $"Writing: {written} of {total} keys");
        await foreach (var step in CompareAsync(cancellationToken).Where(step => !step.IsExpired))
        {
            var size = (3 * step.Key.Length) + (step.Wanted?.Value.Length ?? 0);
            if (steps.Count == KeysPerTransaction || (steps.Count > 0 && bytes + size > BytesPerTransaction))
            {
                await SendAsync();
            }

            steps.Add(step);
            bytes += size;
        }

        await (steps.Count > 0 ? SendAsync() : Task.CompletedTask);
        return (written, left);

        async Task SendAsync()
        {
            var request = new TxnRequest { Success = { steps.Select(step => new RequestOp { RequestTxn = step.ToTransaction() }) } };

            // The guards make a repetition at another endpoint harmless.
            var response = await context.CallAsync(Effect.None, (node, it) => node.Etcd.Keys.TxnAsync(request, it), cancellationToken);
            foreach (var (step, result) in steps.Zip(response.Responses.Select(it => it.ResponseTxn)))
            {
                written += result.Succeeded ? 1 : 0;
                if (!result.Succeeded && !AreEqual(result.Responses[0].ResponseRange.Kvs.FirstOrDefault(), step.Wanted))
                {
                    left++;
                    context.WriteWarning($"{PrintableText.FromBytes(step.Key.Span)} has changed since the plan, and is left as it is.");
                }
            }

            (steps, bytes) = ([], 0);
            progress.Update();
        }
    }

    private static bool AreEqual(KeyValue? one, KeyValue? other) => one?.Value == other?.Value && one?.Lease == other?.Lease;

    private async IAsyncEnumerable<Step> CompareAsync([EnumeratorCancellation] CancellationToken cancellationToken)
    {
        await using var later = seen().GetAsyncEnumerator(cancellationToken);
        await using var earlier = wanted().GetAsyncEnumerator(cancellationToken);
        var (hasLater, hasEarlier) = (await later.MoveNextAsync(), await earlier.MoveNextAsync());
        while (hasLater || hasEarlier)
        {
            var order = !hasLater ? 1 : !hasEarlier ? -1 : later.Current.Key.Span.SequenceCompareTo(earlier.Current.Key.Span);
            var (now, then) = (order <= 0 ? later.Current : null, order >= 0 ? earlier.Current : null);
            var isExpired = then is not null && !AreEqual(now, then) && !await IsAliveAsync(then.Lease, cancellationToken);
            then = isExpired && dropsLeases ? new KeyValue { Key = then!.Key, Value = then.Value } : then;
            if (!AreEqual(now, then))
            {
                yield return new Step((now ?? then)!.Key, now?.ModRevision ?? 0, then, isExpired && !dropsLeases);
            }

            hasLater = order <= 0 ? await later.MoveNextAsync() : hasLater;
            hasEarlier = order >= 0 ? await earlier.MoveNextAsync() : hasEarlier;
        }
    }

    private async Task<bool> IsAliveAsync(long lease, CancellationToken cancellationToken) => leases.TryGetValue(lease, out var isAlive)
        ? isAlive
        : leases[lease] = (await context.CallAsync(
            Effect.None, (channel, it) => channel.Etcd.Leases.LeaseTimeToLiveAsync(new() { ID = lease }, it), cancellationToken)).TTL > 0;

    /// <param name="SeenRevision">0 if the key did not exist.</param>
    /// <param name="Wanted">Null if it is to go.</param>
    private sealed record Step(ByteString Key, long SeenRevision, KeyValue? Wanted, bool IsExpired)
    {
        public TxnRequest ToTransaction() => new()
        {
            Compare = { new Compare { Key = Key, Target = Compare.Types.CompareTarget.Mod, ModRevision = SeenRevision } },
            Success =
            {
                Wanted is null
                    ? new RequestOp { RequestDeleteRange = new() { Key = Key } }
                    : new RequestOp { RequestPut = new() { Key = Key, Value = Wanted.Value, Lease = Wanted.Lease } },
            },
            Failure = { new RequestOp { RequestRange = new() { Key = Key } } },
        };
    }
}
