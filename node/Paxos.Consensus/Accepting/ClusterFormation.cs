using Paxos.Consensus.Log;
using Paxos.Consensus.Messages;

namespace Paxos.Consensus.Accepting;

/// <summary>
/// Bootstraps exactly one cluster from the disks of the initial acceptors (the voters, as in etcd's <c>--initial-cluster</c>). Each disk
/// starts Blank, with a new id. Once it knows the ids of all the others, it stores that list, the "configuration", and is Recorded. Once
/// all have recorded the same list, it is Active. It never moves back, and only a reconfiguration may change what it recorded (rules F1 to
/// F3 in protocol.md).
/// </summary>
/// <param name="initialNames">The names that the cluster is to be formed of, this one among them.</param>
/// <param name="pinnedClusterId">If not 0, the only cluster id that this disk may accept.</param>
/// <param name="joinOnly">Whether a blank disk may only join an existing cluster, never form a new one.</param>
internal sealed class ClusterFormation(string name, IReadOnlyList<string> initialNames, ulong pinnedClusterId, bool joinOnly = false)
{
    private const string Remedy =
        "If none of the initial acceptors is active, they have stored nothing: start them all on new data folders, or restore them.";

    private readonly SortedDictionary<string, IdentityResponse> identities = new(StringComparer.Ordinal);

    /// <summary>This disk's id and state; null before its first record.</summary>
    public IdentityRecord? Identity { get; private set; }

    /// <summary>The disk's id, from <see cref="Begin"/> on.</summary>
    public DiskId Disk => Identity!.Disk;

    /// <summary>The conflict that blocks cluster formation until an administrator acts; null if there is none.</summary>
    public string? Contradiction { get; private set; }

    /// <summary>The configuration of a formed cluster that does not know this disk: only a change of its acceptors admits it.</summary>
    public Configuration? ForeignConfiguration { get; private set; }

    /// <summary>Whether this disk may promise and vote.</summary>
    public bool IsActive => Identity?.State == DiskState.Active;

    public IEnumerable<string> Others => initialNames.Where(other => !string.Equals(other, name, StringComparison.Ordinal));

    /// <summary>The initial acceptors that forming waits for, in order.</summary>
    public IReadOnlyList<string> WaitsFor => [.. Others.Where(IsAwaited)];

    public void Restore(IdentityRecord identity) => Identity = identity;

    /// <summary>Gives a new disk its identity. It must be durable before it is sent to anyone.</summary>
    public IdentityRecord Begin(DiskId fresh) => Identity = new IdentityRecord(DiskState.Blank, fresh, null);

    /// <summary>Records the configurations of a cluster that this disk joins, or whose acceptors have changed.</summary>
    public IdentityRecord Reconfigure(Configurations known)
    {
        Contradiction = null;
        ForeignConfiguration = null;
        return Identity = IdentityRecord.Active(Disk, known);
    }

    /// <summary>
    /// Whether this inactive disk belongs to a reconfigured cluster: it was admitted (rule F3), or has been offline since it recorded the
    /// first configuration (rule F2).
    /// </summary>
    public bool BelongsTo(Configurations known) => Identity?.State switch
    {
        DiskState.Blank => known.Contains(Disk) && (pinnedClusterId == 0 || pinnedClusterId == known.Newest.ClusterId),
        DiskState.Recorded => Identity.Configuration!.ClusterId == known.Newest.ClusterId,
        _ => false,
    };

