using Paxos.Deployment;
using Paxos.Deployment.Nodes;
using Paxos.Deployment.Resource;
using Paxos.Primitives;

namespace Paxos.Swarm;

/// <summary>The desired Swarm service of one node. The constants apply to all services.</summary>
public sealed record ServicePlan
{
    /// <summary>The service's label that names the image when the container runs it by its id.</summary>
    public const string ImageLabel = "paxos.dev/image";

    /// <summary>Marks that the resource enabled authentication, so a later deployment may disable it.</summary>
    public const string AuthLabel = "paxos.dev/auth";

    /// <summary>Marks that the resource set quotas, so a later deployment may have to remove them.</summary>
    public const string QuotasLabel = "paxos.dev/quotas";

    public const string RestartCondition = "any";

    /// <summary>Swarm stops the old container first, because both would need the same disk and the same ports.</summary>
    public const string UpdateOrder = "stop-first";

    /// <summary>An update goes no further when the new container does not stay up.</summary>
    public const string UpdateFailureAction = "pause";

    public static readonly TimeSpan UpdateMonitorTime = TimeSpan.FromSeconds(30);

    public static readonly TimeSpan RestartDelay = TimeSpan.FromSeconds(1);

    /// <summary>
    /// Longer than any shutdown of a node: it transfers leadership and drains open calls in a second each, and writes out its queues.
    /// Docker kills the container afterwards.
    /// </summary>
    public static readonly TimeSpan StopGracePeriod = TimeSpan.FromSeconds(20);

    /// <summary>Without these options the driver <c>json-file</c> fills the disk that the data is on.</summary>
    public static readonly IReadOnlyDictionary<string, string> LogOptions =
        new OrderedDictionary<string, string> { ["max-size"] = "10m", ["max-file"] = "5" };

    public required string Cluster { get; init; }

    /// <summary>The node's primary role, which is part of its name.</summary>
    public required string Role { get; init; }

    public required IReadOnlyList<string> Roles { get; init; }

    /// <summary>The node's name, which is also the name of its service, and in DNS.</summary>
    public required string Name { get; init; }

    /// <summary>Whether it also has its <see cref="ServiceAlias"/>.</summary>
    public bool HasAlias => Roles.Contains(NodeNames.Client);

    /// <summary>See <see cref="RecoveryName"/>.</summary>
    public long Recovery { get; init; }

    public string FirstVolume => Recovery == 0 ? Name : $"{Name}-{RecoveryName.Of(Recovery)}";

    /// <summary>The volume's name within the stack. It is the first one, unless the node rejoined with a new volume.</summary>
    public string Volume { get => field ?? FirstVolume; init; }

    /// <summary>See <see cref="VolumeStamp.Choice"/>.</summary>
    public long Choice { get; init; }

    /// <summary>Null for a node without a disk, or of a version without stamps.</summary>
    public VolumeStamp? Stamp =>
        HasDisk && NodeVersion.IsAtLeast(ImageName.Tag(Image), NodeVersion.VolumeStamps) ? StampVolume.StampOf(Volume, Choice) : null;

    /// <summary>The image as the resource names it.</summary>
    public required string Image { get; init; }

    /// <summary>The exact build to run, by digest or image ID; null to use the tag.</summary>
    public string? PinnedImage { get; init; }

    public required IReadOnlyDictionary<string, string> Environment { get; init; }

    /// <summary>All of the container's variables: <see cref="Environment"/>, and the stamp.</summary>
    public IReadOnlyDictionary<string, string> Variables =>
        Stamp is { } stamp ? this.With(StampVolume.Variable, stamp.ToString()).Environment : Environment;

    /// <summary>The data volume and that of the stamps, as far as the node has them.</summary>
    public IReadOnlyList<ServiceMount> Mounts =>
    [
        .. HasDisk ? [new(Volume, NodeImage.DataFolder, VolumeLabels)] : Array.Empty<ServiceMount>(),
        .. Stamp is not null ? [new(StampVolume.Name, NodeImage.StampsFolder, StampVolume.LabelsOf(Cluster))] : Array.Empty<ServiceMount>(),
    ];

    public required IReadOnlyDictionary<string, string> Labels { get; init; }

    /// <summary>Labels on the service only, not on its container, so that changing them restarts nothing.</summary>
    public required IReadOnlyDictionary<string, string> ServiceLabels { get; init; }

    /// <summary>The <see cref="StackMarks"/> for a new volume. Docker leaves the labels of an existing one as they are.</summary>
    public required IReadOnlyDictionary<string, string> VolumeMarks { get; init; }

    public IReadOnlyDictionary<string, string> VolumeLabels => ClusterLabels.Merge(IdentityLabels(Cluster, Role, Name), VolumeMarks);

    public IReadOnlyList<ServiceSecret> Secrets { get; init; } = [];

    public required IReadOnlyList<PublishedPort> Ports { get; init; }

    /// <summary>Swarm's endpoint mode: <c>dnsrr</c> or <c>vip</c>.</summary>
    public required string EndpointMode { get; init; }

    /// <summary>Conditions that a host must meet to run the node, such as <c>node.hostname == n1</c>.</summary>
    public required IReadOnlyList<string> Constraints { get; init; }

    public required ResourcesSpec Resources { get; init; }

    public LivenessCheck HealthCheck { get; init; } = new(TimeSpan.FromSeconds(10), StartInterval: null);

    /// <summary>Whether to set the <c>json-file</c> log driver with <see cref="LogOptions"/>, which other drivers reject.</summary>
    public bool LimitsLog { get; init; } = true;

    public bool HasDisk => NodeNames.HasDisk(Role);

    /// <summary>The labels by which a service, a container or a volume is recognised as a node's.</summary>
    public static OrderedDictionary<string, string> IdentityLabels(string cluster, string role, string node) => new()
    {
        [ClusterLabels.Cluster] = cluster,
        [ClusterLabels.Role] = role,
        [ClusterLabels.Node] = node,
    };
}

/// <param name="Volume">Its name within the stack.</param>
public sealed record ServiceMount(string Volume, string Target, IReadOnlyDictionary<string, string> Labels);

/// <summary>A port of the container that is open on the host.</summary>
/// <param name="Mode"><c>host</c>: on the node's own host; <c>ingress</c>: on every host.</param>
public sealed record PublishedPort(int Target, int Published, string Mode);

/// <summary>
/// Checks liveness, not readiness: Docker kills a container that it calls unhealthy, and a node that waits for a quorum must not be killed.
/// Swarm also gives a service its name in DNS only once its container is healthy, so nodes that had to be ready first would wait for each
/// other's names for ever.
/// </summary>
/// <param name="Interval">
/// Each check starts a process in the container: with a check every three seconds an idle stack keeps a third of a processor busy.
/// </param>
/// <param name="StartInterval">
/// The interval until the first success; null if Docker has no such setting. The name in DNS waits for that first check.
/// </param>
public sealed record LivenessCheck(TimeSpan Interval, TimeSpan? StartInterval)
{
    public const int Retries = 3;

    public static readonly TimeSpan Timeout = TimeSpan.FromSeconds(5);

    /// <summary>A node replays its log before it serves anything; failures in this time do not count.</summary>
    public static readonly TimeSpan StartPeriod = TimeSpan.FromSeconds(300);

    public static readonly IReadOnlyList<string> Test = ["CMD", NodeImage.Program, "--check-live"];
}
