using System.Text.Json.Serialization;
using Paxos.Deployment.Nodes;
using Paxos.Deployment.Resource;
using Paxos.Primitives;
using Paxos.Swarm.Rollout.Docker;

namespace Paxos.Swarm.Rollout.Planning;

/// <summary>The facts that decide over a stack's data. The swarm keeps them, also after <c>docker stack rm</c>.</summary>
internal sealed record StackRecord
{
    /// <summary>The store that the disks hold; null until it has been seen to serve.</summary>
    public string? ClusterId { get; init; }

    public required IReadOnlyList<DiskRecord> Disks { get; init; }

    /// <summary>The defaults that the stack was founded with; null in a record from before 0.9.0.</summary>
    public string? Defaults { get; init; }

    /// <summary>The text of a <see cref="SecurityRecord"/>; null in a record from before 0.9.0.</summary>
    public string? Security { get; init; }

    /// <summary>See <see cref="RecoveryName"/>.</summary>
    [JsonPropertyName("recoveries")]
    public long Recovery { get; init; }

    /// <summary>See <see cref="VolumeStamp.Choice"/>. It is the number of the recovery, until one is taken back.</summary>
    public long Choice { get => Math.Max(field, Recovery); init; }

    /// <summary>Whether the store has not been seen to serve since a recovery from a snapshot began.</summary>
    public bool IsRestoring { get; init; }

    /// <summary>
    /// The file that the learners then wait for. Version 0.8.0 recorded none: it wrote keys into a store that served already, so such a
    /// store may have a part of them.
    /// </summary>
    public string? Snapshot { get; init; }

    public CredentialsRecord? Credentials { get; init; }

    /// <summary>Those that were set last; null if none were. Only plans use it, because the store knows who created whom.</summary>
    public IReadOnlyList<string>? Users { get; init; }

    /// <summary>Where the TLS folder was at the last deployment. Only messages use it, because it may be another machine's path.</summary>
    public string? Folder { get; init; }

    public StackRecord AsRestored() => this with { IsRestoring = false, Snapshot = null };

    public static IReadOnlyList<DiskRecord> ListDisks(IEnumerable<StackService> services, SwarmHosts hosts) =>
        [.. services.Where(service => service.HasDisk).Select(service => DiskRecord.On(service.Node, hosts.HolderOf(service.Constraints)))];

    public static IReadOnlyList<DiskRecord> ListDisks(StackPlan stack, SwarmHosts hosts) =>
        [.. stack.Services.Where(service => service.HasDisk).Select(plan => DiskRecord.On(plan.Name, hosts.HolderOf(plan.Constraints)))];
}

/// <summary>Where a node's volume is.</summary>
/// <param name="Host">Null if that host had left the swarm.</param>
/// <param name="HostId">A host gets another id when it joins again, with its disk or without.</param>
internal sealed record DiskRecord(string Node, string? Host, string? HostId)
{
    [JsonIgnore]
    public bool IsAcceptor => Node.StartsWith(NodeNames.Acceptor, StringComparison.Ordinal);

    public static DiskRecord On(string node, SwarmHost? host) => new(node, host?.Name, host?.Id);

    /// <summary>A host that was renamed keeps its id, and its disk.</summary>
    public bool IsOn(SwarmHost? host) => HostId is not null && HostId == host?.Id;

    public override string ToString() => $"{Node} on {Host ?? "a host that has left"}";
}

/// <summary>The certificates and passwords of a TLS folder.</summary>
/// <param name="Generation">Counts the deployments that changed them; 0 for a folder that was never deployed.</param>
/// <param name="Digest">A hash of all their files, private keys included, so that no password can be guessed from it.</param>
/// <param name="Authorities">Fingerprints of the CAs. The swarm's record also has former ones.</param>
internal sealed record CredentialsRecord(int Generation, string Digest, IReadOnlyList<string> Authorities)
{
    private const int AuthoritiesMax = 64;

    /// <summary>Returns the swarm's record once these files are deployed.</summary>
    public CredentialsRecord Succeed(CredentialsRecord? recorded) => recorded?.Digest == Digest ? recorded : new(
        Math.Max(Generation, recorded?.Generation ?? 0) + 1,
        Digest,
        [.. (recorded?.Authorities ?? []).Union(Authorities).TakeLast(AuthoritiesMax)]);
}

[JsonSourceGenerationOptions(
    PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase,
    WriteIndented = true,
    RespectNullableAnnotations = true,
    RespectRequiredConstructorParameters = true)]
[JsonSerializable(typeof(StackRecord))]
internal sealed partial class StackRecordJson : JsonSerializerContext;
