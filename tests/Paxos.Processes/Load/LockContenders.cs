using System.Collections.Concurrent;
using Paxos.Linearizability.Models;
using Paxos.Store;

namespace Paxos.Processes.Load;

/// <summary>Clients that take turns at a lock, which is a key with a lease. Their calls are part of a load's history.</summary>
internal sealed class LockContenders : IAsyncDisposable
{
    private const int RenewalsPerTurn = 5;
    private static readonly TimeSpan Pace = TimeSpan.FromMilliseconds(50);

    private readonly ClientLoad load;
    private readonly IRoute route;
    private readonly int leaseSeconds;
    private readonly Task contending;
    private readonly ConcurrentQueue<(long From, long To)> turns = new();
    private volatile bool isEnding;

    public LockContenders(ClientLoad load, IRoute route, int leaseSeconds = 3)
    {
        this.load = load;
        this.route = route;
        this.leaseSeconds = leaseSeconds;
        contending = Task.WhenAll(Enumerable.Range(1, 3).Select(number => ContendAsync($"contender{number}")));
    }

    /// <summary>The periods in which a client could rely on holding the lock, in order.</summary>
    public IReadOnlyList<(long From, long To)> Turns => [.. turns.ToArray().Where(turn => turn.From < turn.To).Order()];

    /// <summary>The turns that began while an earlier holder could still rely on the lock.</summary>
    public IEnumerable<(long From, long To)> Overlaps
    {
        get
        {
            var all = Turns;
            return all.Zip(all.Skip(1)).Where(pair => pair.Second.From < pair.First.To).Select(pair => pair.Second);
        }
    }

    /// <summary>Waits until two more turns have ended.</summary>
    public Task UntilLockPassesAsync()
    {
        var before = Turns.Count;
        return Wait.UntilAsync(
            "the lock passes on",
            () => Turns.Count >= before + 2,
            TimeLimits.Procedure,
            evidence: () => Task.FromResult($"Failures: {string.Join(", ", load.Recorder.Failures)}"));
    }

    public Task FinishAsync()
    {
        isEnding = true;
        return contending;
    }

    public async ValueTask DisposeAsync() => await FinishAsync();

    private async Task ContendAsync(string name)
    {
        while (!isEnding)
        {
            var lease = Random.Shared.NextInt64(1, long.MaxValue);
            if (await CallAsync(name, new GrantLeaseOperation(lease, leaseSeconds)) is not { Result: LeaseResult } granted)
            {
                continue;
            }

            var put = load.Requests.Put("leased/lock") with { Lease = lease };
            var isFree = new Comparison(put.Key, default, KeyField.ModRevision, Relation.Equal, 0, default);
            var taken = await CallAsync(name, new TransactionOperation([isFree], [put], []));
            if (taken.Result is TransactionResult { Succeeded: true })
            {
                turns.Enqueue((taken.ReturnedAt, await HoldAsync(name, lease, granted)));
            }

            await CallAsync(name, new RevokeLeaseOperation(lease));
        }
    }

    // Failed renewals do not count, so a holder keeps trying throughout a switch, for as long as its lease certainly lasts.
    private async Task<long> HoldAsync(string name, long lease, StoreCall renewed)
    {
        for (var renewals = 0; renewals < RenewalsPerTurn && load.Recorder.Microseconds < SafeUntil();)
        {
            if (await CallAsync(name, new RenewLeaseOperation(lease)) is { Result: LeaseResult { TimeToLiveSeconds: > 0 } } call)
            {
                renewed = call;
                renewals++;
            }
        }

        return Math.Min(load.Recorder.Microseconds, SafeUntil());

        long SafeUntil() => renewed.InvokedAt + (leaseSeconds * 1_000_000L);
    }

    private async Task<StoreCall> CallAsync(string name, Operation operation)
    {
        await Task.Delay(Pace);
        return await load.Recorder.CallAsync(name, route, operation);
    }
}
