using System.Collections.Concurrent;
using System.Diagnostics;
using Paxos.Cli.Tls;
using Paxos.Etcd.Tests.Servers;
using Paxos.Node.Protos.Etcd;
using Paxos.Processes;

namespace Paxos.Etcd.Tests.Replicas;

/// <summary>Members of a real etcd, which keep their ports across restarts.</summary>
internal sealed class EtcdSite : Site
{
    private readonly int[] peerPorts;
    private readonly Dictionary<int, Process> running = [];
    private readonly ConcurrentQueue<string> log = new();

    public EtcdSite(int members = 1, bool hasTls = false)
    {
        Ports = [.. Enumerable.Range(0, members).Select(_ => FreePorts.Take())];
        peerPorts = [.. Ports.Select(_ => FreePorts.Take())];
        Tls = hasTls ? new ClusterTls($"{Folder}/tls") : null;
        Tls?.Files.Ensure(new TlsRequest(ClusterTls.ClusterName, [], ["127.0.0.1"], ["root", "replicator"]));
    }

    public override IReadOnlyList<int> Ports { get; }

    public override ClusterTls? Tls { get; }

    public string Folder { get; } = ServerFolder.Create();

    public int ProcessId => running[0].Id;

    public string DataFolder => $"{Folder}/data";

    /// <summary>Debian's etcd, or the one that PAXOS_SOURCE_ETCD names.</summary>
    public string[] Program { get; init; } =
        [Environment.GetEnvironmentVariable("PAXOS_SOURCE_ETCD") is { Length: > 0 } named ? named : EtcdPrograms.Server];

    /// <summary>The process ids, separated by spaces.</summary>
    public string ProcessIds => string.Join(' ', running.Values.Select(process => process.Id));

    /// <summary>Starts the members that do not run, and waits until all serve.</summary>
    public async Task StartAsync(params string[] flags)
    {
        Launch(flags);
        await UntilSucceedsAsync("endpoint status");
        await UntilSucceedsAsync("alarm list");
    }

    /// <summary>Starts this site's only member as a learner of another site with one member.</summary>
    public async Task JoinAsLearnerAsync(EtcdSite voter)
    {
        using var channel = voter.OpenChannel();
        await new Cluster.ClusterClient(channel).MemberAddAsync(new() { PeerURLs = { PeerUrlOf(0) }, IsLearner = true });
        await StartLearnerAsync(voter);
    }

    public async Task StartLearnerAsync(EtcdSite voter)
    {
        Launch("--name=learner", "--initial-cluster-state=existing", $"--initial-cluster=m0={voter.PeerUrlOf(0)},learner={PeerUrlOf(0)}");
        await UntilSucceedsAsync("endpoint status");
    }

    /// <summary>Kills these members, or all.</summary>
    public async Task KillAsync(params int[] members)
    {
        foreach (var member in members is [] ? [.. running.Keys] : members)
        {
            using var process = running[member];
            running.Remove(member);
            process.Kill();
            await process.WaitForExitAsync();
        }
    }

    public override Task<string> EvidenceAsync() => Task.FromResult($"\n{string.Join('\n', log.TakeLast(12))}");

    public override async ValueTask DisposeAsync()
    {
        await KillAsync();
        Directory.Delete(Folder, recursive: true);
    }

    private void Launch(params string[] flags)
    {
        Directory.CreateDirectory(DataFolder);
        foreach (var member in Enumerable.Range(0, Ports.Count).Except(running.Keys).ToArray())
        {
            var process = NodeRun.Start(new(Program[0], [.. Program[1..], .. FlagsOf(member), .. flags]) { RedirectStandardError = true });
            process.ErrorDataReceived += (_, line) => log.Enqueue($"m{member}: {line.Data}");
            process.BeginErrorReadLine();
            running.Add(member, process);
        }
    }

    private string PeerUrlOf(int member) => $"http://127.0.0.1:{peerPorts[member]}";

    private string[] FlagsOf(int member) =>
    [
        $"--name=m{member}", $"--data-dir={DataFolder}/m{member}", "--log-level=warn", "--bcrypt-cost=4",
        $"--listen-client-urls={UrlOf(Ports[member])}", $"--advertise-client-urls={UrlOf(Ports[member])}",
        $"--listen-peer-urls={PeerUrlOf(member)}", $"--initial-advertise-peer-urls={PeerUrlOf(member)}",
        $"--initial-cluster={string.Join(',', peerPorts.Select((_, index) => $"m{index}={PeerUrlOf(index)}"))}",
        .. TlsFlags(),
    ];

    private string[] TlsFlags() => Tls?.Files is not { } files ? [] :
    [
        $"--cert-file={files.Server.CertificateFile}", $"--key-file={files.Server.KeyFile}",
        $"--trusted-ca-file={files.ClientsAuthority.TrustFile}", "--client-cert-auth",
    ];
}
