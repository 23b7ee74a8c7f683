using System.Runtime.Versioning;
using Microsoft.Extensions.Time.Testing;
using Paxos.Administration.Tls;
using Paxos.Etcd.Tests.Transcripts;

namespace Paxos.Etcd.Tests.Commands;

[SupportedOSPlatform("linux")]
public sealed class TlsCommandTests : IDisposable
{
    private readonly string parent = Directory.CreateTempSubdirectory("paxos-tls-").FullName;

    private TlsFolder Folder => new(Path.Combine(parent, "my tls"), TimeProvider.System);

    public void Dispose() => Directory.Delete(parent, recursive: true);

    [Fact]
    public async Task Create_adds_only_what_is_missing_and_renew_keeps_the_names()
    {
        await RunAsync("create --cluster-name orders --node acceptor1 --node edge=client,learner --host DB.example.com,10.0.0.1");
        var before = Serials();

        await RunAsync("create --user alice --host db.example.com");
        await RunAsync("renew --due");
        Assert.Equal([Folder.User("alice").Facts.Serial], Serials().Except(before));

        await RunAsync("renew --node edge");
        Assert.Single(before.Except(Serials()));

        await RunAsync("renew --days 3650");
        Assert.Empty(before.Intersect(Serials()));
        Assert.Equal(["paxos://orders/acceptor/acceptor1"], Folder.Node("acceptor1").Facts.Profile.Uris);
        Assert.Equal(["paxos://orders/client/edge", "paxos://orders/learner/edge"], Folder.Node("edge").Facts.Profile.Uris);
        Assert.Equal(["localhost", "127.0.0.1", "::1", "db.example.com", "10.0.0.1"], Folder.Server.Facts.Profile.Hosts);
        Assert.Equal(Folder.ClientsAuthority.Trusted[0].Validity.NotAfter, Folder.Server.Facts.Validity.NotAfter);
        Assert.Equal(UnixFileMode.UserRead | UnixFileMode.UserWrite, File.GetUnixFileMode(Folder.Server.KeyFile));
    }

    [Fact]
    public async Task New_CAs_last_ten_years_and_their_certificates_as_long()
    {
        await RunAsync("create --node one --user alice");

        Assert.All(Folder.Pairs, pair =>
        {
            Assert.Equal(pair.Authority.Trusted[0].Validity.NotAfter, pair.Facts.Validity.NotAfter);
            Assert.Equal(3650, (pair.Facts.Validity.NotAfter - pair.Facts.Validity.NotBefore).Days);
        });
    }

    [Theory]
    [InlineData("", "my tls'\n")]
    [InlineData("--cluster-name orders", "my tls' --cluster-name orders\n")]
    public async Task A_new_folder_comes_with_the_options_of_its_nodes_and_of_paxosctl(string options, string nodeOptions)
    {
        string[] words = ["tls", "create", Folder.Root, .. $"--host *.example.com,::2 {options}".TrimEnd().Split(' ')];

        var outcome = await new PaxosctlProgram().RunAsync(words, "", lines: null);

        Assert.Contains($"  --tls-folder '{parent}/{nodeOptions}", outcome.Output, StringComparison.Ordinal);
        Assert.Contains($"[::2]:6001' --tls-folder '{Folder.Root}' status", outcome.Output, StringComparison.Ordinal);
    }

    // Nodes warn from the same day on.
    [Theory]
    [InlineData(6, 3650, false, false)]
    [InlineData(7, 3650, false, true)]
    [InlineData(1, 400, true, false)]
    [InlineData(7, 3000, true, true)]
    public async Task What_is_due_is_renewed_if_that_gives_it_time_and_else_its_CA_is_named(int age, int days, bool renews, bool warns)
    {
        var past = new FakeTimeProvider(DateTimeOffset.UtcNow.AddYears(-age));
        new TlsFolder(Folder.Root, past).Ensure(new("paxos", [("one", ["client"])], [], []) { Lifetime = TimeSpan.FromDays(days) });
        var before = Serials();

        var warnings = new[] { await RunAsync("renew --due"), await RunAsync("show") };

        Assert.Equal(renews ? [] : before, before.Intersect(Serials()));
        Assert.All(warnings, text => Assert.Equal(warns, text.Contains("--ca nodes --step trust", StringComparison.Ordinal)));
    }

