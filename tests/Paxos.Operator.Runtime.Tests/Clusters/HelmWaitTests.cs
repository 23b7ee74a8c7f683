using System.Buffers.Binary;
using System.Net;
using System.Text.Json.Nodes;
using Google.Protobuf;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Server.Kestrel.Core;
using Microsoft.Extensions.Logging;
using Paxos.ControlPlane;
using Paxos.ControlPlane.Client;
using Paxos.Deployment.Nodes;
using Paxos.Node.Protos;
using Stage = Paxos.Node.Protos.ReplicaInfo.Types.Stage;

namespace Paxos.Operator.Runtime.Tests.Clusters;

/// <summary>
/// What <c>helm upgrade --wait</c> concludes from the operator's conditions. Helm 4 judges with the library kstatus, as Flux does.
/// </summary>
[Trait("Area", "kubernetes")]
public sealed class HelmWaitTests : IAsyncLifetime
{
    // An unused address: nodes of local clusters are on 127.0.0.1, and pods have fixed ports.
    private const string ClientAddress = "127.213.7.2";
    private const string Source = "http://source:2379";

    private readonly string home = Directory.CreateTempSubdirectory("paxos-release-").FullName;
    private SimulatedKubernetes simulation = null!;
    private volatile ReplicaInfo replica = new() { Stage = Stage.Streaming };

    public async Task InitializeAsync()
    {
        await (await SharedKubernetes.GetAsync()).WriteKubeconfigAsync(Path.Combine(home, "kubeconfig"));
        Directory.CreateDirectory(Path.Combine(home, "chart", "templates"));
        await File.WriteAllTextAsync(Path.Combine(home, "chart", "Chart.yaml"), "{apiVersion: v2, name: release, version: 1.0.0}");
        simulation = await SimulatedKubernetes.StartAsync();
        await simulation.StartOperatorAsync();
    }

    public async Task DisposeAsync()
    {
        await simulation.DisposeAsync();
        Directory.Delete(home, recursive: true);
    }

    [Fact]
    public async Task A_switchover_is_in_progress_while_it_runs_and_failed_when_it_is_undone_although_the_cluster_is_ready()
    {
        await using var client = await StartClientNodeAsync();
        simulation.Nodes.Replica = SampleReports.Streaming(Source);
        Assert.Equal(0, (await UpgradeAsync(Standby(promote: false), "--wait", "--timeout=2m")).Code);
        await simulation.Api.MergeAsync(Kind.Pod, "paxos-client-1/status", $$"""{"status": {"podIP": "{{ClientAddress}}"} }""");
        await simulation.RunUntilAsync(simulation.Nodes.UntilProbedAsync(simulation.Nodes.Probes + 3));

        Assert.Equal(0, (await UpgradeAsync(Standby(promote: true))).Code);
        await simulation.UntilAsync(resource => IsReadyWith(resource, "SwitchoverRunning"));
        await AssertNotDoneAsync(Standby(promote: true), "InProgress");

        replica = new() { Stage = Stage.Streaming, FenceFailure = "the stores differ" };
        await simulation.UntilAsync(resource => IsReadyWith(resource, "SwitchoverFailed"));
        await AssertNotDoneAsync(Standby(promote: true), "Failed");

        Assert.Equal(0, (await UpgradeAsync(Standby(promote: false), "--wait", "--timeout=2m")).Code);
    }

    [Fact]
    public async Task A_backup_is_in_progress_until_it_is_made_and_failed_when_it_cannot_be()
    {
        const string Backup = "{apiVersion: paxos.dev/v1alpha1, kind: PaxosBackup, metadata: {name: now}, spec: {cluster: paxos}}";
        var kind = new Kind("paxos.dev/v1alpha1", "paxosbackups");
        await simulation.ApplyAsync();
        await simulation.UntilAsync(resource => resource.Is("Ready"));

        Assert.Equal(0, (await UpgradeAsync(Backup)).Code);
        await simulation.RunUntilAsync(simulation.Api.UntilAsync(kind, "now", backup => backup.Condition("Progressing") is not null));
        await AssertNotDoneAsync(Backup, "InProgress");

        simulation.Skip(TimeSpan.FromMinutes(10));
        await simulation.RunUntilAsync(simulation.Api.UntilAsync(kind, "now", backup => backup.Is("Failed")));
        await AssertNotDoneAsync(Backup, "Failed");
    }

    private static string Standby(bool promote) =>
        SimulatedKubernetes.Sample(spec => spec with { Version = "0.8.0", ReplicaOf = new() { Endpoints = [Source], Promote = promote } });

    private static bool IsReadyWith(JsonObject resource, string reason) =>
        resource.Is("Ready") && (string?)resource.Condition("Promoted")?["reason"] == reason;

    private async Task AssertNotDoneAsync(string manifest, string status)
    {
        var (code, text) = await UpgradeAsync(manifest, "--wait", "--timeout=10s");
        Assert.True(code != 0 && text.Contains($"status: {status}", StringComparison.Ordinal), $"helm ended with {code}: {text}");
    }

    private async Task<(int Code, string Text)> UpgradeAsync(string manifest, params string[] options)
    {
        var chart = Path.Combine(home, "chart");
        await File.WriteAllTextAsync(Path.Combine(chart, "templates", "resource.yaml"), manifest);
        var run = Tool.Find("helm", home)
            .TryAsync(null, ["upgrade", "--install", "release", chart, "--namespace", simulation.Api.Namespace, .. options]);
        await simulation.RunUntilAsync(run);
        return await run;
    }

    private async Task<WebApplication> StartClientNodeAsync()
    {
        var builder = WebApplication.CreateSlimBuilder();
        builder.Logging.ClearProviders();
        builder.WebHost.ConfigureKestrel(options =>
            options.Listen(IPAddress.Parse(ClientAddress), NodeImage.ClientPort, listen => listen.Protocols = HttpProtocols.Http2));
        var node = builder.Build();
        node.MapPost("/{service}/GetStatus", context => RespondAsync(context, replica.ToByteArray()));
        node.MapPost("/{service}/Switchover", context =>
        {
            replica = new() { Stage = Stage.Checking };
            return RespondAsync(context, []);
        });
        await node.StartAsync();
        return node;
    }

    // As gRPC has it: a message is preceded by a flag and its length, and the call's status comes after the body.
    private static async Task RespondAsync(HttpContext context, byte[] message)
    {
        await context.Request.Body.CopyToAsync(Stream.Null);
        byte[] frame = [0, 0, 0, 0, 0, .. message];
        BinaryPrimitives.WriteInt32BigEndian(frame.AsSpan(1), message.Length);
        context.Response.ContentType = "application/grpc";
        await context.Response.Body.WriteAsync(frame);
        context.Response.AppendTrailer("grpc-status", "0");
    }
}
