using Paxos.Node.Protos;

namespace Paxos.Node.Network.Peers;

/// <summary>
/// Whether this node's cluster was founded closed. Every frame says so beside the cluster's id, so a node without a disk has the mark
/// before it knows its cluster. Thread-safe.
/// </summary>
/// <param name="isInsecure">Whether the owner has opened this node, which then neither takes the mark nor passes it on.</param>
internal sealed class ClosedMark(ClusterIdFilter cluster, bool isInsecure)
{
    private volatile bool isOwn;
    private ulong markedClusterId;

    public bool IsSet => isOwn || Volatile.Read(ref markedClusterId) is not 0 and var id && !cluster.IsForeign(id);

    /// <summary>Whether the node has yet to find a cluster, which may turn out to be closed.</summary>
    public bool IsUnknown => !isInsecure && !cluster.HasCluster && !IsSet;

    /// <summary>Takes the mark from the node's own disk.</summary>
    public void Set() => isOwn = true;

    public bool Covers(ulong clusterId) => clusterId != 0 && (isOwn || clusterId == Volatile.Read(ref markedClusterId));

    public void Observe(Frame frame)
    {
        if (frame is { IsClosed: true, ClusterId: not 0 } && !isInsecure && frame.ClusterId != Volatile.Read(ref markedClusterId)
            && !cluster.IsForeign(frame.ClusterId))
        {
            Volatile.Write(ref markedClusterId, frame.ClusterId);
        }
    }
}
