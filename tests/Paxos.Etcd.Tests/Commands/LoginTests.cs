using System.Text;
using Paxos.Etcd.Tests.Servers;
using Paxos.Processes;

namespace Paxos.Etcd.Tests.Commands;

public sealed class LoginTests
{
    /// <summary>An etcd whose logins take no time.</summary>
    internal static Task<EtcdServer> StartEtcdAsync() => EtcdServer.StartAsync(command: [EtcdPrograms.Server, "--bcrypt-cost", "4"]);

    [Fact]
    public async Task A_password_is_one_line_of_standard_input_in_UTF8_and_the_rest_is_the_verbs()
    {
        await using var etcd = await StartEtcdAsync();

        Assert.Contains("passwords are different", await TypeAsync("user add root", "a\nb\n", Encoding.UTF8), StringComparison.Ordinal);
        Assert.Contains("empty password", await TypeAsync("user add root", "", Encoding.UTF8), StringComparison.Ordinal);
        Assert.Contains("UTF-8", await TypeAsync("user add root", "\uFEFFa\u010Ab\n", Encoding.BigEndianUnicode), StringComparison.Ordinal);
        Assert.Equal("User root created", await TypeAsync("user add root", "\uFEFFpão doce\r\npão doce\r\n", Encoding.UTF8));
        Assert.Matches("^Authentication Enabled.*warning: .*plaintext", await TypeAsync("auth enable", "", Encoding.UTF8));
        Assert.Equal("OK", await TypeAsync("--user root put a", "pão doce\nvalue", Encoding.UTF8));
        Assert.Equal(
            "a value", await RunningCommand.OutputOfAsync(etcd.Endpoint, "ETCDCTL_USER=root \"ETCDCTL_PASSWORD=pão doce\" get a"));

        async Task<string> TypeAsync(string line, string input, Encoding encoding)
        {
            await using var verb = new RunningCommand(etcd.Endpoint, line);
            await verb.TypeAsync(input, encoding);
            verb.CloseInput();
            return await verb.Output.ReadAsync() + await verb.Error.ReadAsync();
        }
    }

    [Fact]
    public async Task A_given_token_takes_the_place_of_a_login()
    {
        await using var node = await EtcdServer.StartForUsersAsync(isNode: true);
        await RunningCommand.OutputOfAsync(node.Endpoint, "user add root:secret");
        await RunningCommand.OutputOfAsync(node.Endpoint, "auth enable");
        using var connection = new Differential.EtcdConnection(node.Endpoint);
        await connection.SendAsync(new Node.Protos.Etcd.AuthenticateRequest { Name = "root", Password = "secret" });
        await using var forged = new RunningCommand(node.Endpoint, "--auth-jwt-token=forged get a");

        Assert.Equal("OK", await RunningCommand.OutputOfAsync(node.Endpoint, $"--auth-jwt-token={connection.Token} put a b"));
        Assert.Contains("invalid auth token", await forged.Error.ReadAsync(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_mirror_logs_in_when_users_are_switched_on_and_again_when_its_token_is_invalid()
    {
        await using var source = await StartEtcdAsync();
        await using var target = await StartEtcdAsync();
        await using var mirror = new RunningCommand(source.Endpoint, $"make-mirror {target.Endpoint} --dest-user root:secret");
        string[] changes = ["user add root:secret", "auth enable", "user passwd root --new-user-password secret"];

        foreach (var (key, change) in changes.Index())
        {
            await RunningCommand.OutputOfAsync(target.Endpoint, $"--user root:secret {change}");
            await RunningCommand.OutputOfAsync(source.Endpoint, $"put {key} copied");
            await using var watch = new RunningCommand(target.Endpoint, $"--user root:secret watch {key} --rev 1");

            Assert.Equal($"PUT {key} copied", await watch.Output.ReadAsync(3));
        }
    }
}
