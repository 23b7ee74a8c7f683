using Paxos.Administration.Failures;
using Paxos.Deployment;
using Paxos.Deployment.Nodes;
using Paxos.Deployment.Resource;
using Paxos.Node.Protos;
using Paxos.Primitives;
using Paxos.Swarm.Rollout;
using Paxos.Swarm.Rollout.Docker;
using Paxos.Swarm.Rollout.Planning;

namespace Paxos.Swarm.Tests;

/// <summary>
/// Hosts with local volumes, and a store on them, for the planner of deployments. The log counts as trimmed, so a learner gets the data
/// only from another, and blank acceptors form a new store unless they may only join.
/// </summary>
internal sealed class SimulatedSwarm(NodeLayout layout = NodeLayout.Separate)
{
    public static readonly string[] HostNames = ["n1", "n2", "n3", "n4"];

    private readonly Dictionary<string, int> joins = HostNames.ToDictionary(name => name, _ => 0);
    private readonly Dictionary<(string Host, string Volume), string> volumes = [];
    private readonly Dictionary<string, Dictionary<string, (string Host, string Volume)>> members = [];
    private readonly Dictionary<string, string> renamed = [];
    private readonly Dictionary<string, Dictionary<string, VolumeStamp>> stamps = HostNames.ToDictionary(name => name, _ => NoStamps());
    private IReadOnlyList<ServicePlan> plans = [];
    private DateTimeOffset now = DateTimeOffset.UnixEpoch.AddYears(57);
    private CredentialsRecord? deployed;

    public HashSet<string> Down { get; } = [];

    public StackRecord? Record { get; private set; }

    /// <summary>The host that runs paxosctl; null for one without nodes.</summary>
    public string? Manager { get; set; }

    /// <summary>What paxosctl learns in place of the store's health; null if it reaches the nodes.</summary>
    public ClusterHealth? Unasked { get; set; }

    /// <summary>The store that serves; null if none does.</summary>
    public string? Serving => Led is { } store && Running(NodeNames.Learner).Any(plan => StoreIn(plan) == store) ? store : null;

    /// <summary>What the last deployment has changed first: services or users.</summary>
    public DeploymentStep? FirstChange { get; private set; }

    /// <summary>Whether the store has authentication on.</summary>
    public bool HasUsers { get; private set; }

    /// <summary>The users that the last deployment has set.</summary>
    public IReadOnlyList<string> Users { get; private set; } = [];

    /// <summary>The stages of TLS that the nodes are in.</summary>
    public IReadOnlyList<TlsStage> Stages => [.. plans.Select(plan => ServiceTls.StageOf(DockerServiceSpec.FromPlan(plan))).Distinct()];

    /// <summary>Whether nodes have the setting that lets them run an open cluster.</summary>
    public bool IsInsecure => plans.Any(plan => plan.Environment.ContainsKey(VersionSettings.InsecureVariable));

    /// <summary>The digest of the credentials that work.</summary>
    public string? Credentials => deployed?.Digest;

    private string? Led => members.FirstOrDefault(store => Running(NodeNames.Acceptor)
        .Count(plan => store.Value.GetValueOrDefault(plan.Name) == DiskOf(plan) && StoreIn(plan) == store.Key) > store.Value.Count / 2).Key;

    // The last host carries every label.
    private SwarmHosts Hosts => new(
        [
            .. HostNames.Select(name =>
                new SwarmHost(IdOf(name), renamed.GetValueOrDefault(name, name), "", !Down.Contains(name), true, LabelsOf(name))),
        ],
        LocalId: Manager is null ? "manager" : IdOf(Manager));

    /// <summary>Whether all learners have an uploaded file as their restore source.</summary>
    public bool AwaitsSnapshot => plans.Count > 0 && plans.Where(plan => plan.Roles.Contains(NodeNames.Learner))
        .All(plan => plan.Environment.GetValueOrDefault(NodeImage.VariableOf("restore-from"))?.Contains("/upload") == true);

    /// <summary>Brings the learners the snapshot that they wait for.</summary>
    public void Upload() => Settle(source: Led);

    /// <summary>Makes the record that of a recovery by version 0.8.0, whose store served while it was filled.</summary>
    public void RecordPartialStore() => Record = Record! with { IsRestoring = true };

    /// <summary>Makes the record name other volumes than the services, as after the deployment of an old generated file.</summary>
    public void RecordRecovery(long number) => Record = Record! with { Recovery = number };

    public void RemoveStack() => plans = [];

    /// <summary>The hosts form a new swarm, and keep their volumes.</summary>
    public void LoseSwarm()
    {
        (plans, Record) = ([], null);
        Array.ForEach(HostNames, name => joins[name]++);
    }

    public void Rename(string host, string name) => renamed[host] = name;

