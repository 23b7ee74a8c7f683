using System.Text.RegularExpressions;
using Paxos.Cli.Local;
using Paxos.Cli.Streams;
using Paxos.Node.Tests.Processes;
using Paxos.Processes;

namespace Paxos.Node.Tests.Cli;

/// <summary>Real nodes on free ports, started as <c>local up</c> starts them.</summary>
[Collection(ProcessCollection.Name)]
[Trait("Area", "node")]
public sealed class LocalAcceptorsTests : IAsyncLifetime
{
    private readonly string folder = Directory.CreateTempSubdirectory("paxos-local-").FullName;
    private readonly IReadOnlyList<LocalNode> five = new ClusterShape(Proposers: 1, Acceptors: 5, Clients: 1).Place();
    private readonly CommandEnvironment environment =
        new() { Input = Stream.Null, Output = TextWriter.Null, Error = new StringWriter(), ReadVariable = _ => null };

    private LocalNode[] Three => [.. five.Where(node => node.Name is not ("acceptor4" or "acceptor5"))];

    public Task InitializeAsync() => Task.CompletedTask;

    public async Task DisposeAsync()
    {
        await Open(five).Cluster.DownAsync(ProcessCluster.Timeout);
        Directory.Delete(folder, recursive: true);
    }

    [LongFact]
    public async Task Emptied_and_removed_acceptors_vote_again_and_three_become_five_and_three()
    {
        await UpAsync(Three);
        Directory.Delete(Path.Combine(folder, "acceptor2"), recursive: true);
        var emptied = await UpAsync(Three);
        Assert.True(Assert.Single(emptied.Failures).IsBlank);

        var healing = Open(Three).Acceptors.HealAsync(emptied, CancellationToken.None);
        await UntilPrintedAsync("acceptors", " blank ");
        await UntilPrintedAsync("nodes", " Blank ");
        await ControlAsync("acceptors replace acceptor2");
        Assert.Empty((await healing).Failures);

        // The health summary comes from gossip. Until that knows of the new disk, it would count one voter among the two that remain.
        await UntilPrintedAsync("nodes", "acceptor2 +acceptor +Alive ");
        await ControlAsync("acceptors remove acceptor3");
        await UntilPrintedAsync("nodes", " Removed ");
        var removed = await Open(Three).Acceptors.HealAsync(await UpAsync(Three), CancellationToken.None);
        Assert.Equal((0, 1), (removed.Failures.Count, removed.NonMembers));

        Assert.Empty((await Open(five).Acceptors.ChangeAsync(await UpAsync(five), five, CancellationToken.None)).Failures);
        Assert.Matches("acceptor3, acceptor4, acceptor5\nEPOCH +3\n", await ControlAsync("acceptors"));
        Assert.Equal(5, LocalLayout.CountAcceptorsIn(folder));

        Assert.Empty((await Open(five).Acceptors.ChangeAsync(await UpAsync(five), Three, CancellationToken.None)).Failures);
        Assert.Matches("acceptor1, acceptor2, acceptor3\nEPOCH +4\n", await ControlAsync("acceptors"));
        Assert.Equal(3, LocalLayout.CountAcceptorsIn(folder));
    }

    private Task UntilPrintedAsync(string line, string pattern) => Wait.UntilAsync(
        $"'{line}' prints '{pattern}'",
        async () => Regex.IsMatch(await ControlAsync(line), pattern),
        interval: TimeSpan.FromMilliseconds(50));

    private async Task<string> ControlAsync(string line)
    {
        var outcome = await CommandLine.RunAsync(["127.0.0.1", $"{five[^1].ClientPort}", .. line.Split(' ')]);
        Assert.True(outcome.ExitCode == 0, $"{line}: {outcome.Error}{outcome.Output}");
        return outcome.Output;
    }

    private async Task<StartReport> UpAsync(IReadOnlyList<LocalNode> layout)
    {
        var (cluster, _) = Open(layout);
        await cluster.StopEmptiedAsync();
        return await cluster.UpAsync(ProcessCluster.Timeout, CancellationToken.None);
    }

    private (LocalCluster Cluster, LocalAcceptors Acceptors) Open(IReadOnlyList<LocalNode> layout)
    {
        var directory = new LocalDirectory(folder, layout);
        directory.Lock().Dispose();
        var cluster = new LocalCluster(layout, directory, new NodeProcesses(NodeUnderTest.Path, directory), environment);
        return (cluster, new LocalAcceptors(layout, directory, cluster, environment, ProcessCluster.Timeout));
    }
}
