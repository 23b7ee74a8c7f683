using Xunit.Abstractions;

namespace Paxos.Node.Tests.Processes.SmallRequests;

/// <summary>The small requests that cost the most, from a thousand callers at once, and then a mix of all kinds.</summary>
[Collection(ProcessCollection.Name)]
[Trait("Area", "node")]
public sealed class SmallRequestTests(ITestOutputHelper output)
{
    private static string[] Phases => Environment.GetEnvironmentVariable(Phase.Variable) is { Length: > 0 } named
        ? named.Split(',')
        : ["queue:grpc:polite", "txn-large-gets:any:polite", "lease-keys:streams:polite", "mix:any:rude"];

    [Fact]
    public Task Combined_nodes_serve_a_thousand_callers_within_their_memory() =>
        new Trial(Layout.Combined, TestRun.Seed, output).RunAsync(Phases);

    [Fact]
    public Task Separate_roles_serve_a_thousand_callers_within_their_memory() =>
        new Trial(Layout.Separate, TestRun.Seed, output).RunAsync(Phases);
}
