using System.Runtime.Versioning;
using System.Text.Json.Nodes;
using Paxos.Administration.Connections;
using Paxos.Administration.Tls;
using Paxos.Deployment.Resource;
using Paxos.Swarm.Rollout.Planning;

namespace Paxos.Swarm.Tests.Cli;

/// <summary>What the verbs decide about TLS and users. tests/swarm/tls.sh runs the nodes.</summary>
[SupportedOSPlatform("linux")]
[Trait("Area", "slow")]
public sealed class TlsCommandTests : IAsyncLifetime, IDisposable
{
    private const string RootVariable = "PAXOS_INITIAL_ROOT_PASSWORD_FILE";

    private static readonly TlsSpec Required = new() { Source = TlsSource.Operator };

    private static readonly TlsSpec Off = new() { Source = TlsSource.None };

    private readonly FakeDocker docker = new();
    private FakeClientNode client = null!;

    private TlsFolder Folder => new(Path.Combine(Path.GetDirectoryName(docker.Program)!, "paxos.tls"), TimeProvider.System);

    public async Task InitializeAsync() => client = await FakeClientNode.StartAsync();

    public async Task DisposeAsync() => await client.DisposeAsync();

    public void Dispose() => docker.Dispose();

    [Fact]
    public async Task A_node_gets_its_own_key_and_none_of_a_CA_a_user_or_another_node()
    {
        var stack = await GenerateAsync(Required with { ServerNames = ["orders.example.com"], ValidityDays = 30 });

        var acceptor = stack["services"]!["acceptor2"]!;
        Assert.Equal(
            ["nodes/acceptor2.crt", "nodes/acceptor2.key", "nodes-ca.crt", "server.crt", "server.key", "clients-ca.crt", "web-password"],
            acceptor["secrets"]!.AsArray().Select(secret =>
                Path.GetRelativePath(Folder.Root, (string)stack["secrets"]![(string)secret!["source"]!]!["file"]!)));
        Assert.Equal("/run/secrets/peer-key-file", (string?)acceptor["environment"]!["PAXOS_PEER_KEY_FILE"]);
        Assert.DoesNotContain("PAXOS_ALLOW_PLAIN", stack.ToJsonString(), StringComparison.Ordinal);
        var server = Folder.Server.Facts;
        Assert.Contains("orders.example.com", server.Profile.Hosts);
        Assert.Equal(30, (server.Validity.NotAfter - server.Validity.NotBefore).Days);
    }

    [Fact]
    public async Task Only_a_changed_file_gives_a_secret_another_name()
    {
        var tls = Required with { ServerNames = ["fd00:0:0::1"] };
        var before = (await GenerateAsync(tls))["secrets"]!.AsObject();
        File.WriteAllText(Folder.WebPasswordFile, "another");

        var after = (await GenerateAsync(tls))["secrets"]!.AsObject();

        Assert.StartsWith("paxos_web_", Assert.Single(after, secret => !before.ContainsKey(secret.Key)).Key, StringComparison.Ordinal);
    }

    [Fact]
    public async Task What_Swarm_cannot_have_is_refused_before_anything_is_written()
    {
        await AssertRefusedAsync("is CertManager.", "deploy", new() { Source = TlsSource.CertManager, IssuerRef = new() { Name = "c" } });
        await AssertRefusedAsync("It is Secrets.", "generate", new() { Source = TlsSource.Secrets, NodesSecret = "nodes" });
        await AssertRefusedAsync("spec.tls.serverSecret must not be set", "deploy", Required with { ServerSecret = "public" });
        await AssertRefusedAsync("no certificates to renew", "renew", new());
        await AssertRefusedAsync("There is no stack 'paxos'", "renew", Required);
        Assert.False(Folder.Exists);
    }

    [Theory]
    [InlineData("Off Off", "Optional", true)]
    [InlineData("Moving Off", "Optional", true)]
    [InlineData("Moving Required", "Optional", false)]
    [InlineData("Optional Required", "Required", false)]
    [InlineData("Moving Optional", "Off", true)]
    [InlineData("Moving Off", "Off", false)]
    public void Nodes_without_TLS_never_meet_nodes_that_demand_it(string running, string wanted, bool mustMove) =>
        Assert.Equal(mustMove, ServiceTls.MustMove(running.Split(' ').Select(Enum.Parse<TlsStage>), Enum.Parse<TlsStage>(wanted)));

