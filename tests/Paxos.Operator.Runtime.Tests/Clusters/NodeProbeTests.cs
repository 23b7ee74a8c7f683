using System.Net;
using System.Text;
using k8s.Models;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Connections.Features;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Server.Kestrel.Core;
using Microsoft.Extensions.Logging;
using Paxos.Deployment.Nodes;
using Paxos.Operator.Clusters;
using Paxos.Operator.Planning.Observing;

namespace Paxos.Operator.Runtime.Tests.Clusters;

/// <summary>The probe over real connections, to a node that stands on an address of loopback of its own.</summary>
public sealed class NodeProbeTests : IAsyncLifetime
{
    // An unused address: nodes of local clusters are on 127.0.0.1, and pods have fixed ports.
    private static readonly IPAddress Address = IPAddress.Parse("127.213.7.1");

    private readonly V1Pod pod = new()
    {
        Metadata = new V1ObjectMeta { Name = "paxos-proposer-1" },
        Status = new V1PodStatus { PodIP = Address.ToString() },
    };

    private readonly TaskCompletionSource closed = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private WebApplication node = null!;
    private string asked = "";
    private TimeSpan delay;

    public async Task InitializeAsync()
    {
        var builder = WebApplication.CreateSlimBuilder();
        builder.Logging.ClearProviders();
        builder.WebHost.ConfigureKestrel(options =>
        {
            options.Listen(Address, NodeImage.WebPort, listen => listen.Protocols = HttpProtocols.Http1);
            options.Listen(Address, NodeImage.PeerPort, listen => listen.Protocols = HttpProtocols.Http2);
        });
        node = builder.Build();
        node.MapGet("/status.json", async context =>
        {
            context.Features.Get<IConnectionLifetimeFeature>()!.ConnectionClosed.Register(closed.SetResult);
            await Task.Delay(delay);
            await context.Response.WriteAsync(Status);
        });
        node.MapPost("/{service}/HandOver", HandOverAsync);
        await node.StartAsync();
    }

    public async Task DisposeAsync() => await node.DisposeAsync();

    [Fact]
    public async Task A_leader_that_was_looked_at_is_asked_to_transfer_leadership_as_often_as_needed()
    {
        using var probe = new NodeProbe();

        Assert.Equal("proposer1", Assert.Single(await probe.ReadStatusAsync([pod], ObservedSecrets.None, CancellationToken.None)).Name);
        await probe.TransferLeadershipAsync(pod, "proposer2", ObservedSecrets.None, CancellationToken.None);
        Assert.Contains("proposer2", asked, StringComparison.Ordinal);
        await probe.TransferLeadershipAsync(pod, "proposer3", ObservedSecrets.None, CancellationToken.None);
        Assert.Contains("proposer3", asked, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_node_that_is_not_there_is_left_out_and_its_leadership_transfer_fails_by_name()
    {
        await node.StopAsync();
        using var probe = new NodeProbe();

        Assert.Empty(await probe.ReadStatusAsync([pod], ObservedSecrets.None, CancellationToken.None));
        var failure = await Assert.ThrowsAsync<ActionFailedException>(
            () => probe.TransferLeadershipAsync(pod, "proposer2", ObservedSecrets.None, CancellationToken.None));
        Assert.StartsWith("paxos-proposer-1 failed to transfer leadership to proposer2: ", failure.Message, StringComparison.Ordinal);
    }

    [LongFact]
    public async Task A_node_is_heard_after_four_round_trips_of_600_ms()
    {
        delay = 4 * TimeSpan.FromMilliseconds(600);
        using var probe = new NodeProbe();

        Assert.Single(await probe.ReadStatusAsync([pod], ObservedSecrets.None, CancellationToken.None));
    }

    // One operator queries hundreds of nodes.
    [Fact]
    public async Task No_connection_outlives_its_answer()
    {
        using var probe = new NodeProbe();

        Assert.Single(await probe.ReadStatusAsync([pod], ObservedSecrets.None, CancellationToken.None));

        await closed.Task.WaitAsync(TimeLimits.Response);
    }

    // As gRPC has it: a message is preceded by five bytes, and the call's status comes after the body.
    private async Task HandOverAsync(HttpContext context)
    {
        using var body = new MemoryStream();
        await context.Request.Body.CopyToAsync(body);
        asked = Encoding.UTF8.GetString(body.ToArray());
        context.Response.ContentType = "application/grpc";
        await context.Response.Body.WriteAsync(new byte[5]);
        context.Response.AppendTrailer("grpc-status", "0");
    }

    private static string Status =>
        (SampleReports.Node("proposer1") with { Proposer = SampleReports.Proposer(leads: true, "0.1.5") }).ToJson();
}
