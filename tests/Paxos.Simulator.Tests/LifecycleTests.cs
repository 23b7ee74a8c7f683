using Paxos.Simulator.Features;
using Paxos.Simulator.Running;

namespace Paxos.Simulator.Tests;

/// <summary>Runs in which an owner operates several clusters.</summary>
[Trait("Area", "node")]
public sealed class LifecycleTests
{
    // Encryption and restores draw nonces and token keys from the system, which must not reach the trace.
    [Fact]
    public void A_run_with_an_encrypted_restore_repeats_exactly()
    {
        var features = FeatureDraw.WithPrerequisites(Feature.Encryption | Feature.Restore | Feature.Users | Feature.Standby);
        var options = RunOptions.Whole with { Features = features };

        var first = RunSeeds(options).First(result => result.Exercised.HasFlag(features));

        Assert.True(first.HasPassed, first.Violation);
        Assert.Equal(first.Hash, SeedRun.Run(first.Seed, options).Hash);
    }

    private static IEnumerable<SeedResult> RunSeeds(RunOptions options) =>
        Enumerable.Range(1, 800).Select(seed => SeedRun.Run((ulong)seed, options));
}
