using Paxos.Administration.Tls;
using Paxos.Cli.Local;
using Paxos.Cli.Streams;
using Paxos.Etcd.Tests.Servers;

namespace Paxos.Etcd.Tests.Commands;

/// <summary>One node on free ports, started as <c>local up --tls</c> starts it.</summary>
public sealed class SecuredNode : IAsyncLifetime
{
    private readonly string checkout = ServerFolder.Create();
    private readonly LocalDirectory directory;
    private readonly LocalCluster cluster;

    public SecuredNode()
    {
        directory = new(Path.Combine(checkout, ".paxos"), [Place]);
        var quiet = new CommandEnvironment
        {
            Input = Stream.Null,
            Output = TextWriter.Null,
            Error = TextWriter.Null,
            ProgramPath = Path.Combine(checkout, "paxosctl"),
            ReadVariable = _ => null,
        };
        Discovery = new(quiet);
        cluster = new([Place], directory, new NodeProcesses(NodeUnderTest.Path, directory), quiet);
    }

    public string Endpoint => $"localhost:{Place.ClientPort}";

    internal LocalNode Place { get; } = PaxosServer.Place(1) with { Name = "client1" };

    internal LocalDiscovery Discovery { get; }

    internal TlsFolder Folder => directory.Tls!;

    public async Task InitializeAsync()
    {
        directory.Lock().Dispose();
        LocalTls.Prepare(directory, [Place], usesTls: true);
        var report = await cluster.UpAsync(TimeLimits.Procedure, CancellationToken.None);
        Assert.True(report.Failures.Count == 0, string.Join('\n', directory.LogTail(Place)));
    }

    public async Task DisposeAsync()
    {
        await cluster.DownAsync(TimeLimits.Procedure);
        Directory.Delete(checkout, recursive: true);
    }
}