    [Fact]
    public async Task Applications_get_time_to_change_in_both_directions()
    {
        docker.Run(FakeDocker.Documented(client.Port, Spec(new())));
        await AssertRefusedAsync("accepts only plaintext and the resource allows only TLS", "deploy", Required);
        Assert.False(Folder.Exists);

        await RunWithTlsAsync();
        await AssertRefusedAsync("accepts only TLS and the resource allows only plaintext", "deploy", Off);
    }

    [Fact]
    public async Task Scaling_with_an_older_file_does_not_switch_TLS_off()
    {
        await RunWithTlsAsync();

        await AssertRefusedAsync("would disable TLS or authentication", "scale learners=3 --allow-downtime", Off);
    }

    [Fact]
    public async Task An_edit_in_a_second_checkout_is_not_ignored()
    {
        var first = $"{Folder.Root}-of-the-first-checkout";
        await RunWithTlsAsync(labels => labels with { Folder = first });
        foreach (var file in Directory.GetFiles(Folder.Root, "*", SearchOption.AllDirectories))
        {
            var copy = Path.Combine(first, Path.GetRelativePath(Folder.Root, file));
            Directory.CreateDirectory(Path.GetDirectoryName(copy)!);
            File.Copy(file, copy);
        }

        Assert.DoesNotContain(first, (await GenerateAsync(Required)).ToJsonString(), StringComparison.Ordinal);
        File.WriteAllText(Folder.WebPasswordFile, "another");

        await AssertRefusedAsync($"has other certificates or passwords than '{first}'", "deploy", Required);
    }

