using Paxos.Consensus.Nodes;
using Paxos.Primitives;

namespace Paxos.Consensus.Accepting;

/// <summary>
/// The learners that ask this acceptor for a cluster, and have the data of another one. If all acceptors have lost their disks, those are
/// the only copies (rule F4 in protocol.md). No setting names the learners, so an acceptor can only listen for them.
/// </summary>
public sealed class FormerLearners(BaseNode node)
{
    /// <summary>For a learner that finds a new cluster, which has formed in its absence.</summary>
    public const string LearnerRemedy = "it may have the only copy of its cluster's data; to save that, start the acceptors on new data "
        + "folders while it runs, and run paxosctl rescue plan; if the new cluster is intended, move this learner's data folder aside";

    private const int LearnersMax = 64;

    /// <summary>A learner that only restarts must not give the acceptors their chance.</summary>
    private const long MemoryMilliseconds = 60_000;

    private readonly SortedDictionary<string, (ulong ClusterId, Instant HeardAt)> heard = new(StringComparer.Ordinal);
    private Instant? listensUntil;

    /// <summary>Whether the learners have had their time to speak.</summary>
    public bool HasListened => listensUntil is { } end && node.Now.HasReached(end);

    /// <summary>What the acceptor says of them; null if there is none.</summary>
    public string? Obstacle => List() is [var first, ..] former
        ? $"{NameList.Join([.. former.Select(it => it.Name)], "and")} may have the only data of cluster {first.ClusterId:x16}; "
            + "to save it, run paxosctl rescue plan; if a new cluster is intended, move the data folder of each such learner aside"
        : null;

    public void Tick() => listensUntil ??= node.Now.Plus(node.Options.LearnerWaitMilliseconds);

    public void Add(string name, ulong clusterId)
    {
        // Learners are started together, so the others are not far behind the first. The process's own one is no such sign, but a node
        // with all roles must not wait at each first start.
        var end = node.Now.Plus(name == node.Id.Name ? 0 : node.Options.LearnerWaitMilliseconds / 10);
        listensUntil = listensUntil is { } earlier && end.HasReached(earlier) ? earlier : end;
        if (clusterId == 0 || clusterId == node.Configuration?.ClusterId)
        {
            heard.Remove(name);
        }
        else if (heard.Count < LearnersMax || heard.ContainsKey(name))
        {
            heard[name] = (clusterId, node.Now);
        }
    }

    private List<(string Name, ulong ClusterId)> List() =>
    [
        .. heard.Where(it => it.Value.ClusterId != node.Configuration?.ClusterId && node.Now.Since(it.Value.HeardAt) < MemoryMilliseconds)
            .Select(it => (it.Key, it.Value.ClusterId)),
    ];
}
