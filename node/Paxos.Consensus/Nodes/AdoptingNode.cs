using Paxos.Consensus.Log;
using Paxos.Consensus.Messages;
using Paxos.Primitives;

namespace Paxos.Consensus.Nodes;

/// <summary>
/// The base class of proposer, learner and client, which discover and join ("adopt") the cluster that the acceptors have bootstrapped. Such
/// a role requests the identities of the initial acceptors, and adopts the cluster in which a majority of them is active (has finished
/// bootstrapping). An identity consists of the acceptor's disk id, its state, and the set of acceptors that it knows. The initial acceptors
/// may have been replaced since, so a majority of a set that one of them reports is also enough.
/// </summary>
public abstract class AdoptingNode(Role role, NodeContext context, Prng random, bool carriesGossip)
    : BaseNode(role, context, random, carriesGossip)
{
    private readonly SortedDictionary<string, IdentityResponse> identities = new(StringComparer.Ordinal);
    private Configurations? newestReported;
    private Instant nextIdentityRequest;

    /// <summary>Why this node must not join the cluster that it found; empty if it may, or has found none yet.</summary>
    protected string WrongClusterReason { get; private set; } = string.Empty;

    /// <summary>Why the role has no configuration; empty once it has one.</summary>
    protected string NotAdoptedReason
    {
        get
        {
            if (WrongClusterReason.Length > 0)
            {
                return WrongClusterReason;
            }

            if (Configuration is null)
            {
                return $"waits for a majority of the acceptors {string.Join(", ", Context.InitialAcceptors)}";
            }

            return string.Empty;
        }
    }

    // Until a node has joined a cluster, it accepts gossip from any cluster. So acceptors found by gossip are queried only if the expected
    // cluster id is configured (pinned).
    private IEnumerable<string> QueriedNames => Context.InitialAcceptors
        .Union(newestReported?.Acceptors.Select(acceptor => acceptor.Name) ?? [])
        .Union(Context.PinnedClusterId == 0 ? [] : Membership.AliveWith(Role.Acceptor));

    /// <inheritdoc/>
    protected sealed override void OnMessage(NodeId from, Message message)
    {
        if (message is IdentityResponse response)
        {
            OnIdentityResponse(from, response);
        }

        OnRoleMessage(from, message);
    }

    /// <inheritdoc/>
    protected sealed override void OnTick()
    {
        if (!IsClusterConfirmed && Now.HasReached(nextIdentityRequest))
        {
            nextIdentityRequest = Now.Plus(Options.IdentityRequestMilliseconds);
            foreach (var name in QueriedNames)
            {
                RequestIdentity(new NodeId(name, Role.Acceptor), Context.IncarnationId);
            }
        }

        OnRoleTick();
    }

    /// <summary>
    /// Whether the cluster is known for certain. A learner that has its cluster on disk still asks the acceptors after each start.
    /// </summary>
    protected virtual bool IsClusterConfirmed => Configuration is not null;

    /// <inheritdoc cref="BaseNode.OnMessage"/>
    protected abstract void OnRoleMessage(NodeId from, Message message);

    /// <inheritdoc cref="BaseNode.OnTick"/>
    protected abstract void OnRoleTick();

    /// <summary>A majority of the acceptors is active in the cluster of <paramref name="found"/>.</summary>
    protected virtual void OnClusterFound(Configurations found)
    {
        Configurations = found;
        Report(new ConfigurationAdopted(found.Newest));
    }

    /// <summary>Reports that the cluster found is not the one that this node belongs to.</summary>
    protected void RejectCluster(ulong expected, Configuration found, string remedy)
    {
        var reason = $"the acceptors form cluster {found.ClusterId:x16}, and this node belongs to {expected:x16}: {remedy}";
        if (reason != WrongClusterReason)
        {
            WrongClusterReason = reason;
            Report(new WrongCluster(expected, found.ClusterId, string.Join(',', Context.InitialAcceptors)));
        }
    }

    private void OnIdentityResponse(NodeId from, IdentityResponse response)
    {
        if (IsClusterConfirmed || response.Nonce != Context.IncarnationId || !QueriedNames.Contains(from.Name, StringComparer.Ordinal))
        {
            return;
        }

        identities[from.Name] = response;
        if (response.State != DiskState.Active || response.Configuration is not { } configuration)
        {
            return;
        }

        var found = new Configurations(configuration, response.Previous);
        newestReported = found.Epoch > (newestReported?.Epoch ?? 0) ? found : newestReported;
        if (!IsMajorityActive(Context.InitialAcceptors, configuration.ClusterId) && !HasMajorityOfReportedSet(found))
        {
            return;
        }

        if (Context.PinnedClusterId != 0 && Context.PinnedClusterId != configuration.ClusterId)
        {
            RejectCluster(Context.PinnedClusterId, configuration, "correct the pinned cluster id or the list of acceptors");
            return;
        }

        OnClusterFound(found);
    }

    // Whether a majority of a reported acceptor set is active. A newly formed single-acceptor cluster does not count: if a cluster grew
    // from one node, and that node loses its disk but keeps its original settings, it bootstraps such a cluster by accident.
    private bool HasMajorityOfReportedSet(Configurations found) => found is not { Epoch: 0, Newest.Acceptors.Count: 1 }
        && new[] { found.Newest, found.Previous }.OfType<Configuration>()
            .Any(set => IsMajorityActive([.. set.Acceptors.Select(acceptor => acceptor.Name)], set.ClusterId));

    private bool IsMajorityActive(IReadOnlyList<string> names, ulong clusterId) => Quorum.Majority(names.Count) <= names.Count(name =>
        identities.GetValueOrDefault(name) is { State: DiskState.Active, Configuration: { } config } identity
        && config.ClusterId == clusterId
        && (config.Epoch > 0 || config.Contains(name, identity.Disk)));
}
