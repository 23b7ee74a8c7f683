using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Grpc.Net.Client;
using Paxos.Etcd.Tests.Transcripts;
using Paxos.Processes;

namespace Paxos.Etcd.Tests.Replicas;

/// <summary>A source or a replica, as its administrator sees it through paxosctl.</summary>
internal abstract class Site : IAsyncDisposable
{
    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(100);

    public abstract IReadOnlyList<int> Ports { get; }

    /// <summary>Null for plaintext.</summary>
    public abstract ClusterTls? Tls { get; }

    /// <summary>NAME:PASSWORD for the commands that name no user.</summary>
    public string? Login { get; set; }

    public string Urls => string.Join(',', Ports.Select(UrlOf));

    public abstract Task<string> EvidenceAsync();

    public abstract ValueTask DisposeAsync();

    /// <summary>To one member, without TLS.</summary>
    public GrpcChannel OpenChannel(int? port = null) => GrpcChannel.ForAddress(
        UrlOf(port ?? Ports[0]), new() { HttpHandler = new SocketsHttpHandler { UseProxy = false }, DisposeHttpClient = true });

    public Task<Outcome> TryAsync(string line, string input = "", int? port = null)
    {
        var command = new Transcripts.Command(line, input);
        List<string> options = ["--endpoints", port is { } only ? UrlOf(only) : Urls];
        if (Tls?.Files is { } files)
        {
            var root = files.User("root");
            options.AddRange("--cacert", files.ClientsAuthority.TrustFile, "--cert", root.CertificateFile, "--key", root.KeyFile);
        }

        if (Login is not null && !command.Words().Contains("--user"))
        {
            options.AddRange("--user", Login);
        }

        return new PaxosctlProgram().RunAsync([.. options, .. command.Words()], input, command.Lines);
    }

    /// <summary>Runs commands that must succeed, and returns the output of the last.</summary>
    public async Task<string> RunAsync(params string[] lines)
    {
        var output = "";
        foreach (var line in lines)
        {
            var outcome = await TryAsync(line);
            if (outcome.ExitCode != 0)
            {
                Assert.Fail($"'{line[..Math.Min(line.Length, 200)]}' failed: {outcome.Error}{await EvidenceAsync()}");
            }

            output = outcome.Output.Trim();
        }

        return output;
    }

    public async Task AssertRefusesAsync(string line, string pattern)
    {
        var outcome = await TryAsync(line);
        Assert.True(outcome.ExitCode != 0, $"'{line}' succeeded: {outcome.Output}");
        Assert.True(Regex.IsMatch(outcome.Output + outcome.Error, pattern), $"'{line}' lacks '{pattern}': {outcome.Error}");
    }

    public Task UntilSucceedsAsync(string line) => UntilAsync(line, "succeeds", outcome => outcome.ExitCode == 0);

    public Task UntilRefusesAsync(string line, string pattern) =>
        UntilAsync(line, $"says '{pattern}'", outcome => outcome.ExitCode != 0 && Regex.IsMatch(outcome.Error, pattern));

    /// <summary>Waits for a state of the replication, and returns the status.</summary>
    public async Task<JsonNode> UntilStateAsync(string state)
    {
        var outcome = await UntilAsync(
            "replica status -w json", $"says {state}", it => it.Output.Length > 0 && $"{JsonNode.Parse(it.Output)!["state"]}" == state);
        var status = JsonNode.Parse(outcome.Output)!;
        Assert.Equal((bool)status["healthy"]! ? 0 : 1, outcome.ExitCode);
        return status;
    }

    public Task<string> GetAsync(string key) => RunAsync($"get {key} --print-value-only");

    public async Task<string> GrantAsync(int seconds) => (await RunAsync($"lease grant {seconds}")).Split(' ')[1];

    public async Task<long> RevisionAsync() => (long)JsonNode.Parse(await RunAsync("get none -w json"))!["header"]!["revision"]!;

    /// <summary>The revision, and every key with its value, revisions, version and lease.</summary>
    public async Task<string> DumpAsync(string options = "")
    {
        var range = JsonNode.Parse(await RunAsync($"get \"\" --from-key -w json {options}"))!;
        return $"{range["header"]!["revision"]} {range["kvs"]?.ToJsonString()}";
    }

    public async Task AssertEqualsAsync(Site source) => Assert.Equal(await source.DumpAsync(), await DumpAsync());

    public async Task EnableUsersAsync()
    {
        await RunAsync("role add root", "user add root:top", "user grant-role root root", "auth enable");
        Login = "root:top";
    }

    protected string UrlOf(int port) => $"{(Tls is null ? "http" : "https")}://127.0.0.1:{port}";

    private async Task<Outcome> UntilAsync(string line, string what, Func<Outcome, bool> holds)
    {
        Outcome? last = null;
        await Wait.UntilAsync(
            $"'{line}' {what}",
            async () => holds(last = await TryAsync(line)),
            interval: PollInterval,
            evidence: async () => $"{last!.Output}{last.Error}{await EvidenceAsync()}");
        return last!;
    }
}
