using Paxos.Consensus.Log;
using Paxos.Consensus.Messages;
using Paxos.Consensus.Nodes;
using Paxos.Primitives;
using Paxos.Primitives.Timing;

namespace Paxos.Consensus.Reconfiguring;

/// <summary>
/// Polls acceptors for the identity of their disks, on behalf of the leader. Membership changes depend on the results: which members can
/// vote, and which acceptors run with an empty data folder, because they are new or have lost their disk. Members that acknowledge
/// heartbeats are not polled, so a healthy cluster has no extra traffic. Gossip only selects whom to poll (rule G1 in protocol.md).
/// </summary>
/// <param name="own">The acceptor set of the leader's ballot.</param>
internal sealed class AcceptorProbes(BaseNode node, Ballot ballot, Configuration own)
{
    private readonly SortedDictionary<string, IdentityResponse> identities = new(StringComparer.Ordinal);

    // An acceptor syncs its disk before it responds, so the time for which a response counts as fresh adapts to the measured latency (rule
    // Q1).
    private readonly SortedDictionary<string, LatencyEstimate> latencies = new(StringComparer.Ordinal);
    private readonly Contact[] contacts = [.. own.Acceptors.Select(_ => new Contact(node.Now, CanVote: false))];

    // A nonce is this number plus the request's time, so that a delayed response is recognised as stale.
    private readonly ulong nonceBase = ballot.Owner + (ballot.Round << 40);
    private readonly Instant leadingSince = node.Now;
    private Instant nextRequest;

    /// <summary>The fresh responses, by name.</summary>
    public IEnumerable<KeyValuePair<string, IdentityResponse>> Identities => identities.Where(each => IsFresh(each.Key, each.Value));

    /// <summary>The named acceptor's recent response; null if there is none.</summary>
    public IdentityResponse? Find(string name) =>
        identities.TryGetValue(name, out var identity) && IsFresh(name, identity) ? identity : null;

    /// <summary>
    /// The id of the named acceptor's disk, if it is blank (uninitialized) and may join; otherwise null. A disk that was removed from the
    /// cluster may not rejoin, because it can be deleted at any time.
    /// </summary>
    public DiskId? FindBlank(string name)
    {
        return Find(name) is { State: DiskState.Blank, Disk: var disk } && !node.Configurations!.Contains(disk) ? disk : null;
    }

    /// <summary>Whether a member of the leader's own configuration responds and has disk space.</summary>
    public bool CanVote(DiskId disk) => own.IndexOf(disk) is >= 0 and var index && contacts[index].CanVote && !IsSilent(disk);

    /// <summary>Milliseconds since a member of the leader's own configuration responded, or since this leadership started.</summary>
    public long SilenceOf(DiskId disk) => node.Now.Since(contacts[own.IndexOf(disk)].At);

    /// <summary>The member at <paramref name="index"/> has voted or confirmed.</summary>
    public void OnContact(int index, bool hasSpace) => contacts[index] = new Contact(node.Now, hasSpace);

    public void OnIdentityResponse(NodeId from, IdentityResponse response)
    {
        if (AgeOf(response) <= (ulong)node.Now.Since(leadingSince) && latencies.TryGetValue(from.Name, out var latency))
        {
            latency.Add(node.Now.Plus(-(long)AgeOf(response)), node.Now);
        }

        if (IsFresh(from.Name, response) && (Find(from.Name) is not { } previous || AgeOf(response) <= AgeOf(previous)))
        {
            identities[from.Name] = response;
        }
    }

    public void OnLinkLost(LinkLost lost)
    {
        identities.Remove(lost.Name);
        if (own.Find(lost.Name) is { } member)
        {
            var index = own.IndexOf(member.Disk);
            contacts[index] = contacts[index] with { CanVote = false };
        }
    }

    public void Tick()
    {
        if (!node.Now.HasReached(nextRequest))
        {
            return;
        }

        var configurations = node.Configurations!;
        var isReconfiguring = configurations.Epoch > own.Epoch;
        nextRequest = node.Now.Plus(isReconfiguring ? node.Options.ResendMilliseconds : node.Options.IdentityRequestMilliseconds);
        foreach (var (name, _) in identities.Where(identity => !IsFresh(identity.Key, identity.Value)).ToArray())
        {
            identities.Remove(name);
        }

        var members = isReconfiguring ? configurations.Acceptors : own.Acceptors.Where(member => IsSilent(member.Disk));
        var nonMembers = node.Membership.AliveWith(Role.Acceptor).Where(name => own.Find(name) is null);
        var namesToPoll = members.Select(member => member.Name).Union(nonMembers).ToArray();
        foreach (var name in latencies.Keys.Except(namesToPoll).ToArray())
        {
            latencies.Remove(name);
        }

        foreach (var name in namesToPoll)
        {
            latencies.TryAdd(name, new LatencyEstimate());
            node.RequestIdentity(new NodeId(name, Role.Acceptor), nonceBase + (ulong)node.Now.Milliseconds);
        }
    }

    private bool IsSilent(DiskId disk) => SilenceOf(disk) >= node.Options.ElectionMinimumMilliseconds;

    private ulong AgeOf(IdentityResponse response) => nonceBase + (ulong)node.Now.Milliseconds - response.Nonce;

    private bool IsFresh(string name, IdentityResponse response) =>
        AgeOf(response) < (ulong)(node.Options.ElectionMaximumMilliseconds + (2 * (latencies.GetValueOrDefault(name)?.Milliseconds ?? 0)));

    private readonly record struct Contact(Instant At, bool CanVote);
}
