using Grpc.Core;
using Paxos.Node.Protos;

namespace Paxos.Node.Network.Peers;

/// <summary>Applies <see cref="MemberAdmission"/> to the frames of one stream, until one of them shows a member.</summary>
internal sealed class SenderAdmission(MemberAdmission members, ClusterIdFilter cluster)
{
    /// <summary>A member that has just restarted sends a few frames before its roles know their cluster.</summary>
    private const int DroppedFramesMax = 8;

    private bool isAdmitted;
    private int droppedFrames;

    /// <returns>False if the frame is to be dropped.</returns>
    /// <exception cref="FrameException">The sender is no member.</exception>
    public bool Admits(Frame frame)
    {
        // The frames of another cluster have a filter of their own.
        if (isAdmitted || cluster.IsForeign(frame.ClusterId))
        {
            return true;
        }

        var refusal = frame.ClusterId == 0 ? members.FindRefusal(frame.Sender, frame.SenderAddress) : null;
        isAdmitted = refusal is null;
        return isAdmitted || (++droppedFrames > DroppedFramesMax ? throw new FrameException(StatusCode.PermissionDenied, refusal!) : false);
    }
}
