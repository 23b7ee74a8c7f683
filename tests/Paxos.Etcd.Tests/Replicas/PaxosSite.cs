using Paxos.Cli.Local;
using Paxos.Etcd.Tests.Servers;
using Paxos.Processes;

namespace Paxos.Etcd.Tests.Replicas;

/// <summary>A cluster of our nodes, whose settings can change between starts.</summary>
internal sealed class PaxosSite : Site
{
    /// <summary>A cluster of combined nodes.</summary>
    public PaxosSite(int nodes = 1, bool hasTls = false)
        : this(ClusterShape.PlaceCombined(nodes), hasTls)
    {
    }

    public PaxosSite(IReadOnlyList<LocalNode> layout, bool hasTls = false)
    {
        Cluster = new ProcessCluster(Folder, [.. layout.Select(node => new NodePlace(node, "127.0.0.1", NodeUnderTest.Path))], hasTls);
        Cluster.SetVariables(Variables);
        Variables["PAXOS_CLIENT_CERT_AUTH"] = hasTls ? "true" : "false";
    }

    public ProcessCluster Cluster { get; }

    public string Folder { get; } = ServerFolder.Create();

    /// <summary>The settings of the next start.</summary>
    public Dictionary<string, string> Variables { get; } = [];

    public override IReadOnlyList<int> Ports => [.. Cluster.Nodes.Select(node => node.ClientPort).OfType<int>()];

    public override ClusterTls? Tls => Cluster.Tls;

    /// <summary>Names a source, with a certificate for it if it has TLS.</summary>
    public void SetSource(Site source, string certificate = "root")
    {
        Variables["PAXOS_REPLICA_OF"] = source.Urls;
        if (source.Tls?.Files is { } files)
        {
            Variables["PAXOS_REPLICA_CA_FILE"] = files.ClientsAuthority.TrustFile;
            Variables["PAXOS_REPLICA_CERT_FILE"] = files.User(certificate).CertificateFile;
            Variables["PAXOS_REPLICA_KEY_FILE"] = files.User(certificate).KeyFile;
        }
    }

    /// <summary>Takes the certificates of another site's client ports, so that one address can lead to both.</summary>
    public void ShareCertificatesOf(PaxosSite other)
    {
        foreach (var (from, to) in ListFiles(other.Tls!).Zip(ListFiles(Tls!)))
        {
            File.Copy(from, to, overwrite: true);
        }

        static string[] ListFiles(ClusterTls tls) =>
        [
            tls.Files.Server.CertificateFile, tls.Files.Server.KeyFile, tls.Files.ClientsAuthority.TrustFile,
            tls.Files.User("root").CertificateFile, tls.Files.User("root").KeyFile,
        ];
    }

    public void SetSourceLogin(string user, string password)
    {
        File.WriteAllText($"{Folder}/password", $"{password}\n");
        Variables["PAXOS_REPLICA_USER"] = user;
        Variables["PAXOS_REPLICA_PASSWORD_FILE"] = $"{Folder}/password";
    }

    public void SetInitialRoot(string password)
    {
        File.WriteAllText($"{Folder}/root", $"\uFEFF{password}\r\n");
        Variables["PAXOS_INITIAL_ROOT_PASSWORD_FILE"] = $"{Folder}/root";
    }

    public Task StartAsync()
    {
        Cluster.StartMissing();
        return Cluster.UntilReadyAsync();
    }

    /// <summary>Starts as a replica, and waits for the copy.</summary>
    public async Task ReplicateAsync(Site source, string certificate = "root")
    {
        SetSource(source, certificate);
        Login = source.Login;
        await StartAsync();
        await RunAsync("replica status --wait 50s");
    }

    public Task KillAsync() => Task.WhenAll(Cluster.Nodes.Where(node => node.IsRunning).Select(node => node.KillAsync()));

    public async Task RestartAsync()
    {
        await KillAsync();
        await StartAsync();
    }

    public override Task<string> EvidenceAsync() => Cluster.EvidenceAsync();

    public override ValueTask DisposeAsync() => Cluster.DisposeAsync();
}
