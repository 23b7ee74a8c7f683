using Paxos.Operator.EndToEnd.Tests.Clusters;
using Paxos.Operator.EndToEnd.Tests.Testbeds;
using Xunit.Abstractions;
using static Paxos.Operator.EndToEnd.Tests.Clusters.SwitchoverManual;

namespace Paxos.Operator.EndToEnd.Tests;

/// <summary>An owner reverts and rebuilds the manual's switch. The application keeps its first Secret.</summary>
public sealed class RevertedSwitchTests(ITestOutputHelper output) : RealHostsTests
{
    private const string Combined = "layout: Combined";

    [LocalFact(isLong: true)]
    public async Task The_applications_address_serves_the_primary_or_the_resource_says_why_not()
    {
        var old = new TestCluster(Testbed, "orders");
        var heir = new TestCluster(Testbed, "orders2");
        await ApplyOldAsync(hasWayBack: false);
        await old.UntilReadyAsync();
        var login = await old.SecretAsync("orders-user-app");
        var last = "";
        await ApplyHeirAsync(promotes: false);
        await heir.UntilConditionAsync("ReplicaHealthy", "True", "Streaming");
        await ApplyOldAsync(hasWayBack: true);
        await Task.WhenAll(old.UntilReadyAsync(), heir.UntilReadyAsync());

        await ExpectPrimaryAsync(old, "steps 1 and 2");
        await ApplyHeirAsync(promotes: true);
        await heir.UntilConditionAsync("Promoted", "True", "SwitchoverComplete");

        await old.KubectlAsync("delete", "service", "orders-client");
        await ExpectPrimaryAsync(heir, "the Service's deletion");

        await old.KubectlAsync("delete", "pxc", old.Name);
        await heir.ApplyAsync(Versions, Combined, Users, "inheritFrom: [orders]");
        await heir.UntilEventAsync("Normal", "PartnerDeleted", old.Name);
        await heir.UntilReadyAsync();
        await heir.KubectlAsync("delete", "pods", "--selector", $"paxos.dev/cluster={heir.Name}");
        await ExpectPrimaryAsync(heir, "step 4 and a stop of all pods");

        await Task.WhenAll(ApplyOldAsync(hasWayBack: true), ApplyHeirAsync(promotes: true));
        await old.UntilConditionAsync("ReplicaHealthy", "True", "Streaming");
        await ExpectPrimaryAsync(heir, "the revert of step 4");

        await old.KubectlAsync("delete", "pxc", old.Name, heir.Name, "--cascade=foreground");
        await Task.WhenAll(ApplyOldAsync(hasWayBack: true), ApplyHeirAsync(promotes: true));
        await Task.WhenAll(old.UntilConditionAsync("ReplicaHealthy", "True", "Streaming"), heir.UntilReadyAsync());
        await ExpectPrimaryAsync(heir, "both resources are applied anew");

        await ApplyOldAsync(hasWayBack: false);
        await heir.KubectlAsync("delete", "pxc", heir.Name);
        output.WriteLine(await old.UntilConditionAsync("Ready", "False", "NoPrimary"));
        var atNode = new Dictionary<string, string>(login) { ["host"] = $"orders-acceptor1-0.orders-peers.{old.Namespace}.svc" };
        await CallAsync(atNode, "replica", "promote", "--force", "--failover", "--yes");
        await ExpectPrimaryAsync(old, "the revert of steps 1 to 3, and the advised failover");

        Task ApplyOldAsync(bool hasWayBack) => old.ApplyAsync(Versions, Combined, Users, hasWayBack ? Block("orders2-client") : "");

        Task ApplyHeirAsync(bool promotes) =>
            heir.ApplyAsync(Versions, Combined, Users, Block("inheritFrom"), $"  promote: {(promotes ? "true" : "false")}");

        async Task ExpectPrimaryAsync(TestCluster primary, string after)
        {
            string[] selector = ["get", "service", "orders-client", "-o", @"jsonpath={.spec.selector.paxos\.dev/cluster}"];
            await primary.EventuallyAsync(
                $"the Service selects {primary.Name} after {after}",
                async () => await old.TryKubectlAsync(null, selector) == (0, primary.Name));
            await UntilWritableAsync(primary, login);
            Assert.Equal(last, await CallAsync(login, "get", "last", "--print-value-only"));
            await CallAsync(login, "put", "last", last = after);
            var present = await old.SecretAsync("orders-user-app");
            Assert.Equal((login["ca.crt"], login["password"]), (present["ca.crt"], present["password"]));
            output.WriteLine($"After {after}: {primary.Name} serves.");
        }
    }
}
