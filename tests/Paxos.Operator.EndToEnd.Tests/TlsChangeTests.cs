using System.Diagnostics;
using Paxos.Operator.EndToEnd.Tests.Clusters;
using Paxos.Operator.EndToEnd.Tests.Testbeds;
using Paxos.Processes.Load;
using Xunit.Abstractions;

namespace Paxos.Operator.EndToEnd.Tests;

/// <summary>TLS and its CAs change beside the recorded workload.</summary>
public sealed class TlsChangeTests(ITestOutputHelper output) : RealHostsTests
{
    private const string Name = "orders";
    private const string Trust = $"{Name}-trust";
    private const string Valid = "CertificatesValid";

    [LocalFact(isLong: true)]
    public async Task A_plaintext_cluster_moves_to_TLS_beside_writers_while_the_operator_is_killed_after_each_write()
    {
        var cluster = new TestCluster(Testbed, "minimal");
        await cluster.ApplyAsync(Manifests.OpenSample("minimal.yaml", Versions));
        await cluster.UntilReadyAsync();
        var (pods, clock) = ((await cluster.PodsAsync()).Count, Stopwatch.StartNew());
        await using var plain = await Workload.StartAsync(cluster, "plain", sharing: Sharing.Loads);

        Hosts.IsCrashing = true;
        await cluster.PatchAsync("""{"tls": {"source": "Operator", "clients": "Optional"}}""");
        await UntilReplacedAsync(pods + 1);
        await using var secure = await Workload.StartAsync(cluster, "secure", await cluster.LoadAsync("minimal-trust"), Sharing.Loads);
        await UntilReplacedAsync(2 * pods);
        await cluster.UntilReadyAsync();
        output.WriteLine(await plain.FinishAsync());
        await cluster.PatchAsync("""{"tls": {"clients": "Required"}}""");
        await cluster.UntilReadyAsync();
        Hosts.IsCrashing = false;

        output.WriteLine(await secure.FinishAsync());
        output.WriteLine($"{Replaced()} pods replaced and {Hosts.Crashes} operators killed in {clock.Elapsed.TotalSeconds:0} s.");
        Assert.Equal((2 * pods) + 2, Replaced());
        Assert.True(Hosts.Crashes > Replaced());
        Assert.Equal("no connection", await cluster.PutAsync(tls: null, "any"));

        int Replaced() => Hosts.Proxy.Faults.Requests.Count(request => request is { Verb: "delete", Resource: "pods", Code: 200 });

        // Each pod has the time limit for itself.
        async Task UntilReplacedAsync(int count)
        {
            for (var done = Replaced(); done < count; done = Replaced())
            {
                await cluster.EventuallyAsync($"more than {done} pods are replaced", () => Task.FromResult(Replaced() > done));
            }
        }
    }

    // With its default settings, a kubelet takes minutes for each of the steps.
    [LocalFact(isLong: true)]
    public async Task Both_CAs_and_all_certificates_are_replaced_beside_a_writer_without_a_restart()
    {
        var cluster = new TestCluster(Testbed, Name);
        await cluster.ApplyAsync(Manifests.Open(Name, Versions, acceptors: 3) + "\n  tls: {source: Operator}");
        await cluster.UntilReadyAsync();
        var (before, old, processes) = (await cluster.SecretAsync(Trust), await cluster.LoadAsync(Trust), await ProcessesAsync(cluster));
        await cluster.KubectlAsync("annotate", $"pxc/{Name}", "paxos.dev/renew-ca=clients");
        await cluster.UntilAsync("applications are told to load the new CA", resource =>
            TestCluster.Condition(resource, Valid)?.ToString().Contains("applications must load", StringComparison.Ordinal) == true);
        await using var workload = await Workload.StartAsync(cluster, "renewal", await cluster.LoadAsync(Trust));

        await cluster.KubectlAsync("annotate", "--overwrite", $"pxc/{Name}", "paxos.dev/renew-ca=nodes,clients,drop");
        await cluster.UntilConditionAsync(Valid, "True", "CertificatesCurrent");

        output.WriteLine(await workload.FinishAsync());
        var after = await cluster.SecretAsync(Trust);
        Assert.All(["nodes-ca.crt", "clients-ca.crt"], key => Assert.DoesNotContain(before[key], after[key], StringComparison.Ordinal));
        Assert.Equal("no connection", await cluster.PutAsync(old, "any"));
        Assert.Equal("OK", await cluster.PutAsync(await cluster.LoadAsync(Trust), "any"));
        Assert.Equal(processes, await ProcessesAsync(cluster));
    }

    private static Task<string> ProcessesAsync(TestCluster cluster) => cluster.KubectlAsync(
        "get", "pods", "-o", "jsonpath={.items[*].metadata.uid} {.items[*].status.containerStatuses[*].restartCount}");
}
