using System.Diagnostics;
using Grpc.Core;

namespace Paxos.Processes.Slowness;

/// <summary>How long a step took.</summary>
/// <param name="Failure">Why it failed, in a few words on the first line; null if it succeeded.</param>
internal sealed record StepResult(string Name, TimeSpan Time, string? Failure = null);

/// <summary>What a cluster must get done however slow it is. Each step is timed and bounded, and its failure is a result.</summary>
internal sealed class ProgressTrial(SlowCluster slow)
{
    /// <summary>With this setting a new learner needs a snapshot, as it does in a cluster of any age.</summary>
    public const string FrequentSnapshots = "snapshotMebibytes: 1";

    public const string LeaderStays = "leader stays";

    private const string Key = "trial";

    // Outlasts the steps at any speed that they are tried at.
    private const int LeaseSeconds = 600;

    // Large enough for value files, and together for several snapshots.
    private const int Values = 48;
    private const int ValueBytes = 64 << 10;

    private readonly ProcessCluster cluster = slow.Cluster;
    private readonly List<StepResult> results = [];

    public IReadOnlyList<StepResult> Results => results;

    /// <summary>Runs every step, or those that can be run after a failure.</summary>
    /// <param name="observation">How long the leader must stay.</param>
    public async Task RunAllAsync(TimeSpan observation)
    {
        if (!await StartAsync("form"))
        {
            return;
        }

        await CallAsync();
        await KeepLeaderAsync(observation);
        await WriteBurstAsync(node: null);
        if (await RestartAsync())
        {
            await StepAsync("new learner", AddLearnerAsync);
            await StepAsync("change acceptors", ChangeAcceptorsAsync);
        }
    }

    /// <summary>Starts the nodes that do not run, and waits until all are ready.</summary>
    public Task<bool> StartAsync(string name) => StepAsync(name, slow.StartAsync);

    /// <summary>Kills all nodes and starts them again, until all are ready and every client node has taken a write.</summary>
    public Task<bool> RestartAsync() => StepAsync("restart", async () =>
    {
        await Task.WhenAll(cluster.Nodes.Select(node => node.KillAsync()));
        await slow.StartAsync();
        await Task.WhenAll(cluster.Of("client").Select(async node =>
        {
            using var caller = slow.Connect(node);
            await caller.PutAsync(Key);
        }));
    });

    /// <summary>Makes each kind of call once, at a node that does not lead.</summary>
    public async Task CallAsync()
    {
        var leader = (await cluster.Nodes[0].LookAsync())?.Leader;
        using var caller = slow.Connect(cluster.Of("client").First(node => node.Name != leader));
        var lease = 0L;
        var held = Google.Protobuf.ByteString.Empty;
        await StepAsync("put", () => caller.PutAsync(Key));
        await StepAsync("get", async () => Expect((await caller.GetAsync(Key)).Count == 1, "The key is missing."));
        await StepAsync("serializable get", () => caller.GetAsync(Key, isSerializable: true));
        await StepAsync("txn", async () => Expect(await caller.UpdateAsync(Key), "The key is missing."));
        await StepAsync("watch", async () => Expect(await caller.WatchOwnPutAsync(Key), "The first event is not the put."));
        if (!await StepAsync("grant", async () => lease = await caller.GrantAsync(LeaseSeconds)))
        {
            return;
        }

        await StepAsync("keep-alive", async () => Expect(await caller.KeepAliveAsync(lease), "The lease has expired."));
        if (await StepAsync("lock", async () => held = await caller.LockAsync("lock", lease)))
        {
            await StepAsync("unlock", () => caller.UnlockAsync(held));
        }

        await StepAsync("revoke", () => caller.RevokeAsync(lease));
    }

    /// <summary>Sends many puts at once.</summary>
    /// <param name="node">Null for one that does not lead.</param>
    public Task<bool> WriteBurstAsync(ClusterNode? node) => StepAsync("write 3 MiB", async () =>
    {
        using var caller = slow.Connect(node ?? await slow.FindFollowingClientAsync());
        await Task.WhenAll(Enumerable.Range(0, Values).Select(index => caller.PutAsync($"values/{index}", ValueBytes)));
    });

    private static void Expect(bool holds, string otherwise)
    {
        if (!holds)
        {
            throw new InvalidOperationException(otherwise);
        }
    }

    // A leader that is deposed and elected again has another ballot. The first half of the time is idle, the second has writes.
    private Task<bool> KeepLeaderAsync(TimeSpan observation) => StepAsync(LeaderStays, async () =>
    {
        using var caller = slow.Connect(await slow.FindFollowingClientAsync());
        var leader = await cluster.LeaderAsync();
        var before = (await cluster.LookAsync(leader)).Ballot;
        var clock = Stopwatch.StartNew();
        await Task.Delay(observation / 2);
        while (clock.Elapsed < observation)
        {
            await Task.WhenAll(caller.PutAsync(Key), Task.Delay(TimeSpan.FromMilliseconds(100)));
        }

        var after = await cluster.LookAsync(leader);
        Expect(
            after.Ballot == before && after.ProposerState == "Leading",
            $"{leader.Name} led in round {before.Round}, and is {after.ProposerState} in round {after.Ballot.Round}.");
    });

    private async Task AddLearnerAsync()
    {
        var appliedTo = (await cluster.LookAsync(cluster.Of("learner")[0])).AppliedTo;
        var learner = slow.Newcomer("learner4", "learner");
        learner.Start();
        await cluster.UntilAsync($"{learner.Name} has caught up", async () =>
            await learner.ObstacleAsync() is null && await learner.LookAsync() is { } facts && facts.AppliedTo >= appliedTo
            && facts.Values is not { Missing: > 0 });
    }

    private async Task ChangeAcceptorsAsync()
    {
        var added = slow.Newcomer("acceptor4", "acceptor");
        added.Start();
        var leader = await cluster.LeaderAsync();
        var kept = cluster.Of("acceptor").OrderByDescending(node => node == leader).Take(2);
        using var admin = new AcceptorsAdmin(cluster, await slow.FindFollowingClientAsync());
        await admin.UntilBlankAsync(added.Name);
        try
        {
            await admin.ChangeAsync(0, [.. kept.Select(node => node.Name), added.Name]);
        }
        catch (RpcException undecided) when (undecided.StatusCode == StatusCode.Unavailable)
        {
            // The call does not wait for a slow decision. As paxosctl and the operator do, this reads what became of it.
        }

        await admin.UntilCompleteAsync(1);
        using var caller = slow.Connect(await slow.FindFollowingClientAsync());
        await caller.PutAsync(Key);
    }

    private async Task<bool> StepAsync(string name, Func<Task> step)
    {
        var clock = Stopwatch.StartNew();
        try
        {
            await step();
            results.Add(new(name, clock.Elapsed));
        }
        catch (Exception failure) when (failure is RpcException or TimeoutException or InvalidOperationException)
        {
            var reason = failure is RpcException call
                ? $"{call.StatusCode}: {call.Status.Detail} {call.Trailers.GetValue("paxos-service")}".TrimEnd()
                : failure.Message;
            results.Add(new(name, clock.Elapsed, reason));
        }

        return results[^1].Failure is null;
    }
}
