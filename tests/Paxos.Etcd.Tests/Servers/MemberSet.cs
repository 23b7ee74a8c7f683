using System.Text.Json.Nodes;
using Paxos.Etcd.Tests.Transcripts;
using Paxos.Processes;

namespace Paxos.Etcd.Tests.Servers;

/// <summary>Three places m0 to m2 for nodes with etcd's command line, which a test starts, restores and ends as a runbook says.</summary>
internal sealed class MemberSet : IDisposable
{
    private readonly string folder = ServerFolder.Create();
    private readonly EtcdMember[] members;
    private readonly HttpClient http = new(new SocketsHttpHandler { UseProxy = false, PooledConnectionLifetime = TimeSpan.Zero });

    public MemberSet() => members =
        [.. All.Select(index => new EtcdMember($"m{index}", $"{folder}/m{index}", EtcdMember.NodeCommand) { Variables = Variables })];

    public static int[] All { get; } = [0, 1, 2];

    /// <summary>For the members that are started next.</summary>
    public Dictionary<string, string> Variables { get; } = [];

    public string Backup => $"{folder}/backup.db";

    public string DataOf(int index) => members[index].DataFolder;

    public string Endpoint(int index) => members[index].Endpoint;

    public string PeerUrl(int index) => members[index].PeerUrl;

    public string InitialCluster(params int[] indexes) => EtcdMember.InitialClusterFlag(At(indexes));

    public string LogOf(int index) => members[index].Log;

    public EtcdMember Start(int index, params string[] flags)
    {
        members[index].Start(["--bcrypt-cost=4", "--log-format=console", .. flags]);
        return members[index];
    }

    /// <summary>Starts members with the same flags, and waits until they serve.</summary>
    public async Task ServeAsync(int[] indexes, params string[] flags)
    {
        Array.ForEach(indexes, index => Start(index, flags));
        await UntilServingAsync(indexes);
    }

    public Task UntilServingAsync(params int[] indexes) => Task.WhenAll(indexes.Select(index => UntilLogAsync(index, "ready to serve")));

    public Task UntilLogAsync(int index, string text) => Wait.UntilAsync(
        $"m{index} logs '{text}'",
        () => LogOf(index).Contains(text, StringComparison.Ordinal),
        evidence: () => Task.FromResult(LogOf(index)));

    /// <summary>Starts a member that must end as misconfigured, and returns its log.</summary>
    public async Task<string> RefusalOfAsync(int index, params string[] flags)
    {
        Assert.Equal(2, await Start(index, flags).UntilEndedAsync());
        return LogOf(index);
    }

    public Task KillAsync(params int[] indexes) => Task.WhenAll(At(indexes).Select(member => member.KillAsync()));

    /// <summary>Ends a member, and gives it a new folder from <see cref="Backup"/>.</summary>
    /// <param name="cluster">Those that are named to the restore.</param>
    public async Task RestoreAsync(int index, params int[] cluster)
    {
        await EmptyAsync(index);
        string[] named = cluster is [] ? [] : [$"--name={members[index].Name}", .. members[index].MembershipFlags(At(cluster))];
        await EtcdctlAsync(index, ["snapshot", "restore", Backup, $"--data-dir={DataOf(index)}", .. named]);
    }

    public async Task EmptyAsync(int index)
    {
        await KillAsync(index);
        if (Directory.Exists(DataOf(index)))
        {
            Directory.Delete(DataOf(index), recursive: true);
        }
    }

    public Task<Outcome> TryEtcdctlAsync(int index, params string[] arguments) =>
        new Etcdctl().RunAsync([$"--endpoints={Endpoint(index)}", .. arguments], input: string.Empty, lines: null);

    public async Task<string> EtcdctlAsync(int index, params string[] arguments)
    {
        var outcome = await TryEtcdctlAsync(index, ["--command-timeout=60s", "--dial-timeout=60s", .. arguments]);
        Assert.True(outcome.ExitCode == 0, $"{outcome.Error}\n{LogOf(index)}");
        return outcome.Output.Trim();
    }

    public Task<string> GetAsync(int index, string key) => EtcdctlAsync(index, "get", key, "--print-value-only");

    public async Task<(int Status, string Text)> ReadAsync(int index, string path, string? authorization = null)
    {
        using var request = new HttpRequestMessage(HttpMethod.Get, $"http://{Endpoint(index)}{path}");
        request.Headers.TryAddWithoutValidation("Authorization", authorization ?? "");
        using var response = await http.SendAsync(request, HttpCompletionOption.ResponseHeadersRead);
        var isEndless = response.Content.Headers.ContentType?.MediaType == "text/event-stream";
        return ((int)response.StatusCode, isEndless ? "" : await response.Content.ReadAsStringAsync());
    }

    public async Task<JsonNode> StatusAsync(int index) => JsonNode.Parse((await ReadAsync(index, "/status.json")).Text)!;

    /// <summary>A status is the last report, so it may lag behind what the member has said otherwise.</summary>
    public async Task<JsonNode> UntilStatusAsync(int index, Func<JsonNode, bool> holds)
    {
        JsonNode? status = null;
        await Wait.UntilAsync(
            $"m{index} has the expected status",
            async () => holds(status = await StatusAsync(index)),
            evidence: () => Task.FromResult($"{status}"));
        return status!;
    }

    public void Dispose()
    {
        Array.ForEach(members, member => member.Dispose());
        http.Dispose();
        Directory.Delete(folder, recursive: true);
    }

    private IEnumerable<EtcdMember> At(int[] indexes) => indexes.Select(index => members[index]);
}
