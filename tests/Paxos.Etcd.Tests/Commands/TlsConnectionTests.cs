using System.Text;
using Paxos.Administration.Connections;
using Paxos.Administration.Security;
using Paxos.Deployment.Certificates;

namespace Paxos.Etcd.Tests.Commands;

/// <summary>paxosctl's options for TLS at a real node. In a line, ~ stands for the folder of the certificates.</summary>
public sealed class TlsConnectionTests(SecuredNode node) : IClassFixture<SecuredNode>
{
    private const string Trust = "--cacert ~/clients-ca.crt";

    [Theory]
    [InlineData(0, "OK", $"{Trust} put a 1 --cert ~/users/root.crt --key ~/users/root.key")]
    [InlineData(0, "colour", $"{Trust} --cert ~/users/root.crt --key ~/users/root.key write blue --key colour")]
    [InlineData(0, "colour", $"write blue --key colour {Trust} --cert ~/users/root.crt --key-file ~/users/root.key")]
    [InlineData(0, "OK", "ETCDCTL_CACERT=~/clients-ca.crt ETCDCTL_DIAL_TIMEOUT=60s put a 1")]
    [InlineData(0, "OK", $"ETCDCTL_CACERT=~/missing {Trust} put a 1")]
    [InlineData(0, "OK", $"ETCDCTL_ENDPOINTS=other:2379 ETCDCTL_CERT=~/missing {Trust} put a 1")]
    [InlineData(0, "OK", "--tls-folder ~ put a 1")]
    [InlineData(0, "certificate CN=root", "--debug write blue --tls-folder ~")]
    [InlineData(128, "'~/users' has no clients-ca.crt", "--tls-folder ~/users get a")]
    [InlineData(0, "OK", "--insecure-skip-tls-verify put a 1")]
    [InlineData(0, "is healthy", $"{Trust} endpoint health --cluster")]
    [InlineData(1, "perhaps it wants TLS: --tls-folder, --cacert or https://. Nothing was written.", "put a 1")]
    [InlineData(1, "root is not in --cacert '~/nodes-ca.crt'", "--cacert ~/nodes-ca.crt put a 1")]
    [InlineData(1, "root is not in the system's CAs", "--insecure-transport=false put a 1")]
    [InlineData(1, "is not for clients", $"{Trust} --cert ~/server.crt --key ~/server.key put a 1")]
    [InlineData(1, "which is not in --cacert", $"{Trust} --cert ~/operator.crt --key ~/operator.key put a 1")]
    [InlineData(128, "--cert needs --key FILE", "--cert ~/server.crt get a")]
    [InlineData(128, "--password needs --user", "--password p get a")]
    [InlineData(128, "is not the key of --cert", "--cert ~/server.crt --key ~/operator.key get a")]
    [InlineData(128, "It has a key only", "--cert ~/server.key --key ~/server.crt get a")]
    [InlineData(128, "ETCDCTL_CACERT '~/missing' cannot be read", "ETCDCTL_CACERT=~/missing get a")]
    [InlineData(128, "ETCDCTL_DIAL_TIMEOUT: --dial-timeout must be", "ETCDCTL_DIAL_TIMEOUT=soon get a")]
    [InlineData(128, "at most 1 MiB", "--cacert /dev/zero get a")]
    public async Task Options_connect_or_say_what_is_wrong(int exitCode, string expected, string line)
    {
        var (code, text) = await RunAsync(line);

        Assert.Contains(expected, text, StringComparison.Ordinal);
        Assert.Equal(exitCode, code);
    }

    [Theory]
    [InlineData(-2, "(CN=alice) expired at")]
    [InlineData(2, "(CN=alice) is not valid before")]
    public async Task A_certificate_outside_its_validity_is_named_also_from_a_file_in_UTF16(int days, string expected)
    {
        var pair = Issue(days);
        var text = (pair.Certificate + pair.Key).ReplaceLineEndings("\r\n");
        await File.WriteAllTextAsync(Path.Combine(node.Folder.Root, "alice.pem"), text, Encoding.Unicode);

        Assert.Contains(expected, (await RunAsync($"{Trust} --cert ~/alice.pem --key ~/alice.pem get a")).Text, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("localhost:6001,127.0.0.1:6002", true)]
    [InlineData("localhost:2379", false)]
    [InlineData("localhost:6001,other:6001", false)]
    public void The_files_of_a_local_cluster_are_found_for_its_ports_only(string endpoints, bool isFound) =>
        Assert.Equal(isFound ? node.Folder.FilesOfRoot : null, node.Discovery.FindFiles(Endpoint.ParseList(endpoints)));

    [Fact]
    public async Task A_server_without_the_name_is_refused()
    {
        var failure = await Assert.ThrowsAnyAsync<Exception>(() => CallAsync(node.Folder.ConnectAs("root", "db.example.com")));

        Assert.Contains("is for localhost, 127.0.0.1, ::1, not for db.example.com", failure.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_new_connection_takes_a_renewed_pair_and_never_half_of_one()
    {
        var files = node.Folder.User("alice");
        var expired = Issue(-2);
        var renewed = Issue(0);
        SecretFile.WriteAll((files.CertificateFile, expired.Certificate), (files.KeyFile, expired.Key));
        var tls = node.Folder.ConnectAs("alice");

        SecretFile.WriteAll((files.CertificateFile, renewed.Certificate));
        Assert.Contains("expired at", (await Assert.ThrowsAnyAsync<Exception>(() => CallAsync(tls))).Message, StringComparison.Ordinal);

        SecretFile.WriteAll((files.KeyFile, renewed.Key));
        await CallAsync(tls);
        Assert.Equal(renewed.Facts.Serial, tls.Certificate!.Serial);
    }

    private CertificatePair Issue(int startDays) => node.Folder.ClientsAuthority.Open(node.Folder.ClientsAuthority.SignerFile)
        .Issue(CertificateProfile.User("alice"), Validity.From(DateTimeOffset.UtcNow.AddDays(startDays), TimeSpan.FromDays(1)));

    private async Task CallAsync(ClientTls tls)
    {
        using var connection = new StoreConnection(Endpoint.ParseList(node.Endpoint, new(tls)), TimeLimits.Procedure);
        await connection.CallAsync(Effect.None, (channel, options) => channel.Node.StatusAsync(new(), options), CancellationToken.None);
    }

    private async Task<(int ExitCode, string Text)> RunAsync(string line)
    {
        await using var verb = new RunningCommand(node.Endpoint, line.Replace("~", node.Folder.Root, StringComparison.Ordinal));
        var text = await verb.Output.ReadAsync() + await verb.Error.ReadAsync();
        return (await verb.ExitAsync(), text.Replace(node.Folder.Root, "~", StringComparison.Ordinal));
    }
}
