using System.Diagnostics;
using System.Text.Json.Nodes;
using Paxos.Administration.Failures;
using Paxos.Backup.Format;
using Paxos.Etcd.Tests.Replicas;
using Paxos.Node.Tests.Archiving;
using Paxos.Primitives.Modes;
using Paxos.Simulator.Lifecycle.Owning;

namespace Paxos.Etcd.Tests.Lifecycle;

/// <summary>Carries out an owner's actions with paxosctl, on real nodes, a real etcd and a real S3 server.</summary>
internal sealed class ProcessDeployment : IDeployment, IAsyncDisposable
{
    private static readonly string[] WriteRefusals = ["read-only replica", "etcdserver: corrupt cluster"];

    private readonly Terminal terminal;
    private readonly Bucket bucket;
    private readonly EtcdSite etcd = new(hasTls: true);
    private readonly Dictionary<string, OwnedCluster> clusters;
    private readonly Dictionary<string, SiteStatus?> statuses = [];

    public ProcessDeployment(S3Server server, TextWriter log)
    {
        terminal = new Terminal(log);
        bucket = new Bucket(server, terminal);
        clusters = Sites.Ours.ToDictionary(name => name, _ => new OwnedCluster(terminal, bucket));
        Note($"ports: {string.Join(", ", Names.Select(name => $"{name} {At(name).Ports[0]}"))}");
    }

    public DateTimeOffset Now => DateTimeOffset.UtcNow;

    public bool EtcdDemandsCertificate => true;

    // The manual's times, and two seconds or more for the age of a status.
    public DeploymentTimes Times { get; } = new(
        RecoveryPoint: (2 * OwnedCluster.ArchiveInterval) + TimeSpan.FromSeconds(5 + 2),
        Audit: (30 * OwnedCluster.ArchiveInterval) + TimeSpan.FromSeconds(5),
        Users: TimeSpan.FromSeconds(20),
        Patience: TimeSpan.FromSeconds(90));

    private static IEnumerable<string> Names => [Sites.Etcd, .. Sites.Ours];

    public void Wait(TimeSpan time) => Thread.Sleep(time);

    public void Note(string text) => terminal.Note(text);

    public void Start(string site, Manifest manifest)
    {
        if (site == Sites.Etcd)
        {
            Finish(etcd.StartAsync());
            return;
        }

        var authorities = string.Join('\n', Names.Select(name => File.ReadAllText(At(name).Tls!.Files.ClientsAuthority.TrustFile)));
        clusters[site].Start(manifest, manifest.Source is null ? null : At(manifest.Source), authorities);
    }

    public void Stop(string site, bool isGraceful) => Finish(site == Sites.Etcd
        ? etcd.KillAsync()
        : Task.WhenAll(clusters[site].Nodes.Select(node => isGraceful ? node.StopAsync() : node.KillAsync())));

    public void EmptyFolders(string site)
    {
        var folders = site == Sites.Etcd ? [etcd.DataFolder] : clusters[site].Nodes.Select(node => node.DataFolder);
        foreach (var folder in folders.Where(Directory.Exists))
        {
            Directory.Delete(folder, recursive: true);
        }
    }

    public void WriteKeys(string site, IReadOnlyList<int> keys) => clusters[site].WriteKeys(keys);

    public void CutOffSource(string site, bool isCut) => clusters[site].CutOffSources(isCut);

    public void CutOffArchives(bool isCut) => bucket.Link.SetCut(isCut);

    public bool Maintain(string site, Maintenance work)
    {
        // A standby that lacks its source's users takes no command about its acceptors.
        var isPossible = work == Maintenance.KillNode || MayAdminister(site, Login.Root);
        if (isPossible)
        {
            Finish(clusters[site].MaintainAsync(work));
        }

        return isPossible;
    }

    public Outcome Put(string site, int key) => Request(site, $"put {NumberedKeys.NameOf(key)} {NumberedKeys.ValueOf(key)}") switch
    {
        { ExitCode: 0 } => Outcome.Done,
        { Error: var error } when WriteRefusals.Any(error.Contains) => Outcome.Refused,
        _ => Outcome.Unknown,
    };

    public IReadOnlyList<int>? Read(string site, Login login, bool isLinearizable)
    {
        var outcome = Request(site, $"get {NumberedKeys.Prefix} --prefix --consistency {(isLinearizable ? 'l' : 's')}", login);
        var pairs = outcome.Output.Split('\n', StringSplitOptions.RemoveEmptyEntries).Chunk(2);
        return outcome.ExitCode == 0 ? [.. pairs.Select(pair => NumberedKeys.Parse(pair[0], pair[1]))] : null;
    }

    public bool MayAdminister(string site, Login login) => Request(site, "user list", login).ExitCode == 0;

