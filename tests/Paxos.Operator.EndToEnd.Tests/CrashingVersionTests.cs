using Paxos.Operator.EndToEnd.Tests.Clusters;
using Paxos.Operator.EndToEnd.Tests.Testbeds;

namespace Paxos.Operator.EndToEnd.Tests;

// Apart from the other bad input: the operator waits before it gives a version up, and classes run side by side.
public sealed class CrashingVersionTests : RealHostsTests
{
    private const string Name = "orders";

    [LongFact]
    public async Task A_version_that_crashes_stops_its_roll_and_another_edit_meanwhile_repairs_it()
    {
        var cluster = new TestCluster(Testbed, Name);
        await cluster.ApplyAsync(Manifests.Open(Name, Versions));
        await cluster.UntilReadyAsync();
        var before = await cluster.PodsAsync();

        await cluster.PatchAsync($$"""{"version": "{{Versions.Crashing}}"}""");
        var message = await cluster.UntilConditionAsync("Degraded", "True", "PodCrashes");
        Assert.Contains($"learner1 keeps crashing: kubectl logs {Name}-learner-1 --previous shows why.", message, StringComparison.Ordinal);
        await cluster.UntilEventAsync("Warning", "PodCrashes", "Revert the last change of the spec");
        var meanwhile = await cluster.PodsAsync();
        Assert.Equal(
            before.Where(pod => pod.Role != "learner").Select(pod => pod.Uid).Order(),
            meanwhile.Where(pod => pod.Role != "learner").Select(pod => pod.Uid).Order());

        // Neither the old version nor the one that is being rolled to.
        await cluster.PatchAsync($$"""{"version": "{{Versions.Second}}"}""");
        await cluster.UntilReadyAsync();
        Assert.All(await cluster.PodsAsync(), pod => Assert.EndsWith($":{Versions.Second}", pod.Image, StringComparison.Ordinal));
    }
}
