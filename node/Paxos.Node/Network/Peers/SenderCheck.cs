using Grpc.Core;
using Paxos.Node.Network.Tls;
using Paxos.Node.Protos;
using Paxos.Node.Settings;
using Paxos.Node.Telemetry.Logging;
using Paxos.Primitives;

namespace Paxos.Node.Network.Peers;

/// <summary>
/// Checks the sender name and roles in a stream's frames against the certificate of its connection. A frame is a batch of peer messages
/// (parcels).
/// </summary>
internal sealed class SenderCheck(RemoteIdentity caller, string cluster, string from, AuditLog audit)
{
    // Caches the roles that the certificate allows for the last frame's sender, so that most frames need only a name comparison.
    private string? lastSender;
    private RoleSet allowedRoles;

    /// <exception cref="FrameException">The frame claims more than the certificate has.</exception>
    public void Check(Frame frame)
    {
        if (frame.Sender != lastSender)
        {
            lastSender = frame.Sender;
            allowedRoles = RoleSet.Of([.. Enum.GetValues<Role>().Where(role => caller.Names(cluster, role, lastSender))]);
        }

        if (allowedRoles == RoleSet.None)
        {
            throw Refuse(lastSender);
        }

        for (var index = 0; index < frame.Parcels.Count; index++)
        {
            // WireMapping rejects other role numbers, except 0 (no role) in gossip.
            if ((Role)frame.Parcels[index].FromRole is >= Role.Proposer and <= Role.Client and var claimed && !allowedRoles.Has(claimed))
            {
                throw Refuse($"{lastSender} as {NodeOptions.NameOf(claimed)}");
            }
        }
    }

    private FrameException Refuse(string claimedSender)
    {
        var reason = $"The certificate of {from} has {NodeUri.Describe(caller.Uris)}. The message claims to be from {claimedSender}. "
            + "Give each node a certificate with its own name and roles.";
        audit.Refuse(caller.Subject ?? from, from, $"frame of {claimedSender}", reason);
        return new FrameException(StatusCode.PermissionDenied, AuditLog.Escape(reason));
    }
}