    /// <summary>Replaces the image of every service, as <c>swarm upgrade</c> does.</summary>
    public void Upgrade(string version) => plans =
    [
        .. plans.Zip(Observe().Services)
            .Select(it => (Plan: it.First, Change: VersionSettings.Change(version, it.Second.Variables, it.Second.IsOpen)))
            .Select(it => it.Plan with
            {
                Image = $"{ImageName.Repository(it.Plan.Image)}:{version}",
                Labels = new Dictionary<string, string>(it.Plan.Labels) { [ClusterLabels.Version] = version },
                Environment = it.Plan.Environment.ExceptBy(it.Change.Removed, variable => variable.Key)
                    .Concat(it.Change.Added.Select(text => text.Split('=', 2)).Select(parts => KeyValuePair.Create(parts[0], parts[1])))
                    .ToDictionary(),
            }),
    ];

    /// <summary>A host of a removed stack joins again under its name, with a new disk.</summary>
    public void Reinstall(string host)
    {
        joins[host]++;
        stamps[host].Clear();
        volumes.Keys.Where(disk => disk.Host == host).ToList().ForEach(disk => volumes.Remove(disk));
    }

    /// <summary>Returns the folder's new generation.</summary>
    /// <param name="changesMax">The deployment is interrupted after so many changes of services or users.</param>
    /// <param name="corrections">How often nodes have refused their volumes during this deployment.</param>
    /// <exception cref="CommandFailure">The planner refuses.</exception>
    public int Deploy(
        PaxosCluster cluster, DeploymentOptions options, CredentialsRecord folder, int changesMax = int.MaxValue, int corrections = 0)
    {
        Assert.True(corrections <= StackDeployment.CorrectionsMax, "The nodes go on refusing their volumes.");
        now += TimeSpan.FromMinutes(1);
        if (options.Recovery is null && StampRules.Follow("paxos", Observe()) is { } correction)
        {
            (Record, plans) = (correction.Record, [.. plans.ExceptBy(correction.Removed.Select(it => it.Node), plan => plan.Name)]);
        }

        var observed = Observe();
        var planner = new DeploymentPlanner(cluster, observed, options);
        var secured = planner.Stack with { Services = [.. planner.Stack.Services.Select(plan => Secure(plan, planner.Stage))] };
        var plan = planner.Plan(planner.NeedsFolder ? new("folder", folder, [], secured) : null, DateTimeOffset.UnixEpoch);
        Record = planner.NeedsFolder ? plan.Record with { Credentials = deployed = folder.Succeed(plan.Record.Credentials) } : plan.Record;

        var difference = new StackDifference(plan.Stack, planner.Kept, Hosts, observed.Record);
        var (led, source) = options.Recovery is null ? (Led, Serving) : (null, null);
        var security = Record.Security;
        Record = Record with { Security = plan.Steps.OfType<SaveRecord>().Single().Former ?? security };
        var changes = plan.Steps.Where(step => step is ChangeServices or StartFromSnapshot or SetUsers).ToList();
        FirstChange = changes[0];
        changes.Take(changesMax).ToList().ForEach(step => Take(step, difference.Stack, planner.Cluster.Spec.Auth));
        if (Observe().Successors.Count > 0 && changes.Count <= changesMax)
        {
            var next = planner.NeedsFolder ? folder with { Generation = deployed!.Generation } : folder;
            return Deploy(cluster, options, next, corrections: corrections + 1);
        }

        Settle(led, DiskRules.CanMoveLearners(difference, observed) ? source : null);
        if (Serving is { } store && changes.Count <= changesMax)
        {
            Record = Record with { Security = security };
            Record = Record with { ClusterId = store, Disks = StackRecord.ListDisks(difference.Stack, Hosts) };
        }

        return planner.NeedsFolder ? deployed!.Generation : folder.Generation;
    }

    /// <summary>Lets the nodes do what they do by themselves.</summary>
    /// <param name="led">The store whose leader has admitted the new acceptors.</param>
    /// <param name="source">The store that moved learners got before the last copy was left.</param>
    public void Settle(string? led = null, string? source = null)
    {
        var acceptors = plans.Where(plan => plan.Role == NodeNames.Acceptor).ToList();
        var areBlank = acceptors.Count > 0 && Running(NodeNames.Acceptor).Count() == acceptors.Count
            && acceptors.All(plan => StoreIn(plan) is null && !plan.Environment.ContainsKey(KeptSettings.JoinOnly)
                && plan.Stamp?.IsStranger(plan.Name, stamps[HostOf(plan)]) != true);
        if ((led ?? Led ?? (areBlank ? $"store{members.Count}" : null)) is not { } store)
        {
            return;
        }

        // An acceptor on a host that is down is admitted when it comes back.
        var present = members.GetValueOrDefault(store) ?? [];
        var staying = acceptors.Where(plan => !Down.Contains(HostOf(plan)) || present.GetValueOrDefault(plan.Name) == DiskOf(plan))
            .ToList();
        members[store] = staying.ToDictionary(plan => plan.Name, DiskOf);
        staying.ForEach(plan => volumes[DiskOf(plan)] = store);
        if ((areBlank && led is null && !AwaitsSnapshot) || source == store || Serving == store)
        {
            Running(NodeNames.Learner).ToList().ForEach(plan => volumes.TryAdd(DiskOf(plan), store));
        }

        plans.Where(plan => plan.Stamp is not null && IsUp(plan)).ToList().ForEach(plan => stamps[HostOf(plan)][plan.Name] = plan.Stamp!);
    }