    [Fact]
    public async Task A_lost_folder_is_not_made_again_and_the_status_does_without()
    {
        await RunWithTlsAsync(labels => labels with { Due = DateTimeOffset.UnixEpoch, EndWithAuthorities = false });
        Directory.Delete(Folder.Root, recursive: true);

        await AssertRefusedAsync("Name their folder with --tls-folder", "deploy --allow-downtime", Required);
        await AssertRefusedAsync($"tls create {Folder.Root} --cluster-name paxos", "generate", Required);
        var status = await CommandLine.RunAsync(docker.Program, "", "swarm", "status");

        Assert.False(Folder.Exists);
        Assert.Contains("TLS: required. The certificates are valid until 2", status.Output, StringComparison.Ordinal);
        Assert.Contains("Renew them: paxosctl swarm renew", status.Error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_status_names_the_CAs_when_a_renewal_would_not_help()
    {
        await RunWithTlsAsync(labels => labels with { Due = DateTimeOffset.UnixEpoch });

        var status = await CommandLine.RunAsync(docker.Program, "", "swarm", "status");

        Assert.Equal(3650, (Folder.Server.Facts.Validity.NotAfter - Folder.Server.Facts.Validity.NotBefore).Days);
        Assert.Contains($"paxosctl tls show {Folder.Root}", status.Error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_file_that_is_generated_beside_an_open_stack_keeps_it_open()
    {
        docker.Run(FakeDocker.Documented(client.Port, spec => spec with { Version = "0.8.0" }));

        var outcome = await RunAsync("generate", spec => spec with { Version = "0.9.0" });

        Assert.Contains("PAXOS_INSECURE", outcome.Output, StringComparison.Ordinal);
        Assert.False(Folder.Exists);
    }

    [Fact]
    public async Task A_generated_stack_is_listed_for_its_ports()
    {
        await GenerateAsync(Required);

        var known = new KnownStacks(name => name == "XDG_CONFIG_HOME" ? Path.GetDirectoryName(docker.Program) : null);
        Assert.Equal([Folder.Root], known.ListFolders([new("localhost", client.Port + 1)]));
    }

    [Fact]
    public async Task A_CA_that_the_nodes_do_not_trust_yet_is_not_rolled_out()
    {
        await RunWithTlsAsync();
        var folder = Folder;
        folder.Replace(folder.NodesAuthority, ReplacementStep.Trust, TlsFolder.DefaultLifetime);
        folder.Replace(folder.NodesAuthority, ReplacementStep.Issue, TlsFolder.DefaultLifetime);

        await AssertRefusedAsync("would not trust each other", "deploy", Required);
    }

    [Fact]
    public async Task A_renewal_that_is_refused_issues_nothing()
    {
        await RunWithTlsAsync();
        var serial = Folder.Node("learner1").Facts.Serial;

        await AssertRefusedAsync("differs from the stack in learner3.", "renew", Required,
            spec => spec with { Learners = spec.Learners with { Replicas = 3 } });
        await RunWithTlsAsync(labels => labels with { End = DateTimeOffset.UnixEpoch });
        await AssertRefusedAsync("expired at 1970", "renew", Required);

        Assert.Equal(serial, Folder.Node("learner1").Facts.Serial);
    }

    [Fact]
    public async Task A_password_that_nodes_would_refuse_stops_the_deployment_at_its_start()
    {
        await GenerateAsync(Required);
        File.WriteAllText(Path.Combine(Folder.Root, "root-password"), new string('é', 37) + "\r\n");

        await AssertRefusedAsync("root-password' has 74.", "deploy", Required, WithUsers);
    }

    [Fact]
    public async Task Client_nodes_of_a_new_stack_get_roots_password()
    {
        var outcome = await RunAsync("generate", spec => WithUsers(spec) with { Tls = Required });

        var stack = YamlJson.Read(outcome.Output).Single();
        var given = stack["services"]!.AsObject().Where(service => service.Value!["environment"]![RootVariable] is not null).ToList();
        Assert.Equal("client1 client2", string.Join(' ', given.Select(service => service.Key)));
        Assert.All(given, service =>
        {
            var mount = service.Value!["secrets"]!.AsArray()[^1]!;
            Assert.Equal($"/run/secrets/{mount["target"]}", (string?)service.Value["environment"]![RootVariable]);
            Assert.Equal(Path.Combine(Folder.Root, "root-password"), (string?)stack["secrets"]![(string)mount["source"]!]!["file"]);
        });
    }

    // A renewal lists all that differs, and stops before it calls a node.
    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task A_running_stack_neither_gains_nor_loses_roots_first_password(bool hasIt)
    {
        static ClusterSpec Change(ClusterSpec spec) => WithUsers(spec) with { Tls = Required };
        var stack = await GenerateAsync(Required);
        docker.Run(FakeDocker.Documented(client.Port, Change), change: service =>
        {
            var secrets = stack["services"]![service.Name]!["secrets"]!.AsArray()
                .Select(secret => new ServiceSecret((string)secret!["target"]!, (string)secret["source"]!, File: ""));
            ServiceSecret[] root = hasIt && service.Role == "client" ? [new("initial-root-password-file", "paxos_root_old", "")] : [];

            // An update of Docker changes the settings that depend on its version, which are not the resource's.
            var ofOtherEngine = service with { HealthCheck = new(TimeSpan.FromSeconds(30), StartInterval: null), LimitsLog = false };
            return ofOtherEngine.WithTls(TlsStage.Required, [.. secrets, .. root]).With("OTHER", "1");
        });

        var outcome = await RunAsync("renew", Change);

        Assert.Contains("differs from the stack in OTHER.", outcome.Error, StringComparison.Ordinal);
    }

    private static Func<ClusterSpec, ClusterSpec> Spec(TlsSpec tls) => spec => spec with { Tls = tls };

    private static ClusterSpec WithUsers(ClusterSpec spec) => spec with { Auth = new() { Enabled = true } };

    private Task<Outcome> RunAsync(string verb, Func<ClusterSpec, ClusterSpec> spec) =>
        CommandLine.RunAsync(docker.Program, "", ["swarm", .. verb.Split(' '), "-f", docker.WriteResource(client.Port, spec)]);

    private async Task<JsonNode> GenerateAsync(TlsSpec tls)
    {
        var outcome = await RunAsync("generate", Spec(tls));
        Assert.True(outcome.ExitCode == 0, outcome.Error);
        return YamlJson.Read(outcome.Output).Single();
    }

    private async Task RunWithTlsAsync(Func<CertificateLabels, CertificateLabels>? change = null)
    {
        var stack = await GenerateAsync(Required);
        docker.Run(FakeDocker.Documented(client.Port, Spec(Required)), change: service =>
        {
            var secrets = stack["services"]![service.Name]!["secrets"]!.AsArray()
                .Select(secret => new ServiceSecret((string)secret!["target"]!, (string)secret["source"]!, File: ""));
            var labels = CertificateLabels.Of(Folder, service.Name);
            return service.WithTls(TlsStage.Required, [.. secrets]) with { ServiceLabels = (change?.Invoke(labels) ?? labels).ToLabels() };
        });
    }

    private async Task AssertRefusedAsync(string words, string verb, TlsSpec tls, Func<ClusterSpec, ClusterSpec>? change = null)
    {
        var outcome = await RunAsync(verb, spec => Spec(tls)(change?.Invoke(spec) ?? spec));

        Assert.True(outcome.ExitCode != 0 && outcome.Error.Contains(words, StringComparison.Ordinal), outcome.Error);
        Assert.Empty(docker.Deployments);
    }
}
