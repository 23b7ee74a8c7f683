using System.Diagnostics;
using Grpc.Core;

namespace Paxos.Processes.Slowness;

/// <summary>What happens to the cluster during a lease's life.</summary>
internal enum LeaseFault
{
    None,
    LeaderKilled,
    LeaderPaused,
    LeaderKilledWhileLearnersPause,
    QuorumPaused,
    AllKilled,
}

/// <summary>One lease's life.</summary>
/// <param name="Life">From sending its last acknowledged renewal until its key was seen to be gone.</param>
/// <param name="WithoutCommits">From the fault until the next write was acknowledged.</param>
internal sealed record LeaseLife(TimeSpan Life, TimeSpan WithoutCommits)
{
    /// <summary>Negative if the lease ended early.</summary>
    public TimeSpan Lateness => Life - LeaseTrial.TimeToLive;

    /// <summary>What is promised: a second, and the time in which the cluster could not commit.</summary>
    public TimeSpan LatenessMax => TimeSpan.FromSeconds(1) + WithoutCommits;
}

/// <summary>Lets leases expire in a cluster that is otherwise idle, and measures their lives by this process's clock.</summary>
internal sealed class LeaseTrial(SlowCluster slow)
{
    public static readonly TimeSpan TimeToLive = TimeSpan.FromSeconds(5);

    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(20);

    // Longer than the longest wait for an election, so that a new leader begins without having heard a learner.
    private static readonly TimeSpan ShortPause = TimeSpan.FromMilliseconds(1_200);
    private static readonly TimeSpan LongPause = TimeSpan.FromSeconds(3);

    private readonly ProcessCluster cluster = slow.Cluster;
    private readonly Stopwatch clock = Stopwatch.StartNew();

    /// <summary>Starts the nodes that do not run, and measures one lease.</summary>
    /// <param name="faultAfter">From the last renewal to the fault; null sends the last renewal during the fault.</param>
    /// <exception cref="TimeoutException">The cluster does not recover, or the lease does not end.</exception>
    /// <exception cref="RpcException">A call fails before the fault.</exception>
    public async Task<LeaseLife> MeasureAsync(LeaseFault fault, TimeSpan? faultAfter)
    {
        await slow.StartAsync();
        var leader = await cluster.LeaderAsync();
        var observer = await slow.FindFollowingClientAsync();
        using var caller = slow.Connect(observer);
        var renewedAt = clock.Elapsed;
        var lease = await caller.GrantAsync((long)TimeToLive.TotalSeconds);
        var ending = UntilGoneAsync(caller, $"leased/{lease}", await caller.PutAsync($"leased/{lease}", lease: lease));
        renewedAt = await RenewAsync(caller, lease) ?? renewedAt;

        await Task.Delay(faultAfter ?? TimeToLive / 3);
        var faultAt = clock.Elapsed;
        var recovering = await InflictAsync(fault, leader, observer);
        var renewing = faultAfter is null ? RenewAsync(caller, lease) : Task.FromResult<TimeSpan?>(null);
        var committing = fault == LeaseFault.None ? Task.FromResult(faultAt) : UntilCommittedAsync(caller);
        await Task.WhenAll(recovering, renewing, committing, ending);
        return new(await ending - (await renewing ?? renewedAt), await committing - faultAt);
    }

    private static async Task ResumeAsync(IEnumerable<ClusterNode> paused, TimeSpan after)
    {
        await Task.Delay(after);
        foreach (var node in paused)
        {
            node.Resume();
        }
    }

    // Returns when the fault has begun; its result ends with the fault.
    private async Task<Task> InflictAsync(LeaseFault fault, ClusterNode leader, ClusterNode observer)
    {
        ClusterNode[] paused = fault switch
        {
            LeaseFault.LeaderPaused => [leader],
            LeaseFault.LeaderKilledWhileLearnersPause => [.. cluster.Of("learner").Where(node => node != leader)],
            LeaseFault.QuorumPaused => [.. cluster.Of("acceptor").Where(node => node != observer).Take(2)],
            _ => [],
        };
        Array.ForEach(paused, node => node.Pause());
        if (fault is LeaseFault.LeaderKilled or LeaseFault.LeaderKilledWhileLearnersPause)
        {
            await leader.KillAsync();
        }
        else if (fault == LeaseFault.AllKilled)
        {
            await Task.WhenAll(cluster.Nodes.Select(node => node.KillAsync()));
            cluster.StartMissing();
        }

        return ResumeAsync(paused, fault == LeaseFault.LeaderKilledWhileLearnersPause ? ShortPause : LongPause);
    }

    // When the renewal that was acknowledged was sent; null if the lease has expired.
    private async Task<TimeSpan?> RenewAsync(StoreCaller caller, long lease)
    {
        TimeSpan? sentAt = null;
        await UntilAsync("a renewal is answered", async () =>
        {
            var now = clock.Elapsed;
            sentAt = await caller.KeepAliveAsync(lease) ? now : null;
            return true;
        });
        return sentAt;
    }

    private Task<TimeSpan> UntilCommittedAsync(StoreCaller caller) =>
        UntilAsync("a write is acknowledged", async () => await caller.PutAsync("probe") > 0);

    // Serializable reads do not reach the leader, so looking does not help its clock. A learner that is behind may not have the key yet.
    private Task<TimeSpan> UntilGoneAsync(StoreCaller caller, string key, long writtenAt) => UntilAsync(
        "the lease ends",
        async () => await caller.GetAsync(key, isSerializable: true) is { Count: 0 } read && read.Header.Revision >= writtenAt);

    // Calls fail during a fault, and a holder or a contender goes on asking.
    private async Task<TimeSpan> UntilAsync(string what, Func<Task<bool>> holds)
    {
        await Wait.UntilAsync(what, TryAsync, cluster.WaitLimit, PollInterval, cluster.EvidenceAsync);
        return clock.Elapsed;

        async Task<bool> TryAsync()
        {
            try
            {
                return await holds();
            }
            catch (Exception failure) when (failure is RpcException or IOException)
            {
                return false;
            }
        }
    }
}
