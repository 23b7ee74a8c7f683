using Paxos.Administration.Tls;
using Paxos.Etcd.Tests.Servers;
using Paxos.Node.Protos.Etcd;
using Paxos.Processes;

namespace Paxos.Etcd.Tests.Replicas;

/// <summary>Members of a real etcd, which keep their ports across restarts.</summary>
internal sealed class EtcdSite : Site
{
    private readonly EtcdMember[] all;

    /// <param name="command">By default Debian's etcd, or the one that PAXOS_SOURCE_ETCD names.</param>
    /// <param name="prefix">What the members' names start with.</param>
    public EtcdSite(int members = 1, bool hasTls = false, string[]? command = null, string prefix = "m")
    {
        command ??= [Environment.GetEnvironmentVariable("PAXOS_SOURCE_ETCD") is { Length: > 0 } named ? named : EtcdPrograms.Server];
        var names = Enumerable.Range(0, members).Select(index => $"{prefix}{index}");
        all = [.. names.Select(name => new EtcdMember(name, $"{DataFolder}/{name}", command) { HasTls = hasTls })];
        Ports = [.. all.Select(member => member.ClientPort)];
        Tls = hasTls ? new ClusterTls($"{Folder}/tls") : null;
        Tls?.Files.Ensure(new TlsRequest(ClusterTls.ClusterName, [], ["127.0.0.1"], ["root", "replicator"]));
    }

    public override IReadOnlyList<int> Ports { get; }

    public override ClusterTls? Tls { get; }

    public string Folder { get; } = ServerFolder.Create();

    public int ProcessId => all[0].ProcessId;

    public string DataFolder => $"{Folder}/data";

    /// <summary>The process ids, separated by spaces.</summary>
    public string ProcessIds => string.Join(' ', all.Where(member => member.IsRunning).Select(member => member.ProcessId));

    /// <summary>Starts the members that do not run, and waits until all serve.</summary>
    public async Task StartAsync(params string[] flags)
    {
        Launch(all, flags);
        await UntilSucceedsAsync("endpoint status");
        await UntilSucceedsAsync("alarm list");
    }

    /// <summary>Gives every member a new folder from a snapshot, and starts them.</summary>
    public async Task RestoreAsync(string file)
    {
        await KillAsync();
        foreach (var member in all)
        {
            if (Directory.Exists(member.DataFolder))
            {
                Directory.Delete(member.DataFolder, recursive: true);
            }

            await Command.RunAsync(
                Folder,
                EtcdPrograms.Client,
                ["snapshot", "restore", file, $"--data-dir={member.DataFolder}", $"--name={member.Name}", .. member.MembershipFlags(all)]);
        }

        await StartAsync();
    }

    /// <summary>Starts this site's only member as a learner of another site, whose names have another prefix.</summary>
    public async Task JoinAsLearnerAsync(EtcdSite voter)
    {
        using var channel = voter.OpenChannel();
        await new Cluster.ClusterClient(channel).MemberAddAsync(new() { PeerURLs = { all[0].PeerUrl }, IsLearner = true });
        await StartLearnerAsync(voter);
    }

    public async Task StartLearnerAsync(EtcdSite voter)
    {
        Launch([.. voter.all, .. all], "--initial-cluster-state=existing");
        await UntilSucceedsAsync("endpoint status");
    }

    /// <summary>Kills these members, or all.</summary>
    public Task KillAsync(params int[] members) =>
        Task.WhenAll(all.Where((_, index) => members is [] || members.Contains(index)).Select(member => member.KillAsync()));

    public override Task<string> EvidenceAsync() => Task.FromResult(string.Concat(all.Select(member => member.Evidence)));

    public override async ValueTask DisposeAsync()
    {
        await KillAsync();
        Array.ForEach(all, member => member.Dispose());
        Directory.Delete(Folder, recursive: true);
    }

    private void Launch(EtcdMember[] cluster, params string[] flags)
    {
        Directory.CreateDirectory(DataFolder);
        foreach (var member in all.Where(member => !member.IsRunning))
        {
            member.StartIn(cluster, ["--log-level=warn", "--bcrypt-cost=4", .. TlsFlags(), .. flags]);
        }
    }

    private string[] TlsFlags() => Tls?.Files is not { } files ? [] :
    [
        $"--cert-file={files.Server.CertificateFile}", $"--key-file={files.Server.KeyFile}",
        $"--trusted-ca-file={files.ClientsAuthority.TrustFile}", "--client-cert-auth",
    ];
}
