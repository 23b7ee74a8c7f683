using Paxos.Linearizability.Models;
using Paxos.Primitives;
using Paxos.Store;

namespace Paxos.Processes.Load;

// One round of each loop.
internal sealed partial class ClientLoad
{
    // The shortest that a store grants, so that leases run out in a short test too.
    private const int LeaseSeconds = 2;

    private const int QuietWatches = 4;

    // Several times the life of a stream, so that the busy watches have left the node for most of it.
    private const int QuietTurnSeconds = 8;

    // A node's watches may share a feed, which is quiet only while no busy watch is among them.
    private int QuietRoute => (int)Now.TotalSeconds / QuietTurnSeconds % routes.Count;

    // Nothing is written before the witness knows where to begin.
    private async Task BeginAsync()
    {
        for (var turn = 0; Requests.First == 0; turn++)
        {
            await Task.Delay(turn == 0 ? TimeSpan.Zero : PauseAfterFailure, finishing.Token);
            await CallAsync("writer1", routes[turn % routes.Count], Keys with { Limit = 1 });
        }

        Witness.Next = Requests.First + 1;
    }

    private async Task RepeatAsync(Loop loop, Func<Loop, Task> round)
    {
        try
        {
            await begun;
            while (!finishing.IsCancellationRequested)
            {
                await round(loop);
            }
        }
        catch (OperationCanceledException) when (finishing.IsCancellationRequested)
        {
            // The load ends in the middle of a pause.
        }
    }

    private async Task<StoreCall> CallAsync(string process, IRoute route, Operation operation, bool isSerializable = false)
    {
        var call = await Recorder.CallAsync(process, route, operation, isSerializable, stopping.Token);
        Requests.Learn(call);
        Interlocked.Add(ref acknowledgedWrites, call.IsAnswered && WriteRecord.IsOfKeys(call) ? 1 : 0);
        return call;
    }

    private async Task<OperationResult?> CallAsync(Loop loop, Operation operation, bool isSerializable = false)
    {
        var call = await CallAsync(loop.Name, loop.Route, operation, isSerializable);
        await Task.Delay(call.IsAnswered ? pause : PauseAfterFailure, finishing.Token);
        return call.Result;
    }

    private Task PauseAsync(Loop loop, int millisecondsMax) =>
        Task.Delay((int)loop.Random.Next(millisecondsMax / 4, millisecondsMax), finishing.Token);

    private Task WriteAsync(Loop loop) => CallAsync(loop, Requests.Write(loop.Random));

    private async Task ReadAsync(Loop loop)
    {
        (RangeOperation? range, var isSerializable) = Requests.Read(loop.Random);
        while (range is not null && await CallAsync(loop, range, isSerializable) is RangeResult page)
        {
            range = StoreCalls.After(range, page);
        }
    }

    // Half of the leases are left to run out. A later lease may take over their keys.
    private async Task LeaseAsync(Loop loop)
    {
        var lease = Random.Shared.NextInt64(1, long.MaxValue);
        var folder = loop.Random.Next(1, 4);
        if (await CallAsync(loop, new GrantLeaseOperation(lease, LeaseSeconds)) is null)
        {
            return;
        }

        await CallAsync(loop, Requests.Put($"leased/{folder}/b") with { Lease = lease });
        await CallAsync(loop, Requests.Put($"leased/{folder}/a") with { Lease = lease });
        for (var renewals = loop.Random.Next(1, 3); renewals > 0; renewals--)
        {
            await PauseAsync(loop, 800);
            await CallAsync(loop, new RenewLeaseOperation(lease));
        }

        if (loop.Random.Chance(0.5))
        {
            await CallAsync(loop, new RevokeLeaseOperation(lease));
        }
    }

    private async Task CompactAsync(Loop loop, Func<Task<long>> readLimit)
    {
        await PauseAsync(loop, 1_000);
        var limit = Math.Min(Witness.Next - 1, await readLimit());
        if (Math.Min(limit, Requests.Compactable(loop.Random)) is var revision && revision > Requests.First)
        {
            await CallAsync(loop, new CompactOperation(revision));
        }
    }

    private async Task FollowAsync(Loop loop, Follower follower)
    {
        if (follower != Witness && (follower.Next == 0 || loop.Random.Chance(0.4)))
        {
            follower.Next = Requests.Recent(loop.Random) + 1;
        }

        var distance = (int)loop.Random.Next(hasQuietWatches && routes.Count > 1 ? 1 : 0, routes.Count - 1);
        var route = routes[(QuietRoute + distance) % routes.Count];
        await follower.WatchAsync(route, TimeSpan.FromMilliseconds(loop.Random.Next(300, 2_000)), until: long.MaxValue, finishing.Token);
        await PauseAsync(loop, 100);
    }

    private async Task WriteQuietAsync(Loop loop)
    {
        await PauseAsync(loop, 2_000);
        await CallAsync(loop, Requests.Put($"quiet/{loop.Random.Next(1, QuietWatches)}/key"));
    }

    private async Task FollowQuietAsync(Loop loop, Follower follower)
    {
        await PauseAsync(loop, 600);
        follower.Next = loop.Random.Chance(0.8) ? 0 : follower.Next;
        follower.RequestsProgress = loop.Random.Chance(0.5);
        var time = TimeSpan.FromMilliseconds(follower.RequestsProgress ? loop.Random.Next(50, 250) : loop.Random.Next(500, 3_000));
        await follower.WatchAsync(routes[QuietRoute], time, until: long.MaxValue, finishing.Token);
    }

    private sealed record Loop(string Name, IRoute Route, Prng Random);
}
