using System.Text.Json.Nodes;
using Paxos.Backup.Format;
using Paxos.Consensus.Starting;
using Paxos.Etcd.Tests.Replicas;
using Paxos.Primitives.Modes;
using Paxos.Processes;
using Paxos.Simulator.Lifecycle.Owning;

namespace Paxos.Etcd.Tests.Lifecycle;

/// <summary>The three combined nodes of a site, with TLS on every port: their settings, their statuses and their repairs.</summary>
internal sealed class OwnedCluster(Terminal terminal, Bucket bucket) : IAsyncDisposable
{
    public static readonly TimeSpan ArchiveInterval = TimeSpan.FromMilliseconds(300);

    private readonly Dictionary<Site, Link> links = [];
    private Manifest manifest = new();
    private bool isCutOff;
    private int turn;

    public PaxosSite Site { get; } = new(nodes: 3, hasTls: true);

    /// <summary>The ID in its last status.</summary>
    public ulong Id { get; private set; }

    public IReadOnlyList<ClusterNode> Nodes => Site.Cluster.Nodes;

    private string KeyFile => $"{Site.Folder}/keys";

    /// <summary>The URLs by which its nodes reach another site.</summary>
    public string UrlsOf(Site source) => (links[source] = links.GetValueOrDefault(source) ?? new Link(source.Ports, isCutOff)).TlsUrls;

    public void CutOffSources(bool isCut)
    {
        isCutOff = isCut;
        links.Values.ToList().ForEach(link => link.SetCut(isCut));
    }

    /// <param name="authorities">The CAs of all sites, as PEM.</param>
    public void Start(Manifest settings, Site? source, string authorities)
    {
        manifest = settings;
        Site.Variables.Clear();
        Site.Variables["PAXOS_BCRYPT_COST"] = "4";
        SetArchives();
        if (source is not null)
        {
            SetSource(source);
        }

        // A fence can make any other site its source.
        Site.Variables["PAXOS_REPLICA_CA_FILE"] = $"{Site.Folder}/sources.crt";
        File.WriteAllText(Site.Variables["PAXOS_REPLICA_CA_FILE"], authorities);
        if (manifest.HasSourceLogin)
        {
            Site.SetSourceLogin("root", Terminal.RootPassword);
        }

        Site.Cluster.StartMissing();
    }

    public void WriteKeys(IReadOnlyList<int> keys)
    {
        manifest = manifest with { Keys = keys };
        Bucket.WriteKeys(KeyFile, keys);
    }

    /// <summary>Combines <c>paxosctl replica status</c> with the status page of each node in turn.</summary>
    public SiteStatus? ReadStatus()
    {
        var at = DateTimeOffset.UtcNow;
        if (ReadPage(NextNode()) is not { } page)
        {
            return null;
        }

        Id = ParseId(page["clusterId"]);
        var reason = $"{page["reason"]}";
        if (page["start"] is not null || reason.Contains("cannot load the restore source", StringComparison.Ordinal))
        {
            var start = page["start"] is { } name ? Enum.Parse<StartDecision>($"{name}") : StartDecision.Restore;
            return new SiteStatus(at, Id, reason) { IsWaiting = true, Start = start };
        }

        if (page["mode"] is null || ReadReplica() is not { } replica)
        {
            return null;
        }

        var mode = Enum.Parse<ClusterMode>($"{page["mode"]}");
        var archive = page["archive"];
        var advice = replica["advice"]!.AsArray().Select(step => $"{step}").ToList();
        return new SiteStatus(at, Id, $"{replica["state"]}: {replica["sentence"]}. {archive?["sentence"]}")
        {
            IsWaiting = mode is ClusterMode.Waiting or ClusterMode.Restoring,
            Start = mode == ClusterMode.Waiting ? ToStart(advice) : null,
            IsCopying = mode != ClusterMode.Waiting && $"{replica["stage"]}" is "Copying" or "Replaying",
            Replication = Enum.Parse<ReplicaCondition>($"{replica["state"]}"),
            IsWritable = mode == ClusterMode.Primary,
            HasHistory = replica["promotions"]!.AsArray().Count > 0,
            PartnerId = replica["partnerClusterId"] is { } partner ? Convert.ToUInt64($"{partner}", 16) : 0,
            SourceId = $"{replica["stage"]}" != "Primary" ? ParseId(replica["sourceClusterId"]) : 0,
            Lag = TimeSpan.FromMilliseconds((long)replica["lagMilliseconds"]!),
            IsArchiveHealthy = (bool?)archive?["healthy"] == true,
            LacksKey = $"{archive?["advice"]}" == "AddKey",
            HasRivals = $"{archive?["advice"]}" == "AbandonOther",
        };
    }