    public Outcome Run(string site, OwnerCommand command) => command switch
    {
        OwnerCommand.EnableUsers => Change(
            site,
            "role add root",
            $"user add {Terminal.Root}",
            "user grant-role root root",
            "role add guest",
            $"role grant-permission guest --prefix read {NumberedKeys.Prefix}",
            $"user add {Terminal.Guest}",
            "user grant-role guest guest",
            "auth enable"),
        OwnerCommand.RevokeGuest => Change(site, "user revoke-role guest guest"),
        OwnerCommand.SetQuota => Change(site, $"quota set {NumberedKeys.Prefix} 64MiB --yes"),
        OwnerCommand.Compact => ReadHeader(site) is { } header ? Change(site, $"compact {header["revision"]}") : Outcome.Refused,
        OwnerCommand.BackUp => Change(site, "backup now"),
        OwnerCommand.DisarmAlarms => Change(site, "alarm disarm"),
        OwnerCommand.Switchover => ChangeReplica(site, $"switchover{FindWayBack(site)}"),
        OwnerCommand.Fence => ChangeReplica(site, $"fence --wait 1ms{FindWayBack(site)}"),
        OwnerCommand.UndoFence => ChangeReplica(site, "fence --undo --wait 1ms"),
        OwnerCommand.Promote => ChangeReplica(site, "promote"),
        OwnerCommand.FailOver => ChangeReplica(site, "promote --force --failover"),
        OwnerCommand.Forget => ChangeReplica(site, "forget"),
        OwnerCommand.Reinitialize => ChangeReplica(site, "reinit --wait 1ms"),
        _ => throw new UnreachableException($"No command line for {command}."),
    };

    public SiteStatus? ReadStatus(string site)
    {
        if (site != Sites.Etcd)
        {
            return statuses[site] = clusters[site].ReadStatus();
        }

        return ReadHeader(site) is { } header
            ? new SiteStatus(Now, (ulong)header["cluster_id"]!, "etcd") { Replication = ReplicaCondition.Primary }
            : null;
    }

    public DryRun TryRestore(RestoreSource source, IReadOnlyList<int> keys) => bucket.Export(source, keys);

    public bool Verify(string archive, IReadOnlyList<int> keys) =>
        terminal.Run($"backup verify {bucket.OptionsOf(archive, keys)}").ExitCode == 0;

    public void AbandonRivals(string site) => clusters[site].AbandonRivals();

    public void Abandon(string site, IReadOnlyList<HistoryId> histories) => histories.ToList().ForEach(clusters[site].Abandon);

    // Each node has all roles in one folder.
    public IReadOnlyList<string>? LoseAcceptors(string site) => null;

    /// <summary>The logs of all nodes' last starts.</summary>
    public IEnumerable<string> ReadLogs() =>
        clusters.SelectMany(cluster => cluster.Value.Nodes.Select(node => $"--- {node.Name} of {cluster.Key}\n{node.Log}"));

    public async ValueTask DisposeAsync()
    {
        foreach (var cluster in clusters.Values)
        {
            await cluster.DisposeAsync();
        }

        await etcd.DisposeAsync();
        bucket.Dispose();
    }

    // The owner is synchronous, because it also runs in the simulator. It has a thread of its own.
    private static void Finish(Task work) => work.GetAwaiter().GetResult();

    private Site At(string site) => site == Sites.Etcd ? etcd : clusters[site].Site;

    // paxosctl retries a cluster that does not serve yet until its timeout, which would keep the owner from the other sites.
    private Transcripts.Outcome Request(string site, string line, Login login = Login.Root)
    {
        var isClosed = statuses.GetValueOrDefault(site) is { IsWaiting: true } or { IsCopying: true };
        return terminal.Run(At(site), isClosed ? $"{line} --timeout 500ms" : line, login);
    }

    private JsonNode? ReadHeader(string site) => terminal.Run(At(site), "endpoint status -w json") is { ExitCode: 0 } outcome
        ? JsonNode.Parse(outcome.Output)![0]!["Status"]!["header"]
        : null;

    // The former primary must follow its successor through a link too, or it could not be cut off.
    private string FindWayBack(string site)
    {
        var sourceId = clusters[site].ReadStatus()?.SourceId;
        return clusters.Values.FirstOrDefault(cluster => cluster.Id != 0 && cluster.Id == sourceId) is { } source
            ? $" --client-urls {source.UrlsOf(At(site))}"
            : "";
    }

    // Only the last line counts, because a repeated command finds some done. etcdctl's exit codes do not tell a refusal from a timeout.
    private Outcome Change(string site, params string[] lines) =>
        Array.ConvertAll(lines, line => terminal.Run(At(site), $"{line} --timeout 20s"))[^1].ExitCode == 0 ? Outcome.Done : Outcome.Unknown;

    // The owner acts in the middle of a fence or a copy, so the command does not wait for their end.
    private Outcome ChangeReplica(string site, string line) => terminal.Run(At(site), $"replica {line} --yes --timeout 20s") switch
    {
        { ExitCode: 0 } => Outcome.Done,
        { Error: var error } when error.Contains("--wait is over", StringComparison.Ordinal) => Outcome.Done,
        { ExitCode: PaxosctlExitCode.Unreachable } => Outcome.Unknown,
        { ExitCode: PaxosctlExitCode.Rejected } => Outcome.Refused,
        var outcome => throw new InvalidOperationException($"'replica {line}' has ended with {outcome}."),
    };
}
