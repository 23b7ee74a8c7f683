using Grpc.Core;
using Paxos.Consensus.Messages;
using Paxos.Node.Protos;
using Paxos.Primitives;

namespace Paxos.Node.Network.Peers;

/// <summary>
/// Rejects frames (batches of peer messages) from other clusters. The roles would drop them anyway; this filter gives the sender the
/// reason. Only identity requests and responses pass between clusters, so that a node can detect that it has the wrong cluster id.
/// </summary>
internal sealed class ClusterIdFilter
{
    private ulong ownId;

    /// <summary>0 while it is unknown.</summary>
    public ulong ClusterId => Volatile.Read(ref ownId);

    public bool HasCluster => ClusterId != 0;

    /// <summary>Sets the cluster that all roles of this process belong to; 0 while they know none or differ.</summary>
    public void SetClusterId(ulong clusterId) => Volatile.Write(ref ownId, clusterId);

    /// <summary>Whether this is the id of another cluster; false while either of the two is unknown.</summary>
    public bool IsForeign(ulong clusterId)
    {
        var currentId = Volatile.Read(ref ownId);
        return currentId != 0 && clusterId != 0 && clusterId != currentId;
    }

    public bool Rejects(Envelope envelope) =>
        IsForeign(envelope.ClusterId) && envelope.Message is not (IdentityRequest or IdentityResponse);

    public FrameException Rejection(Frame frame) => new(
        StatusCode.FailedPrecondition,
        $"This node belongs to cluster {Volatile.Read(ref ownId):x16}. Sender '{frame.Sender}' belongs to cluster {frame.ClusterId:x16}.");
}
