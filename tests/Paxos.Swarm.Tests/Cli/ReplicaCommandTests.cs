using System.Runtime.Versioning;
using System.Text.Json.Nodes;
using Paxos.Api.Status;
using Paxos.Deployment.Resource;

namespace Paxos.Swarm.Tests.Cli;

/// <summary>Stacks that replicate another cluster, on a fake engine.</summary>
[SupportedOSPlatform("linux")]
public sealed class ReplicaCommandTests : IDisposable
{
    private static readonly ReplicaStatus Streaming = SampleReports.Streaming("https://etcd1:2379") with
    {
        Sentence = "It follows.\e",
        ComparedAt = new(2026, 1, 2, 3, 4, 5, TimeSpan.Zero),
    };

    private static readonly ReplicaSpec Source = new() { Endpoints = ["https://etcd1:2379"] };

    private readonly FakeDocker docker = new();

    public void Dispose() => docker.Dispose();

    // The fake node has no quota service, so a deployment that calls it fails.
    [Theory]
    [InlineData(true, true, true, "spec.quotas is not applied, because a replica has its source's quotas.")]
    [InlineData(false, true, true, "After a promotion, run: paxosctl swarm deploy -f FILE")]
    [InlineData(true, false, false, "No client node reports yet whether the cluster is a replica.")]
    public async Task Quotas_wait_for_the_promotion(bool namesSource, bool isReported, bool succeeds, string words)
    {
        await using var client = await FakeClientNode.StartAsync();
        client.Replica = isReported ? Streaming : null;
        var quotas = new StackCase("everything").Read().Spec.Quotas;
        ClusterSpec Change(ClusterSpec spec) => spec with { ReplicaOf = namesSource ? Source : null, Quotas = quotas };
        docker.Run(FakeDocker.Documented(client.Port, Change));

        var outcome = await RunAsync($"swarm deploy --timeout 1s -f {docker.WriteResource(client.Port, Change)}");

        Assert.Contains(words, outcome.Error, StringComparison.Ordinal);
        Assert.Equal(succeeds, outcome.ExitCode == 0);
    }

    [Fact]
    public async Task A_replica_shows_its_lag()
    {
        await using var client = await FakeClientNode.StartAsync();
        client.Replica = Streaming;
        docker.Run(FakeDocker.Documented(client.Port));

        var text = (await RunAsync("swarm status")).Output;
        var json = JsonNode.Parse((await RunAsync("swarm status -o json")).Output)!;

        Assert.Contains("Replica: Streaming. It follows.", text, StringComparison.Ordinal);
        Assert.EndsWith("Lag: 15 ms, at revision 90 of 92. Last compared: 2026-01-02 03:04:05Z.\n", text, StringComparison.Ordinal);
        Assert.DoesNotContain('\e', text);
        Assert.Equal(15, (int)json["replica"]!["lagMilliseconds"]!);
    }

    [Theory]
    [InlineData("https://etcd1:2379", "docker secret create etcd-ca FILE")]
    [InlineData("https://client2:6001", "'https://client2:6001' is a service of this stack.")]
    [InlineData("https://paxos_client1:6001", "'https://paxos_client1:6001' is a service of this stack.")]
    public async Task Nothing_is_deployed_with_a_missing_secret_or_the_stack_as_its_own_source(string url, string words)
    {
        var source = new ReplicaSpec { Endpoints = [url], CaSecret = "etcd-ca" };
        var resource = docker.WriteResource(FreePorts.Take(), spec => spec with { ReplicaOf = source });

        var outcome = await RunAsync($"swarm deploy -f {resource}");

        Assert.Contains(words, outcome.Error, StringComparison.Ordinal);
        Assert.NotEqual(0, outcome.ExitCode);
        Assert.Empty(docker.Deployments);
    }

    [Fact]
    [Trait("Area", "slow")]
    public async Task A_stack_that_waits_for_its_source_says_why_takes_a_correction_and_loses_no_disk()
    {
        await using var client = await FakeClientNode.StartAsync();
        client.Wait = "Promote the other, or restore.";
        var quotas = new StackCase("everything").Read().Spec.Quotas;
        ClusterSpec Right(ClusterSpec spec) => spec with { ReplicaOf = Source, Quotas = quotas };
        docker.Run(FakeDocker.Documented(client.Port, spec => Right(spec) with { ReplicaOf = new() { Endpoints = ["https://typo:1"] } }));
        docker.Run(FakeDocker.Documented(client.Port, Right), afterDeployment: true);
        var resource = docker.WriteResource(client.Port, Right);

        var shrunk = await RunAsync($"swarm scale learners=1 -f {resource}");
        Assert.Contains("learner2 cannot be removed", shrunk.Error, StringComparison.Ordinal);
        Assert.Empty(docker.Deployments);

        var corrected = await RunAsync($"swarm deploy --timeout 20s -f {resource}");
        Assert.True(corrected.ExitCode == 0, corrected.Error);
        Assert.Equal(["client1", "client2"], docker.Deployments);
        Assert.Contains(client.Wait, corrected.Output, StringComparison.Ordinal);
    }

    [Fact]
    public void Learners_with_a_restore_learn_of_the_source()
    {
        var restore = new FromBackupSpec { Destination = new() { S3 = new() { Bucket = "backups" } }, AllowEmpty = true };
        var cluster = FakeDocker.Documented(6001, spec => spec with { ReplicaOf = Source, Bootstrap = new() { FromBackup = restore } });

        var told = StackGenerator.Generate(cluster).Services.Where(service => service.Environment.ContainsKey("PAXOS_REPLICA_OF"));

        Assert.Equal(["learner1", "learner2", "client1", "client2"], told.Select(service => service.Name));
    }

    private Task<Outcome> RunAsync(string verb) => CommandLine.RunAsync(docker.Program, "", verb.Split(' '));
}
