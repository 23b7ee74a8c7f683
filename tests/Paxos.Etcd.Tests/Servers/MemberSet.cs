using System.Collections.Concurrent;
using System.Diagnostics;
using System.Text.Json.Nodes;
using Paxos.Etcd.Tests.Transcripts;
using Paxos.Processes;

namespace Paxos.Etcd.Tests.Servers;

/// <summary>Three places m0 to m2 for nodes with etcd's command line, which a test starts, restores and ends as a runbook says.</summary>
internal sealed class MemberSet : IDisposable
{
    private readonly string folder = ServerFolder.Create();
    private readonly (int Client, int Peer)[] ports = [.. All.Select(_ => (FreePorts.Take(), FreePorts.Take()))];
    private readonly Process?[] processes = new Process?[All.Length];
    private readonly ConcurrentQueue<string>[] logs = [.. All.Select(_ => new ConcurrentQueue<string>())];
    private readonly HttpClient http = new(new SocketsHttpHandler { UseProxy = false, PooledConnectionLifetime = TimeSpan.Zero });

    public static int[] All { get; } = [0, 1, 2];

    /// <summary>For the members that are started next.</summary>
    public Dictionary<string, string> Variables { get; } = [];

    public string Backup => $"{folder}/backup.db";

    public string DataOf(int index) => $"{folder}/m{index}";

    public string Endpoint(int index) => $"127.0.0.1:{ports[index].Client}";

    public string PeerUrl(int index) => $"http://127.0.0.1:{ports[index].Peer}";

    public string InitialCluster(params int[] indexes) =>
        $"--initial-cluster={string.Join(',', indexes.Select(index => $"m{index}={PeerUrl(index)}"))}";

    public string LogOf(int index) => string.Join('\n', logs[index]);

    public Process Start(int index, params string[] flags)
    {
        string[] arguments =
        [
            "etcd", $"--name=m{index}", $"--data-dir={DataOf(index)}", $"--listen-client-urls=http://{Endpoint(index)}",
            $"--listen-peer-urls={PeerUrl(index)}", "--bcrypt-cost=4", "--log-format=console", .. flags,
        ];
        var start = new ProcessStartInfo(NodeUnderTest.Path, arguments) { RedirectStandardError = true };
        Variables.ToList().ForEach(variable => start.Environment[variable.Key] = variable.Value);
        logs[index].Clear();
        var process = processes[index] = NodeRun.Start(start);
        process.ErrorDataReceived += (_, line) => logs[index].Enqueue(line.Data ?? "");
        process.BeginErrorReadLine();
        return process;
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
        var process = Start(index, flags);
        await process.WaitForExitAsync().WaitAsync(ProcessCluster.Timeout);
        Assert.Equal(2, process.ExitCode);
        return LogOf(index);
    }

    public void Kill(params int[] indexes)
    {
        foreach (var index in indexes)
        {
            processes[index]?.Kill();
            processes[index]?.WaitForExit();
            processes[index]?.Dispose();
            processes[index] = null;
        }
    }

    /// <summary>Ends a member, and gives it a new folder from <see cref="Backup"/>.</summary>
    /// <param name="members">Those that are named to the restore.</param>
    public async Task RestoreAsync(int index, params int[] members)
    {
        Empty(index);
        string[] named = members is []
            ? []
            : [$"--name=m{index}", $"--initial-advertise-peer-urls={PeerUrl(index)}", InitialCluster(members)];
        await EtcdctlAsync(index, ["snapshot", "restore", Backup, $"--data-dir={DataOf(index)}", .. named]);
    }

    public void Empty(int index)
    {
        Kill(index);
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
        Kill(All);
        http.Dispose();
        Directory.Delete(folder, recursive: true);
    }
}
