using Paxos.Operator.EndToEnd.Tests.Clusters;
using Paxos.Operator.EndToEnd.Tests.Testbeds;
using Paxos.Processes.Load;
using Xunit.Abstractions;
using static Paxos.Operator.EndToEnd.Tests.Clusters.SwitchoverManual;

namespace Paxos.Operator.EndToEnd.Tests;

public sealed class LayoutChangeTests(ITestOutputHelper output) : RealHostsTests
{
    [LocalFact(isLong: true)]
    public async Task Commits_alone_move_an_application_to_another_layout_and_back()
    {
        var old = new TestCluster(Testbed, "orders");
        var heir = new TestCluster(Testbed, "orders2");
        await old.ApplyAsync(Versions, Combined, Users);
        await old.UntilReadyAsync();
        var login = await old.SecretAsync("orders-user-app");
        await using var workload = await Workload.StartAsUserAsync(old, "layout", "app", "node-endpoints", Sharing.Replica);

        await heir.ApplyAsync(Versions, Separate, Users, Block("inheritFrom"), "  promote: true");
        await heir.UntilConditionAsync("ReplicaHealthy", "True", "Streaming");
        await heir.UntilConditionAsync("Promoted", "False", "SwitchoverNotAttempted");
        var refusal = await heir.SwitchAsync("False", "SwitchoverFailed");
        output.WriteLine(refusal);
        Assert.Contains("a spec.replicaOf for this cluster", refusal, StringComparison.Ordinal);
        await old.ApplyAsync(Versions, Combined, Users, Block("orders2-client"));
        await old.UntilReadyAsync();
        foreach (var standby in new[] { heir, old, heir })
        {
            output.WriteLine(await standby.SwitchAsync("True", "SwitchoverComplete"));
            await workload.UntilWritingAsync();
            foreach (var address in login["node-endpoints"].Split(','))
            {
                await UntilWritableAsync(standby, new(login) { ["host"] = new Uri(address).Host });
            }
        }

        await old.KubectlAsync("delete", "pxc", old.Name);
        await heir.ApplyAsync(Versions, Separate, Users, "inheritFrom: [orders]");
        await heir.UntilReadyAsync();
        await heir.EventuallyAsync("the old Secret leads to the heir", async () =>
            await heir.SecretAsync("orders-user-app") is { Count: > 0 } copy && copy["host"] != login["host"]
            && copy["password"] == login["password"] && copy["ca.crt"] == login["ca.crt"]);
        await workload.UntilWritingAsync();

        TestRun.AssertTookAtMost(TimeSpan.FromSeconds(5), workload.LongestGap, "the pause of writes");
        output.WriteLine(await workload.FinishAsync());
    }
}
