using Paxos.Processes.Slowness;
using Xunit.Abstractions;

namespace Paxos.Node.Tests.Processes;

/// <summary>A cluster on slow links or disks is slow and never stuck, and a lease expires on time.</summary>
[Collection(ProcessCollection.Name)]
[Trait("Area", "node")]
public sealed class SlowClusterTests(ITestOutputHelper output)
{
    [Fact]
    public async Task Every_kind_of_call_is_served_with_round_trips_of_200_ms()
    {
        var setup = new SlowSetup(IsCombined: true, RoundTrip: TimeSpan.FromMilliseconds(200));
        await using var slow = new SlowCluster(NodeUnderTest.Path, setup, Timings(heartbeat: 250));
        var trial = new ProgressTrial(slow);
        await slow.StartAsync();

        await trial.CallAsync();

        AssertSucceeded(trial);
    }

    [LongFact]
    public async Task Members_that_restart_with_syncs_of_700_ms_accept_writes()
    {
        await using var slow = new SlowCluster(NodeUnderTest.Path, new SlowSetup(IsCombined: true), Timings(heartbeat: 500));
        var trial = new ProgressTrial(slow);
        await slow.StartAsync();
        foreach (var node in slow.Cluster.Nodes)
        {
            node.SyncDelay = TimeSpan.FromMilliseconds(700);
        }

        await trial.RestartAsync();

        AssertSucceeded(trial);
    }

    [LongFact]
    public async Task A_burst_is_taken_by_every_member_on_slow_links_and_disks()
    {
        var setup = new SlowSetup(IsCombined: true, HasTls: true, TimeSpan.FromMilliseconds(400), TimeSpan.FromSeconds(1));
        await using var slow = new SlowCluster(NodeUnderTest.Path, setup);
        var trial = new ProgressTrial(slow);
        await slow.StartAsync();

        foreach (var node in slow.Cluster.Nodes)
        {
            await trial.WriteBurstAsync(node);
        }

        AssertSucceeded(trial);
    }

    // Only an upper bound on time shows this fault, and only long runs enforce those.
    // The fault comes in the middle of the lease's life, just before its end, or before its last renewal.
    [LongTheory]
    [InlineData(nameof(LeaseFault.LeaderKilledWhileLearnersPause), false, 2_000)]
    [InlineData(nameof(LeaseFault.LeaderKilled), true, 4_500)]
    [InlineData(nameof(LeaseFault.LeaderPaused), false, null)]
    [InlineData(nameof(LeaseFault.QuorumPaused), true, null)]
    [InlineData(nameof(LeaseFault.AllKilled), true, 2_000)]
    public async Task A_lease_expires_on_time_after_a_fault(string faultName, bool isCombined, int? faultMilliseconds)
    {
        TimeSpan? faultAfter = faultMilliseconds is { } milliseconds ? TimeSpan.FromMilliseconds(milliseconds) : null;
        await using var slow = new SlowCluster(NodeUnderTest.Path, new SlowSetup(isCombined));
        var trial = new LeaseTrial(slow);

        // The first lease also makes the cluster old enough to show a clock that starts again.
        foreach (var fault in new[] { LeaseFault.None, Enum.Parse<LeaseFault>(faultName) })
        {
            var life = await trial.MeasureAsync(fault, faultAfter);

            output.WriteLine($"{fault}: {life}");
            Assert.True(life.Lateness >= TimeSpan.Zero, $"The lease ended after only {life.Life}.");
            TestRun.AssertTookAtMost(LeaseTrial.TimeToLive + life.LatenessMax, life.Life, $"the life of a lease with the fault {fault}");
        }
    }

    [LongTheory]
    [InlineData(true, true, 400, 0)]
    [InlineData(false, false, 80, 1_000)]
    public async Task A_slow_cluster_with_the_default_timings_gets_everything_done(bool isCombined, bool hasTls, int roundTrip, int sync)
    {
        var setup = new SlowSetup(isCombined, hasTls, TimeSpan.FromMilliseconds(roundTrip), TimeSpan.FromMilliseconds(sync));
        await using var slow = new SlowCluster(NodeUnderTest.Path, setup, ProgressTrial.FrequentSnapshots);
        var trial = new ProgressTrial(slow);

        await trial.RunAllAsync(observation: TimeSpan.FromSeconds(10));

        AssertSucceeded(trial);
    }

    // What etcd's --heartbeat-interval sets, with an --election-timeout of ten heartbeats.
    private static string[] Timings(int heartbeat) =>
    [
        $"heartbeatMilliseconds: {heartbeat}",
        $"electionMinimumMilliseconds: {10 * heartbeat}",
        $"electionMaximumMilliseconds: {20 * heartbeat}",
    ];

    private void AssertSucceeded(ProgressTrial trial)
    {
        output.WriteLine(string.Join('\n', trial.Results.Select(step => $"{step.Name}: {step.Time.TotalSeconds:0.00} s")));
        var failures = trial.Results.Where(step => step.Failure is not null).Select(step => $"{step.Name}: {step.Failure}").ToArray();
        Assert.True(failures is [], string.Join('\n', failures));
    }
}
