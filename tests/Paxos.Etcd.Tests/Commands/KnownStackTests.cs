using Paxos.Administration.Connections;
using Paxos.Administration.Tls;
using Paxos.Cli;
using Paxos.Cli.Streams;

namespace Paxos.Etcd.Tests.Commands;

/// <summary>Which server gets the credentials of a stack that was deployed from this machine. A real node stands for the stack.</summary>
public sealed class KnownStackTests(SecuredNode node) : IClassFixture<SecuredNode>, IDisposable
{
    private readonly string home = Directory.CreateTempSubdirectory("paxos-home-").FullName;

    private KnownStacks Known => new(ReadVariable);

    private int Port => node.Place.ClientPort!.Value;

    public void Dispose() => Directory.Delete(home, recursive: true);

    [Fact]
    public async Task A_stack_is_called_as_root_although_a_later_one_was_generated_for_its_port()
    {
        Known.Add(node.Folder.Root, [Port]);
        Known.Add(CreateFolder("later"), [Port]);

        var text = await RunAsync($"localhost {Port} --debug --timeout 60s put a 1");

        Assert.Contains("certificate CN=root", text, StringComparison.Ordinal);
        Assert.EndsWith("OK\n", text, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("--cacert ~/clients-ca.crt")]
    [InlineData("--insecure-skip-tls-verify")]
    public async Task Who_names_the_trust_gets_no_identity_from_a_stack(string options)
    {
        Known.Add(node.Folder.Root, [Port]);

        var text = await RunAsync($"--endpoints {node.Endpoint} {options} --debug get a");

        Assert.Contains("certificate none", text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Another_server_on_the_port_of_a_removed_stack_gets_nothing()
    {
        var folder = CreateFolder("removed");

        // The web port has a certificate of another CA, and nothing listens on the last port.
        foreach (var port in new[] { Port, node.Place.WebPort, FreePorts.Take() })
        {
            Assert.Null(await KnownStacks.FindFilesAsync([folder], [new("localhost", port)], CancellationToken.None));
        }
    }

    [Fact]
    public async Task A_port_that_a_stack_has_on_another_host_is_explained()
    {
        var port = FreePorts.Take();
        Known.Add(CreateFolder("elsewhere"), [port]);

        Assert.Contains("use --endpoints swarm://NAME", await RunAsync($"localhost {port} --timeout 1s get a"), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("localhost:6001,localhost:6002", true)]
    [InlineData("https://127.0.0.1:6003", true)]
    [InlineData("http://localhost:6002", false)]
    [InlineData("localhost:600", false)]
    [InlineData("localhost:6002,other:6002", false)]
    public void Only_a_stacks_own_ports_on_this_machine_are_asked(string endpoints, bool isAsked)
    {
        var folder = CreateFolder("my orders");
        Known.Add(folder, [6002, 6003]);

        Assert.Equal(isAsked ? [folder] : [], Known.ListFolders(Endpoint.ParseList(endpoints)));
    }

    [Fact]
    public void The_list_is_bounded_and_forgets_folders_that_are_gone()
    {
        var folders = Enumerable.Range(0, 10).Select(number => CreateFolder($"stack{number}")).ToList();
        folders.ForEach(folder => Known.Add(folder, [6001]));
        Known.Add(folders[8], [6001]);
        Directory.Delete(folders[9], recursive: true);

        Assert.Equal(folders[2..9].AsEnumerable().Reverse(), Known.ListFolders(Endpoint.Defaults));
    }

    private string? ReadVariable(string name) => name == "HOME" ? home : null;

    private string CreateFolder(string name)
    {
        var folder = new TlsFolder(Path.Combine(home, name), TimeProvider.System);
        folder.Ensure(new("paxos", [], [], []));
        return folder.Root;
    }

    private async Task<string> RunAsync(string line)
    {
        using var text = new StringWriter { NewLine = "\n" };
        var environment = new CommandEnvironment { Input = Stream.Null, Output = text, Error = text, ReadVariable = ReadVariable };
        await new Paxosctl(environment).RunAsync(
            line.Replace("~", node.Folder.Root, StringComparison.Ordinal).Split(' '), CancellationToken.None);
        return text.ToString();
    }
}