    public void AbandonRivals()
    {
        var options = bucket.OptionsOf(manifest.Archive!, manifest.Keys);
        foreach (var rival in Nodes.Select(node => $"{ReadPage(node)?["archive"]?["otherHistory"]}").Distinct())
        {
            if (rival.Split('-') is [var cluster, var timeline])
            {
                terminal.Run(Site, $"backup abandon --cluster-id {cluster} --timeline {timeline} {options}");
            }
        }
    }

    public void Abandon(HistoryId history) => terminal.Run(
        Site,
        $"backup abandon --cluster-id {history.ClusterId:x16} --timeline {history.Timeline:x8} --force "
        + bucket.OptionsOf(manifest.Archive!, manifest.Keys));

    public async Task MaintainAsync(Maintenance work)
    {
        var node = NextNode();
        if (work == Maintenance.KillNode)
        {
            await node.KillAsync();
            node.Start();
        }
        else if (work == Maintenance.EmptyOneFolder)
        {
            await Site.Cluster.UntilReadyAsync();
            await node.StartBlankAsync();
            await ChangeAcceptorsAsync($"replace {node.Name}");
            await Site.Cluster.UntilReadyAsync();
        }
        else
        {
            var spare = Site.Cluster.NewAcceptor($"spare{turn}");
            spare.Start();
            await ChangeAcceptorsAsync($"add {spare.Name}");
            await ChangeAcceptorsAsync($"remove {spare.Name}");
            await spare.StopAsync();
        }
    }

    public ValueTask DisposeAsync()
    {
        links.Values.ToList().ForEach(link => link.Dispose());
        return Site.DisposeAsync();
    }

    private static ulong ParseId(JsonNode? id) => $"{id}" is { Length: > 0 } digits ? Convert.ToUInt64(digits, 16) : 0;

    private static StartDecision? ToStart(List<string> advice) => advice switch
    {
        [] => null,
        ["PromoteSource", ..] => StartDecision.WaitForPromotion,
        _ => StartDecision.WaitForSource,
    };

    private static JsonObject? ReadPage(ClusterNode node) => node.IsRunning
        ? node.LookAsync().GetAwaiter().GetResult()?.Document
        : throw new InvalidOperationException($"{node.Name} has ended by itself.\n{node.LogTail(20)}");

    private ClusterNode NextNode() => Nodes[++turn % Nodes.Count];

    // A cluster that does not know its users accepts no login, and gives this status without one.
    private JsonNode? ReadReplica() => new[] { Login.Root, Login.Nobody }
        .Select(login => terminal.Run(Site, "replica status -w json", login).Output)
        .Select(output => output.Length > 0 ? JsonNode.Parse(output) : null)
        .FirstOrDefault(status => status?["state"] is not null);

    // The leader refuses a change until it has heard of the new disk.
    private Task ChangeAcceptorsAsync(string change) => Wait.UntilAsync(
        $"'acceptors {change}' succeeds",
        () => terminal.Run(Site, $"acceptors {change} --wait-complete").ExitCode == 0,
        interval: TimeSpan.FromMilliseconds(500));

    private void SetArchives()
    {
        WriteKeys(manifest.Keys);
        if (manifest.Archive is { } archive)
        {
            Site.Variables["PAXOS_ARCHIVE"] = bucket.SettingOf(archive);
            Site.Variables["PAXOS_ARCHIVE_INTERVAL"] = $"{ArchiveInterval.TotalMilliseconds}ms";
            Site.Variables["PAXOS_ARCHIVE_KEY_FILE"] = KeyFile;
            Site.Variables["PAXOS_ARCHIVE_CREDENTIALS"] = bucket.CredentialsFile;
        }

        if (manifest.Restore is { } restore)
        {
            Site.Variables["PAXOS_RESTORE_FROM"] = bucket.SettingOf(restore);
            Site.Variables["PAXOS_BEGIN_ALLOW_EMPTY"] = restore.AllowsEmpty ? "true" : "false";
            Site.Variables["PAXOS_BEGIN_KEY_FILE"] = KeyFile;
            Site.Variables["PAXOS_BEGIN_CREDENTIALS"] = bucket.CredentialsFile;
        }
    }

    private void SetSource(Site source)
    {
        if (source is EtcdSite)
        {
            Site.SetSource(source, Terminal.EtcdCertificate);
        }

        Site.Variables["PAXOS_REPLICA_OF"] = UrlsOf(source);
    }
}
