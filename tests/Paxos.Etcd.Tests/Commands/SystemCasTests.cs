using Paxos.Administration.Tls;
using Paxos.Cli;
using Paxos.Cli.Streams;
using Paxos.Etcd.Tests.Servers;
using Paxos.Processes;

namespace Paxos.Etcd.Tests.Commands;

public sealed class SystemCasTests : IDisposable
{
    private readonly TlsFolder folder = new(Directory.CreateTempSubdirectory("paxos-cas-").FullName, TimeProvider.System);

    public SystemCasTests() => folder.Ensure(new TlsRequest("orders", [], [], []));

    public void Dispose() => Directory.Delete(folder.Root, recursive: true);

    [Theory]
    [InlineData(true, "get a --cacert CA")]
    [InlineData(true, "get a --insecure-skip-tls-verify")]
    [InlineData(false, "get a")]
    [InlineData(false, "make-mirror https://127.0.0.1:1 --cacert CA")]
    [InlineData(false, "make-mirror https://127.0.0.1:1 --dest-cacert CA")]
    [InlineData(false, "backup list --cacert CA")]
    public async Task They_are_skipped_only_where_no_server_can_need_them(bool expected, string command)
    {
        var isSkipped = false;
        var environment = new CommandEnvironment
        {
            Input = Stream.Null,
            Output = TextWriter.Null,
            Error = TextWriter.Null,
            ReadVariable = _ => null,
            SkipSystemCas = () => isSkipped = true,
        };
        var words = command.Split(' ').Select(word => word == "CA" ? folder.ClientsAuthority.TrustFile : word);

        await new Paxosctl(environment).RunAsync([$"--endpoints=https://127.0.0.1:{FreePorts.Take()}", .. words], CancellationToken.None);

        Assert.Equal(expected, isSkipped);
    }

    [Fact]
    public async Task A_program_that_a_command_starts_gets_the_variables_as_they_were()
    {
        await using var etcd = await EtcdServer.StartAsync();

        var output = await Command.RunAsync(folder.Root, "env",
        [
            "-u", "SSL_CERT_DIR", "SSL_CERT_FILE=/own.pem", Path.Combine(AppContext.BaseDirectory, "paxosctl"), "--timeout=60s",
            $"--endpoints=http://{etcd.Endpoint}", $"--cacert={folder.ClientsAuthority.TrustFile}", "lock", "l", "--", "env",
        ]);

        Assert.Equal(["SSL_CERT_FILE=/own.pem"], output.Split('\n').Where(line => line.StartsWith("SSL_CERT_", StringComparison.Ordinal)));
    }
}
