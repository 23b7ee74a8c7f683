using Grpc.Core;
using Paxos.Node.Network.Tls;
using Paxos.Node.Settings;
using Paxos.Node.Telemetry.Logging;

namespace Paxos.Node.Network.Peers;

/// <summary>Authorizes calls on a peer port with TLS. It runs before routing, so a method without a rule is refused.</summary>
internal sealed class PeerAccess(NodeOptions options, AuditLog audit) : IStartupFilter
{
    private static readonly string[] Nodes = ["proposer", "acceptor", "learner", "client"];
    private static readonly string[] Admins = [NodeUri.OperatorRole, "client"];

    // Nodes forward admin calls with their own certificate. All may read, as they can read the log anyway, but a learner must not change
    // the acceptors.
    private static readonly string[] Readers = [NodeUri.OperatorRole, .. Nodes];
    private static readonly string[] Changers = [.. Admins, "proposer", "acceptor"];

    /// <summary>For each method, the roles of which the caller's certificate needs one.</summary>
    public static IReadOnlyDictionary<string, string[]> Rules { get; } = new Dictionary<string, string[]>(StringComparer.Ordinal)
    {
        ["/paxos.v1.Peer/Frames"] = Nodes,
        ["/paxos.v1.Admin/GetStatus"] = Admins,
        ["/paxos.v1.Admin/HandOver"] = Admins,
        ["/paxos.v1.Acceptors/GetAcceptors"] = Readers,
        ["/paxos.v1.Acceptors/ChangeAcceptors"] = Changers,
        ["/paxos.v1.Acceptors/SetExpectedMembers"] = Changers,
        ["/paxos.v1.Backups/GetArchive"] = Readers,
        ["/paxos.v1.Backups/BackUp"] = Readers,
        ["/paxos.v1.Rescue/Plan"] = Admins,
        ["/paxos.v1.Rescue/Export"] = Readers,
        ["/paxos.v1.RescueSource/Inspect"] = Readers,
        ["/paxos.v1.Reports/GetReport"] = Nodes,
        ["/paxos.v1.Reports/GetNodeStatus"] = Nodes,
        ["/paxos.v1.Reports/GetNodeLog"] = Nodes,
        ["/paxos.v1.Reports/GetNodeTop"] = ["client"],
        ["/paxos.v1.Reports/AskStore"] = Nodes,
    };

    public Action<IApplicationBuilder> Configure(Action<IApplicationBuilder> next) =>
        options.Tls.Peer is null ? next : app => next(app.Use(Wrap));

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
        if (!Rules.TryGetValue(method, out var roles))
        {
            // Newer nodes recognize an older one by this code.
            return new Status(StatusCode.Unimplemented, $"The peer port of {options.Name} does not serve {method}. Try a client port.");
        }

        // Plaintext comes this far only where the settings allow it.
        if (http.Features.Get<RemoteIdentity>() is not { } caller || roles.Any(role => caller.HasRole(cluster, role)))
        {
            return null;
        }

        var from = AuditLog.From(http);
        var sentence = $"The certificate of {from} has {NodeUri.Describe(caller.Uris)}. "
            + $"{options.Name} accepts {method} only from {string.Join(" or ", roles)} of cluster {cluster}. "
            + "Call with such a certificate, or correct cluster-name.";
        audit.Refuse(caller.Subject ?? from, from, method, sentence);
        return new Status(StatusCode.PermissionDenied, sentence);
    }
}
