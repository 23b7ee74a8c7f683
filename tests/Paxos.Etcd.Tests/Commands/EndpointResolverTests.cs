using System.CommandLine;
using Paxos.Cli.CommandLine;
using Paxos.Cli.Commands;
using Paxos.Cli.Security;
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
        var resolver = new EndpointResolver(environment, globals, new PlainLocalCluster(isLocalRunning));
        var parsed = root.Parse(line);

        var (endpoints, _) = await resolver.ResolveAsync(parsed, resolver.FindNamed(parsed), CancellationToken.None);

        var credentials = endpoints[0].Settings.Credentials;
        Assert.Equal(expected, $"{endpoints[0]} {credentials?.User}:{credentials?.Password}");
    }

    private sealed record PlainLocalCluster(bool IsRunning) : ILocalDiscovery
    {
        public ConnectionFiles? FindFiles(IReadOnlyList<Endpoint> endpoints) => null;
    }
}
