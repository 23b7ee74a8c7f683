using System.Runtime.Versioning;
using Paxos.ControlPlane.Client;
using Paxos.Deployment.Certificates;
using Paxos.Operator.Tests.Planning;

namespace Paxos.Operator.Tests.Cli;

[SupportedOSPlatform("linux")]
[Trait("Area", "kubernetes")]
public sealed class ConnectCommandTests
{
    [Fact]
    public async Task A_users_files_replace_those_before_and_disconnect_deletes_them()
    {
        await using var staged = await SecuredAsync();
        var folder = Path.Combine(staged.Folder, ".config", "paxos", "paxos");

        var billing = await RunAsync(staged, "connect paxos -n prod --user billing");
        Golden.Check("Paxos.Operator.Tests/Cli/connect.txt", staged.Steady(billing.Output));
        Assert.Equal("hunter2\n", await File.ReadAllTextAsync(Path.Combine(folder, "password")));
        Assert.Equal(UnixFileMode.UserRead | UnixFileMode.UserWrite, File.GetUnixFileMode(Path.Combine(folder, "password")));

        staged.Proxy.Faults.ForgetRequests();
        await RunAsync(staged, "connect paxos -n prod --user reports --endpoints db.example.com:2379");
        Assert.Single(staged.Proxy.Faults.Requests, request => request.Resource == "secrets");
        Assert.Equal(["ca.crt", "endpoints", "tls.crt", "tls.key"], Directory.GetFiles(folder).Select(Path.GetFileName).Order());
        Assert.Equal("https://db.example.com:2379", await File.ReadAllTextAsync(Path.Combine(folder, "endpoints")));

        await RunAsync(staged, "disconnect paxos");
        Assert.Empty(Directory.GetFileSystemEntries(Path.GetDirectoryName(folder)!));
    }

    [Theory]
    [InlineData("", false, 2, "root, billing, reports. It is missing.")]
    [InlineData(" --user biling", false, 2, "Did you mean 'billing'")]
    [InlineData(" --user root", false, 1, "There is no Secret 'paxos-root'")]
    [InlineData(" --user billing", true, 1, "denies permission to read the Secret 'billing-etcd'")]
    public async Task A_refusal_saves_nothing(string options, bool isForbidden, int exitCode, string expected)
    {
        await using var staged = await SecuredAsync();
        staged.Proxy.Faults.Answer(request => isForbidden && request.Resource == "secrets", 403);

        var run = await RunAsync(staged, $"connect paxos -n prod{options}");

        Assert.Contains(expected, run.Error, StringComparison.Ordinal);
        Assert.Equal(exitCode, run.ExitCode);
        Assert.Empty(Directory.GetDirectories(staged.Folder));
    }

    [Fact]
    public async Task Status_names_the_users_to_connect_as_and_reads_no_secret()
    {
        await using var staged = await SecuredAsync();

        var run = await RunAsync(staged, "status paxos -n prod");

        Assert.Matches("TLS +source Operator, clients Optional\n(.*\n)?USERS +root, billing, reports\n", run.Output);
        Assert.DoesNotContain(staged.Proxy.Faults.Requests, request => request.Resource == "secrets");
    }

    [Fact]
    public async Task A_generated_password_comes_from_the_users_Secret()
    {
        await using var staged = await SecuredAsync();
        await staged.Api.MergeAsync(Kind.Cluster, "paxos", """{"spec": {"auth": {"users": [{"name": "reports"}]}}}""");
        await staged.Api.MergeAsync(Kind.Secret, "paxos-user-reports", """{"stringData": {"password": "generated"}}""");

        await RunAsync(staged, "connect paxos -n prod --user reports");

        Assert.Equal("generated", await File.ReadAllTextAsync(Path.Combine(staged.Folder, ".config", "paxos", "paxos", "password")));
    }

    private static async Task<StagedCluster> SecuredAsync()
    {
        var staged = await StagedCluster.CreateAsync(SimulatedClusters.Settled());
        await staged.Api.MergeAsync(Kind.Cluster, "paxos", """
            {"spec": {"version": "0.8.0", "tls": {"source": "Operator", "clients": "Optional"}, "auth": {"enabled": true, "users": [
              {"name": "billing", "passwordSecret": {"name": "billing-etcd", "key": "word"}}, {"name": "reports", "certificate": true}]}}}
            """);
        var validity = Validity.From(staged.Now, TimeSpan.FromDays(1));
        var authority = CertificateAuthority.Create("clients", validity);
        var pair = authority.Issue(CertificateProfile.User("reports"), validity);
        await staged.AddSecretAsync("paxos-trust", ("ca.crt", authority.Certificate));
        await staged.AddSecretAsync("billing-etcd", ("word", "\uFEFFhunter2\r\n"));
        await staged.AddSecretAsync(
            "paxos-user-reports", ("ca.crt", authority.Certificate), ("tls.crt", pair.Certificate), ("tls.key", pair.Key));
        return staged;
    }

    private static Task<CommandLine> RunAsync(StagedCluster staged, string line) => CommandLine.RunAsync(
        "kubectl-paxos",
        new() { ["KUBECONFIG"] = staged.Kubeconfig, ["HOME"] = staged.Folder },
        time: null,
        [.. line.Split(' ').Select(word => word == "prod" ? staged.Namespace : word)]);
}