    private static Dictionary<string, VolumeStamp> NoStamps() => [];

    private static ServicePlan Secure(ServicePlan plan, TlsStage stage) =>
        stage == TlsStage.Off ? plan : plan.WithTls(stage, [new(ServiceTls.PeerCertificate, "certificate", File: "")]);

    private void Take(DeploymentStep step, StackPlan stack, AuthSpec auth)
    {
        if (step is SetUsers)
        {
            // Root calls with its certificate, and the nodes of a closed cluster refuse to switch users off.
            var mayOpen = IsInsecure || !VersionSettings.HasClosedClusters(plans[0].Labels[ClusterLabels.Version]);
            Assert.True(auth.Enabled || !HasUsers || (mayOpen && !Stages.Contains(TlsStage.Off)), "The users cannot be switched off.");
            (HasUsers, Users) = (auth.Enabled, [.. auth.PresentUsers.Select(user => user.Name)]);
            return;
        }

        var (stage, former) = step is ChangeServices change ? (change.Stage, change.Former) : (((StartFromSnapshot)step).Stage, null);
        plans = [.. (former is null ? stack : stack.WhileUsersSwitch(former)).Services.Select(service => Secure(service, stage))];
    }

    private Dictionary<string, string> LabelsOf(string host) => host != HostNames[^1] ? [] :
        Enumerable.Range(1, 9).SelectMany(number => new[] { $"paxos.acceptor{number}", $"paxos.learner{number}" })
            .Where(label => layout == NodeLayout.Separate || !label.Contains("learner", StringComparison.Ordinal))
            .ToDictionary(label => label, _ => "true");

    private StackObservation Observe()
    {
        var services = plans.Select(plan =>
        {
            var task = IsUp(plan) ? new("task", IdOf(HostOf(plan)), plan.Image, "Running", "", 0) : TaskState.None;
            var ports = plan.Ports.ToDictionary(port => port.Target, port => port.Published);
            return new StackService(plan.Name, plan.Name, plan.Role, plan.Image, DockerServiceSpec.FromPlan(plan), ports, task, false);
        });
        var state = Unasked is not null || Led is not { } store ? null : new AcceptorsState
        {
            Names = { members[store].Keys },
            Disks =
            {
                members[store].Select(it => new AcceptorDiskState
                {
                    Name = it.Key, Standing = AcceptorStanding.Member, Needed = true, Answers = !Down.Contains(it.Value.Host),
                }),
            },
        };
        return new([.. services], Hosts, Record)
        {
            LoggingDriver = ComposeFile.LogDriver,
            EngineMajor = 20,
            Secrets = ["orders-key", "orders-s3", "old-s3", "s3-ca", "old-ca", "etcd-ca", "etcd-client", "etcd-user"],
            Now = now,
            LocalVolumes =
            [
                .. volumes.Keys.Where(disk => disk.Host == Manager).Select(disk => $"paxos_{disk.Volume}"),
                .. stamps.Where(host => host.Key == Manager && host.Value.Count > 0).Select(_ => StampVolume.NameIn("paxos")),
            ],
            Successors = plans.Where(plan => SuccessorOf(plan) is not null).ToDictionary(plan => plan.Name, plan => SuccessorOf(plan)!),
            Health = Unasked ?? new(Fact.Of(Serving is not null), "as simulated", Led),
            Leader = new(state, CommandFailure.Unreachable("No leader responds.")),
            PlainConnections = plans.ToDictionary(plan => plan.Name, _ => 0),
        };
    }

    private string IdOf(string host) => $"{host}-{joins[host]}";

    private bool IsUp(ServicePlan plan) => HasHost(plan) && SuccessorOf(plan) is null;

    private bool HasHost(ServicePlan plan) => HostOf(plan) is { Length: > 0 } host && !Down.Contains(host);

    private VolumeStamp? SuccessorOf(ServicePlan plan) => HasHost(plan) ? plan.Stamp?.FindSuccessor(plan.Name, stamps[HostOf(plan)]) : null;

    // Empty if no host has the name. Nodes without a disk are spread over the hosts that are up.
    private string HostOf(ServicePlan plan) => plan.HasDisk ? Hosts.HolderOf(plan.Constraints)?.Id.Split('-')[0] ?? ""
        : HostNames.Except(Down).DefaultIfEmpty(HostNames[0]).ToArray() is var up ? up[(plan.Name[^1] - '1') % up.Length] : "";

    private (string Host, string Volume) DiskOf(ServicePlan plan) => (HostOf(plan), plan.Volume);

    private string? StoreIn(ServicePlan plan) => volumes.GetValueOrDefault(DiskOf(plan));

    private IEnumerable<ServicePlan> Running(string role) => plans.Where(plan => plan.Roles.Contains(role) && IsUp(plan));
}
