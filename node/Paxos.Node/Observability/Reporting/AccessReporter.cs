using Paxos.Consensus.Gossip;
using Paxos.Node.ClientApi.Requests;
using Paxos.Node.ClientApi.Users;
using Paxos.Node.EventLoop;
using Paxos.Node.Network.Peers;
using Paxos.Node.Settings;
using Paxos.Node.Telemetry;

namespace Paxos.Node.Observability.Reporting;

/// <summary>Adds to the node's status whom it admits. It runs on the event loop.</summary>
internal sealed class AccessReporter(NodeOptions options, KnownAccess access, ModeGate gate, ClosedMark mark, HostedRoles roles)
    : IStatusContributor
{
    private readonly Exposure exposure = Exposure.Of(options);

    public NodeStatus AddTo(NodeStatus status)
    {
        var hasUsers = access.IsEnabled || Member.MayHaveUsers(roles.Membership.Members);

        // Only a client node knows the mode, once it has read the store.
        var lacksUsers = !hasUsers && status.Mode is not null && gate.Closure is null;
        return status with
        {
            UsersEnabled = hasUsers,
            AdmitsAnybody = exposure.PeerPortIsOpen || (exposure.ClientPortIsOpen && lacksUsers && gate.Strangers == StrangerRule.Admitted),
            PageIsOpen = options.Tls.HasPublicPages || (!options.Tls.GuardsPage && (options.IsInsecure || !(hasUsers || mark.IsSet))),
            Warnings = lacksUsers && gate.Strangers == StrangerRule.Refused
                ? [StoreGateway.StrangerAdvice, .. status.Warnings]
                : status.Warnings,
        };
    }
}
