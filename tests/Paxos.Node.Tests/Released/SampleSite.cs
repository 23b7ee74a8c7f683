using System.Security.Cryptography;
using System.Text;
using System.Text.Json.Nodes;
using Grpc.Core;
using Paxos.Node.Tests.Archiving;
using Paxos.Node.Tests.Cli;
using Paxos.Node.Tests.Processes;
using Paxos.Processes;

namespace Paxos.Node.Tests.Released;

/// <summary>A source or a replica of one node, whose data a release records.</summary>
internal sealed class SampleSite(params string[] settings) : IAsyncDisposable
{
    public const string RootPassword = "top";

    /// <summary>For its next start.</summary>
    public Dictionary<string, string> Variables { get; } = new(RuntimeVariables.ManyWorkers);

    public ProcessCluster Cluster { get; } = CombinedCluster.Place(
        1, RuntimeVariables.ManyWorkers, ["journalSegmentMebibytes: 4", "snapshotMebibytes: 1", "bcryptCost: 4", .. settings]);

    public ClusterNode Node => Cluster.Nodes[0];

    public string Endpoint => Cluster.Clients[0].Endpoint;

    public SampleStore Store => new(Cluster.Clients[0].Channel);

    /// <summary>Whether its commands log in as root.</summary>
    public bool NeedsLogin { get; set; }

    private string[] Login => NeedsLogin ? [$"--user=root:{RootPassword}"] : [];

    public Task StartAsync()
    {
        Cluster.SetVariables(Variables);
        Cluster.StartMissing();
        return Cluster.UntilReadyAsync();
    }

    /// <summary>Starts with <c>replica-of</c>, which later starts keep.</summary>
    public Task StartWithSourceAsync(string endpoint)
    {
        Variables["PAXOS_REPLICA_OF"] = $"http://{endpoint}";
        return StartAsync();
    }

    public async Task ReplicateAsync(SampleSite source)
    {
        await StartWithSourceAsync(source.Endpoint);
        await UntilStreamingAsync();
    }

    /// <summary>From its next start on, it logs in at its source.</summary>
    public void GiveSourceLogin()
    {
        var file = $"{Node.SettingsFile}.password";
        File.WriteAllText(file, RootPassword);
        Variables["PAXOS_REPLICA_PASSWORD_FILE"] = file;
    }

    /// <summary>Runs a command of paxosctl that must succeed, and returns its output.</summary>
    public async Task<string> RunAsync(string line) => (await Cluster.ControlAsync([.. Login, .. line.Split(' ')])).Output;

    public Task UntilStreamingAsync() => RunAsync("replica status --wait=2m");

    public Task UntilStateAsync(string state)
    {
        CommandLine.Outcome? last = null;
        return Wait.UntilAsync($"the state is {state}", HoldsAsync, evidence: async () => $"{last}{await Cluster.EvidenceAsync()}");

        async Task<bool> HoldsAsync()
        {
            last = await CommandLine.RunAsync([$"--endpoints={Endpoint}", .. Login, "replica", "status", "-w=json"]);
            return last.Output.Length > 0 && $"{JsonNode.Parse(last.Output)!["state"]}" == state;
        }
    }

    /// <summary>The revision, and a hash of all keys with their values, revisions and leases. It does not ask the source.</summary>
    public async Task<string> DigestAsync()
    {
        var range = JsonNode.Parse(await RunAsync("get \0 --from-key --consistency=s -w=json"))!;
        var hash = SHA256.HashData(Encoding.UTF8.GetBytes(range["kvs"]!.ToJsonString()));
        return $"revision {range["header"]!["revision"]}, {range["count"]} keys, {Convert.ToHexString(hash)}\n";
    }

    public async Task AssertRefusesWritesAsync() =>
        Assert.Equal(StatusCode.FailedPrecondition, (await Assert.ThrowsAsync<RpcException>(Store.FillAsync)).StatusCode);

    public ValueTask DisposeAsync() => Cluster.DisposeAsync();
}
