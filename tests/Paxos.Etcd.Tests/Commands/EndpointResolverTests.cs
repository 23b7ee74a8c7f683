using System.CommandLine;
using Paxos.Administration.Connections;
using Paxos.Administration.Security;
using Paxos.Cli.CommandLine;
using Paxos.Cli.Commands;
using Paxos.Cli.Streams;

namespace Paxos.Etcd.Tests.Commands;

/// <summary>Which cluster gets whose password. Nothing is dialled.</summary>
public sealed class EndpointResolverTests : IDisposable
{
    private readonly string home = Directory.CreateTempSubdirectory("paxos-home-").FullName;

    public void Dispose() => Directory.Delete(home, recursive: true);

    [Theory]
    [InlineData("paxosctl", "", false, "saved:1 billing:hunter2")]
    [InlineData("paxosctl", "--user alice:a:b", false, "saved:1 alice:a:b")]
    [InlineData("paxosctl", "", true, "localhost:6001 :")]
    [InlineData("paxosctl", "--endpoints other:1", false, "other:1 :")]
    [InlineData("paxosctl", "--endpoints etcd:1", false, "etcd:1 carol:exported")]
    [InlineData("paxosctl", "--endpoints etcd:1 --user alice:own", false, "etcd:1 alice:own")]
    [InlineData("etcdctl", "", false, "https://etcd:1 carol:exported")]
    public async Task A_password_goes_only_to_its_own_cluster(string program, string line, bool isLocalRunning, string expected)
    {
        new SavedConnection(Path.Combine(home, "paxos"), "orders").Save(
            new Dictionary<string, string> { ["endpoints"] = "saved:1", ["username"] = "billing", ["password"] = "hunter2\n" });
        var variables = new Dictionary<string, string>
        {
            ["XDG_CONFIG_HOME"] = home,
            ["ETCDCTL_ENDPOINTS"] = "https://etcd:1",
            ["ETCDCTL_USER"] = "carol",
            ["ETCDCTL_PASSWORD"] = "exported",
        };

        var endpoints = await ResolveAsync(program, line, variables, new PlainLocalCluster(isLocalRunning, []));

        var credentials = endpoints[0].Settings.Credentials;
        Assert.Equal(expected, $"{endpoints[0]} {credentials?.User}:{credentials?.Password}");
    }

    [Theory]
    [InlineData("etcdctl", false, "127.0.0.1:2379")]
    [InlineData("etcdctl", false, "127.0.0.1:2379", 2379, 6001)]
    [InlineData("etcdctl", false, "localhost:6001,localhost:6002", 6001)]
    [InlineData("etcdctl", true, "localhost:6001,localhost:6002", 2379, 6001)]
    [InlineData("paxosctl", false, "localhost:6001,localhost:6002", 2379)]
    public async Task Only_etcdctl_finds_etcds_port(string program, bool isLocalRunning, string expected, params int[] ports)
    {
        var endpoints = await ResolveAsync(program, "", new() { ["XDG_CONFIG_HOME"] = home }, new PlainLocalCluster(isLocalRunning, ports));

        Assert.Equal(expected, string.Join(',', endpoints));
    }

    private static async Task<IReadOnlyList<Endpoint>> ResolveAsync(
        string program, string line, Dictionary<string, string> variables, PlainLocalCluster local)
    {
        var environment = new CommandEnvironment
        {
            Input = Stream.Null,
            Output = TextWriter.Null,
            Error = TextWriter.Null,
            ProgramPath = program,
            ReadVariable = variables.GetValueOrDefault,
        };
        var globals = new GlobalOptions();
        var root = new RootCommand();
        globals.All.ToList().ForEach(root.Add);
        var resolver = new EndpointResolver(environment, globals, local, (_, _, _, _) => throw new NotSupportedException());
        var parsed = root.Parse(line);
        var (endpoints, _) = await resolver.ResolveAsync(parsed, resolver.FindNamed(parsed), CancellationToken.None);
        return endpoints;
    }

    private sealed record PlainLocalCluster(bool IsRunning, int[] Ports) : ILocalDiscovery
    {
        public bool IsListening(int port) => Ports.Contains(port);

        public ConnectionFiles? FindFiles(IReadOnlyList<Endpoint> endpoints) => null;
    }
}