    [Fact]
    public async Task A_CA_is_kept_when_all_that_it_issued_was_moved_away()
    {
        await RunAsync("create --node one");
        var authorities = Folder.Authorities.Select(authority => authority.Trusted[0].Fingerprint).ToList();
        Directory.GetFiles(Folder.Root, "*.crt", SearchOption.AllDirectories).ToList().ForEach(File.Delete);

        await RunAsync("create --node two");

        Assert.Equal(authorities, Folder.Authorities.Select(authority => authority.Trusted[0].Fingerprint));
    }

    [Theory]
    [InlineData("nodes", false)]
    [InlineData("clients", true)]
    public async Task Files_of_neighbouring_steps_of_a_replacement_trust_each_other(string name, bool isKeyLost)
    {
        await RunAsync("create --node one");
        var pair = name == "nodes" ? Folder.Node("one") : Folder.User("root");
        var first = pair.Facts;
        if (isKeyLost)
        {
            File.Delete(pair.Authority.SignerFile);
            Assert.Contains("--step trust", await RunAsync("renew", 1), StringComparison.Ordinal);
        }

        foreach (var (step, wrong) in new[] { ("trust", "issue"), ("issue", "drop"), ("drop", "trust") })
        {
            var certificate = pair.Facts;
            var trusted = Trusted();
            Assert.EndsWith($"--step {step}\n", await RunAsync($"renew --ca {name} --step {wrong}", 1), StringComparison.Ordinal);

            await RunAsync($"renew --ca {name} --step {step}");

            Assert.True(certificate.IsIssuedBy(Trusted()) && pair.Facts.IsIssuedBy(trusted), step);
        }

        Assert.False(first.IsIssuedBy(Trusted()));
        await RunAsync("show");

        string Trusted() => File.ReadAllText(pair.Authority.TrustFile);
    }

    [Fact]
    public async Task Lost_files_come_back_under_the_same_CA_and_another_cluster_is_refused()
    {
        await RunAsync("create --node one");
        var authority = Folder.NodesAuthority.Trusted[0].Pem;
        File.Delete(Folder.Server.KeyFile);
        Assert.Contains("server.crt' is without its key", await RunAsync("show", 1), StringComparison.Ordinal);
        File.Delete(Folder.NodesAuthority.TrustFile);

        Assert.Contains("of cluster paxos, not other", await RunAsync("create --cluster-name other", 1), StringComparison.Ordinal);
        await RunAsync("create");

        await RunAsync("show");
        Assert.Equal(authority, await File.ReadAllTextAsync(Folder.NodesAuthority.TrustFile));
    }

    [Theory]
    [InlineData("--node ../a", "It is '../a'")]
    [InlineData("--node a=aceptor", "Did you mean 'acceptor'")]
    [InlineData("--node a --node a=client", "given twice")]
    [InlineData("--user ../a", "It is '../a'")]
    [InlineData("--user alice:secret", "without a password")]
    [InlineData("--host db:6001", "without a port")]
    [InlineData("--host 10.0.0.256", "an IP address")]
    [InlineData("--days 0", "from 1 to 3650")]
    public async Task A_bad_name_creates_nothing(string options, string expected)
    {
        Assert.Contains(expected, await RunAsync($"create {options}", 2), StringComparison.Ordinal);
        Assert.Empty(Directory.GetFileSystemEntries(parent));
    }

    [Fact]
    public async Task A_folder_with_other_files_is_left_alone()
    {
        Directory.CreateDirectory(Folder.Root);
        await File.WriteAllTextAsync(Folder.Server.KeyFile, "somebody's");

        Assert.Contains("is left alone", await RunAsync("create", 1), StringComparison.Ordinal);
        Assert.Equal("somebody's", await File.ReadAllTextAsync(Assert.Single(Directory.GetFileSystemEntries(Folder.Root))));
    }

    private string[] Serials() => [.. Folder.Pairs.Select(pair => pair.Facts.Serial)];

    private async Task<string> RunAsync(string line, int exitCode = 0)
    {
        var outcome = await new PaxosctlProgram().RunAsync(["tls", .. line.Split(' '), Folder.Root], "", lines: null);
        Assert.True(outcome.ExitCode == exitCode, $"{line}: {outcome}");
        return outcome.Error;
    }
}