    /// <summary>Handles what an acceptor reports of its own disk. Nothing second-hand, such as gossip, may be passed here.</summary>
    public void OnIdentityResponse(string from, IdentityResponse response)
    {
        if (Identity is null || IsActive || !Others.Contains(from, StringComparer.Ordinal))
        {
            return;
        }

        if (response is { State: DiskState.Active, Configuration: { } formed })
        {
            OnFormedCluster(formed);
        }
        else if (ForeignConfiguration is not null || (joinOnly && Identity.State == DiskState.Blank))
        {
            // This disk takes no part in forming a cluster, so changes of other blank disks are not conflicts.
            identities[from] = response;
            return;
        }
        else if (identities.TryGetValue(from, out var earlierResponse) && earlierResponse.Disk != response.Disk)
        {
            Contradiction ??= $"{from} reported disk {earlierResponse.Disk} and later disk {response.Disk}: its disk was emptied, or "
                + $"two processes have this name. {Remedy}";
        }
        else if (response.Disk == Identity.Disk || identities.Any(other => other.Key != from && other.Value.Disk == response.Disk))
        {
            Contradiction ??= $"{from} has the same disk id {response.Disk} as another acceptor: its data folder is a copy. Use a new one.";
        }
        else if (response.Configuration is { } recorded && Identity.State == DiskState.Blank && !recorded.Contains(name, Identity.Disk))
        {
            Contradiction ??= $"{from} has recorded a configuration, {recorded}, without disk {Identity.Disk}. {Remedy}";
        }
        else if (response.Configuration is { } theirs && Identity.Configuration is { } own && !theirs.Equals(own))
        {
            Contradiction ??= $"{from} has recorded the configuration {theirs}, and this disk {own}: an acceptor's data folder was "
                + $"exchanged meanwhile, or the lists of initial acceptors differ. {Remedy}";
        }

        identities[from] = response;
    }

    /// <summary>Advances to the next state if possible; returns the record to persist, or null.</summary>
    public IdentityRecord? Advance()
    {
        if (Identity is null || IsActive || Contradiction is not null || ForeignConfiguration is not null)
        {
            return null;
        }

        if (joinOnly && Identity.State == DiskState.Blank)
        {
            return null;
        }

        var next = Identity.State == DiskState.Blank ? Record(Identity) : Activate(Identity);
        Identity = next ?? Identity;
        return next;
    }

    // Rule F3: a disk that is not in the formed cluster's configuration never votes in it, whatever its name. Once a cluster is formed,
    // earlier conflicts no longer matter.
    private void OnFormedCluster(Configuration formed)
    {
        Contradiction = null;
        if (!formed.Contains(name, Identity!.Disk))
        {
            ForeignConfiguration = formed;
        }
    }

    // F1: a blank disk records a configuration only when every initial acceptor has responded, all disks differ, and each is blank or has
    // recorded exactly this configuration.
    private IdentityRecord? Record(IdentityRecord identity)
    {
        if (Others.Any(other => !identities.ContainsKey(other)))
        {
            return null;
        }

        var acceptors = Others.Select(other => new ConfiguredAcceptor(other, identities[other].Disk))
            .Append(new ConfiguredAcceptor(name, identity.Disk));
        var candidate = Configuration.Form(acceptors);
        if (Others.Any(other => identities[other].Configuration is { } recorded && !recorded.Equals(candidate)))
        {
            Contradiction = "The initial acceptors have recorded different configurations: their lists of initial acceptors differ. "
                + $"This node's list is {string.Join(',', initialNames)}. Give all nodes the same list.";
            return null;
        }

        if (pinnedClusterId != 0 && candidate.ClusterId != pinnedClusterId)
        {
            Contradiction = $"The initial acceptors would form the new cluster {candidate.ClusterId:x16}, but cluster-id allows only "
                + $"{pinnedClusterId:x16}. Start them with that cluster's data folders, or remove the setting.";
            return null;
        }

        return new IdentityRecord(DiskState.Recorded, identity.Disk, candidate);
    }

    // F2: a recorded disk becomes active when every other member has reported the same configuration, or one of them is active.
    private IdentityRecord? Activate(IdentityRecord identity)
    {
        var others = Others.Select(other => identities.GetValueOrDefault(other)).ToArray();
        var agreeing = others.Where(other => identity.Configuration!.Equals(other?.Configuration)).ToArray();
        var isDue = agreeing.Length == others.Length || agreeing.Any(other => other!.State == DiskState.Active);
        return isDue ? identity with { State = DiskState.Active } : null;
    }

    private bool IsAwaited(string other) =>
        !identities.TryGetValue(other, out var response)
        || (Identity?.State == DiskState.Recorded && !Identity.Configuration!.Equals(response.Configuration));
}
