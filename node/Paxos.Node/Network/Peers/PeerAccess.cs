using Grpc.Core;
using Paxos.Node.Network.Tls;
using Paxos.Node.Settings;
using Paxos.Node.Telemetry.Logging;

namespace Paxos.Node.Network.Peers;

/// <summary>
/// Authorizes calls on a peer port with TLS or etcd's flags. It runs before routing, so a method without a rule is refused.
/// Any peer port refuses a call that is meant for another node.
/// </summary>
/// <param name="members">Null without etcd's flags.</param>
internal sealed class PeerAccess(NodeOptions options, AuditLog audit, MemberAdmission? members = null) : IStartupFilter
{
    private static readonly string[] NodeRoles = ["proposer", "acceptor", "learner", "client"];
    private static readonly string[] AdminRoles = [NodeUri.OperatorRole, "client"];

    // Nodes forward admin calls with their own certificate. All may read, as they can read the log anyway, but a learner must not change
    // the acceptors.
    private static readonly string[] ReaderRoles = [NodeUri.OperatorRole, .. NodeRoles];
    private static readonly string[] ReconfigurerRoles = [.. AdminRoles, "proposer", "acceptor"];

    /// <summary>For each method, the roles of which the caller's certificate needs one.</summary>
    public static IReadOnlyDictionary<string, string[]> Rules { get; } = new Dictionary<string, string[]>(StringComparer.Ordinal)
    {
        ["/paxos.v1.Peer/PacedFrames"] = NodeRoles,
        ["/paxos.v1.Admin/GetStatus"] = AdminRoles,
        ["/paxos.v1.Admin/HandOver"] = AdminRoles,
        ["/paxos.v1.Acceptors/GetAcceptors"] = ReaderRoles,
        ["/paxos.v1.Acceptors/ChangeAcceptors"] = ReconfigurerRoles,
        ["/paxos.v1.Acceptors/SetExpectedMembers"] = ReconfigurerRoles,
        ["/paxos.v1.Backups/GetArchive"] = ReaderRoles,
        ["/paxos.v1.Backups/BackUp"] = ReaderRoles,
        ["/paxos.v1.ArchivedCredentials/Save"] = [NodeUri.OperatorRole],
        ["/paxos.v1.ArchivedCredentials/Read"] = [NodeUri.OperatorRole],
        ["/paxos.v1.Rescue/Plan"] = AdminRoles,
        ["/paxos.v1.Rescue/Export"] = ReaderRoles,
        ["/paxos.v1.Rescue/Upload"] = AdminRoles,
        ["/paxos.v1.RescueSource/Inspect"] = ReaderRoles,
        ["/paxos.v1.RescueSource/Save"] = AdminRoles,
        ["/paxos.v1.Reports/GetReport"] = NodeRoles,
        ["/paxos.v1.Reports/GetNodeStatus"] = NodeRoles,
        ["/paxos.v1.Reports/GetNodeLog"] = NodeRoles,
        ["/paxos.v1.Reports/GetNodeWrites"] = NodeRoles,
        ["/paxos.v1.Reports/GetNodeTop"] = ["client"],
        ["/paxos.v1.Reports/AskStore"] = NodeRoles,
    };

    public Action<IApplicationBuilder> Configure(Action<IApplicationBuilder> next) => app => next(app.Use(Wrap));

    private RequestDelegate Wrap(RequestDelegate next) => http =>
    {
        if (http.Features.Get<NodeListener>() is not { Kind: PortKind.Peer } || FindRefusal(http) is not { } refusal)
        {
            return next(http);
        }

        http.Response.ContentType = "application/grpc";
        http.Response.Headers.GrpcStatus = $"{(int)refusal.StatusCode}";
        http.Response.Headers.GrpcMessage = Uri.EscapeDataString(AuditLog.Escape(refusal.Detail));
        return Task.CompletedTask;
    };

    private Status? FindRefusal(HttpContext http)
    {
        var method = http.Request.Path.Value ?? "";
        var cluster = options.Tls.ClusterName;

        // A stream of frames tells its caller who has received it instead.
        var isStream = method.StartsWith("/paxos.v1.Peer/", StringComparison.Ordinal);
        if (!isStream && http.Request.Headers[PeerConnection.ReceiverHeader] is [var receiver] && receiver != options.Name)
        {
            return new Status(StatusCode.Unavailable, $"{receiver} does not respond on {http.Request.Host}: {options.Name} is there.");
        }

        if (options.Tls.Peer is null && members is null)
        {
            return null;
        }

        if (!Rules.TryGetValue(method, out var roles))
        {
            return new Status(StatusCode.Unimplemented, $"The peer port of {options.Name} does not serve {method}. Try a client port.");
        }

        // The frames of a stream name their sender themselves.
        var caller = http.Features.Get<RemoteIdentity>();
        if (members is not null && caller is not { Uris.Count: > 0 } && !isStream
            && !members.AdmitsCall(http.Request.Headers[PeerPasses.ShownHeader]))
        {
            var advice = $"The peer port of {options.Name} serves only the members. Call a client URL.";
            audit.Refuse(caller?.Subject ?? AuditLog.From(http), AuditLog.From(http), method, advice);
            return new Status(StatusCode.PermissionDenied, advice);
        }

        // Plaintext comes this far only where the settings allow it.
        if (caller is null || roles.Any(role => caller.HasRole(cluster, role)))
        {
            return null;
        }

        var from = AuditLog.From(http);
        var reason = $"The certificate of {from} has {NodeUri.Describe(caller.Uris)}. "
            + $"{options.Name} accepts {method} only from {string.Join(" or ", roles)} of cluster {cluster}. "
            + "Use a certificate for such a role and that cluster, or correct the node's cluster-name setting.";
        audit.Refuse(caller.Subject ?? from, from, method, reason);
        return new Status(StatusCode.PermissionDenied, reason);
    }
}
