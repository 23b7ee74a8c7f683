using Paxos.Etcd.Tests.Servers;

namespace Paxos.Etcd.Tests.Transcripts;

/// <summary>One of our nodes at revision 5, with keys, a lease, a user and a role.</summary>
public sealed class FilledNode : IAsyncLifetime
{
    /// <summary>Stands for <see cref="Lease"/> in a command, as <c>{self}</c> does for the endpoint.</summary>
    public const string LeaseMark = "{lease}";

    // Only 'txn' reads it.
    private const string Input = "\nget a\ndel nothing\n\n\n";

    private PaxosServer server = null!;

    public string Endpoint => server.Endpoint;

    public string Lease { get; private set; } = "";

    internal static PaxosctlProgram Ours { get; } = new("etcdctl");

    public async Task InitializeAsync()
    {
        server = await PaxosServer.StartAsync();
        Lease = (await SayAsync("lease grant 3600")).Split(' ')[1];
        string[] writes =
        [
            "put a 1", "put a é<\t", $"put ab 2 --lease={LeaseMark}", "put b 3", "user add alice --no-password", "role add readers",
            "role grant-permission readers read a --prefix", "user grant-role alice readers",
        ];
        foreach (var write in writes)
        {
            await SayAsync(write);
        }
    }

    public async Task DisposeAsync() => await server.DisposeAsync();

    /// <summary>The output of a command of our etcdctl, which must succeed.</summary>
    public async Task<string> SayAsync(string command)
    {
        var outcome = await RunAsync(Ours, command);
        Assert.True(outcome.ExitCode == 0, outcome.Error);
        return outcome.Output;
    }

    internal Task<Outcome> RunAsync(IProgram program, string command)
    {
        var line = command.Replace(LeaseMark, Lease, StringComparison.Ordinal).Replace("{self}", Endpoint, StringComparison.Ordinal);
        return program.RunAsync(["--endpoints", Endpoint, .. line.Split(' ')], Input, lines: null);
    }
}
