using System.Net;
using System.Runtime.Versioning;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Paxos.Deployment.Resource;

namespace Paxos.Swarm.Tests.Cli;

[SupportedOSPlatform("linux")]
public sealed class DistantHostTests
{
    private const int Nodes = 10;

    [LongFact]
    public async Task A_node_is_found_ready_after_four_round_trips_of_600_ms()
    {
        var first = TakeConsecutivePorts();
        var builder = WebApplication.CreateEmptyBuilder(new WebApplicationOptions());
        builder.WebHost.UseKestrelCore().ConfigureKestrel(kestrel =>
            Enumerable.Range(first, Nodes).ToList().ForEach(port => kestrel.Listen(IPAddress.Loopback, port)));
        await using var pages = builder.Build();
        pages.Run(http => Task.Delay(http.Connection.LocalPort == first ? 4 * 600 : 0));
        await pages.StartAsync();
        await using var client = await FakeClientNode.StartAsync();
        using var docker = new FakeDocker();
        docker.Run(FakeDocker.Documented(client.Port, WithPages));

        var outcome = await CommandLine.RunAsync(
            docker.Program, "", "swarm", "deploy", "-f", docker.WriteResource(client.Port, WithPages), "--timeout", "10s");

        Assert.True(outcome.ExitCode == 0, outcome.Error);

        ClusterSpec WithPages(ClusterSpec spec) => spec with { Publish = spec.Publish with { WebFrom = first } };
    }

    private static int TakeConsecutivePorts()
    {
        var (first, count) = (FreePorts.Take(), 1);
        while (count < Nodes)
        {
            var port = FreePorts.Take();
            (first, count) = port == first + count ? (first, count + 1) : (port, 1);
        }

        return first;
    }
}
