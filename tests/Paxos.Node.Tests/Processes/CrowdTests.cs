using Paxos.Processes.Crowds;

namespace Paxos.Node.Tests.Processes;

/// <summary>Whatever callers multiply fits into a small heap, or is refused.</summary>
[Collection(ProcessCollection.Name)]
[Trait("Area", "node")]
public sealed class CrowdTests
{
    private const string Memory = "memoryMebibytes: 256";

    // A copy of the value for each watcher would not fit.
    [Theory]
    [InlineData(nameof(WatchTransport.Grpc), true)]
    [InlineData(nameof(WatchTransport.Json), false)]
    [InlineData(nameof(WatchTransport.WebSocket), false)]
    public async Task Hundreds_of_watchers_get_a_large_value(string transport, bool hasTls)
    {
        await using var node = new CrowdedNode(NodeUnderTest.Path, hasTls, Memory);
        await node.StartAsync();

        var complete = await RawWatcher.FanOutAsync(node, Enum.Parse<WatchTransport>(transport), 300, puts: 1, TimeLimits.Procedure);

        Assert.Equal(300, complete);
    }

    // The pause is the subject: the web server has a timer of its own for responses that are not read.
    [LongFact]
    public async Task A_watcher_that_pauses_and_holds_nobody_back_receives_everything_afterwards()
    {
        const int puts = 8;
        await using var node = new CrowdedNode(NodeUnderTest.Path, hasTls: false);
        await node.StartAsync();
        using var timeout = new CancellationTokenSource(TimeLimits.Procedure);

        var watchers = Enum.GetValues<WatchTransport>().Select(transport => new RawWatcher(node, transport)).ToList();
        await Task.WhenAll(watchers.Select(watcher => watcher.OpenAsync(timeout.Token)));
        await node.PutAsync(puts);
        await Task.Delay(TimeSpan.FromSeconds(45));
        var hasAll = await Task.WhenAll(watchers.Select(watcher => watcher.TryReadAsync(puts, timeout.Token)));
        watchers.ForEach(watcher => watcher.Dispose());

        Assert.All(hasAll, Assert.True);
    }

    [Theory]
    [InlineData(nameof(Multiplied.Streams), "streams")]
    [InlineData(nameof(Multiplied.Watches), "watches")]
    [InlineData(nameof(Multiplied.WaitingLocks), "waiting calls")]
    [InlineData(nameof(Multiplied.StalledWatchers), "(connections|streams)")]
    public async Task What_does_not_fit_is_refused_with_the_setting_and_a_modest_caller_is_served(string what, string named)
    {
        await using var node = new CrowdedNode(NodeUnderTest.Path, hasTls: false, Memory);
        await node.StartAsync();
        using var timeout = new CancellationTokenSource(TimeLimits.Procedure);
        using var greedy = new GreedyCaller(node, timeout.Token);

        await greedy.AskAsync(Enum.Parse<Multiplied>(what), times: 2);

        Assert.Matches($@"too many {named}: .* \d+ MiB for them.* raise memory-mebibytes \(256 MiB\)", greedy.Refusal);
        Assert.InRange(greedy.Admitted, 500, 100_000);
        Assert.True(await node.ServeModestCallerAsync());
    }
}
