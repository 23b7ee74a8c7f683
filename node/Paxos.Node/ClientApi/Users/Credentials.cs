using System.Net;
using Grpc.Core;
using Paxos.Node.Network.Connections;
using Paxos.Node.Network.Tls;
using Paxos.Node.Telemetry.Metering;
using Paxos.Protocol.Store;

namespace Paxos.Node.ClientApi.Users;

/// <summary>The token or certificate that identifies a call's user. Not a record, so that no log line can print the token.</summary>
internal sealed class Credentials
{
    public const string TokenHeader = "token";

    private const string Bearer = "Bearer ";

    private string? token;
    private string? certificateUser;
    private Credentials? stream;
    private volatile Caller? admitted;
    private volatile bool hasAdmittedWatch;

    /// <summary>For the node's own work.</summary>
    public static Credentials Node { get; } = new();

    public IPAddress? Address { get; private init; }

    /// <summary>The name with which the last operation was sent; empty without users.</summary>
    public string User { get; set; } = string.Empty;

    /// <summary>Null for the node's own work.</summary>
    public CallerConnection? Connection { get; private init; }

    /// <summary>Null for the node's own work, and for long-lived calls such as watches.</summary>
    public CallTrace? Trace { get; private init; }

    /// <summary>The request's path.</summary>
    public string Call { get; private init; } = string.Empty;

    /// <summary>The response to a call for which <see cref="Identify"/> finds nobody.</summary>
    public FailedResult Refusal => token is null ? AccessFailures.NoCaller : AccessFailures.InvalidToken;

    public static Credentials Of(ServerCallContext context) => Of(context.GetHttpContext());

    public static Credentials Of(HttpContext http)
    {
        var headers = http.Request.Headers;
        var given = headers[TokenHeader] is [{ Length: > 0 } first, ..] ? first : null;
        given ??= headers.Authorization is [{ Length: > 0 } second, ..] ? second : null;
        return new Credentials
        {
            token = given?.StartsWith(Bearer, StringComparison.OrdinalIgnoreCase) == true ? given[Bearer.Length..] : given,

            // A browser shows its certificate for any page that makes it post here, and names that page as the origin.
            certificateUser = given is null && headers.Origin.Count == 0 ? http.Features.Get<RemoteIdentity>()?.User : null,
            Address = http.Connection.RemoteIpAddress,
            Connection = CallerConnection.Of(http),
            Trace = CallTrace.Of(http),
            Call = http.Request.Path.Value ?? string.Empty,
        };
    }

    /// <summary>The identity to attach to store operations; null if unknown or not needed. Older learners cannot decode one.</summary>
    public Caller? Identify(KnownAccess access)
    {
        var signer = access.Signer;
        if (this == Node)
        {
            return signer.State.IsInitial ? null : Caller.Node;
        }

        if (!signer.State.IsEnabled)
        {
            return null;
        }

        if (token is null)
        {
            return certificateUser is null ? null : new Caller(CallerKind.Name, certificateUser);
        }

        if (admitted is not null)
        {
            return admitted with { Kind = CallerKind.Name };
        }

        if (signer.Verify(token) is not { } caller)
        {
            return null;
        }

        if (stream?.hasAdmittedWatch == true || access.Uses.IsInUse(token))
        {
            return caller with { EndsAt = 0 };
        }

        return caller;
    }

    /// <summary>
    /// Records that the store has authenticated the caller. The call then stays valid as long as the user's permissions do, even if the
    /// token or the password changes, because etcd's clients treat the refusal of a stream as final.
    /// </summary>
    public void Admit(Caller? caller, TokenUses uses)
    {
        if (caller is not { Kind: CallerKind.Token })
        {
            return;
        }

        // An old stream may have shown a token that has expired, which must not come back to life.
        if (stream?.hasAdmittedWatch != true)
        {
            uses.Add(token!);
        }

        admitted = caller;
        stream?.hasAdmittedWatch = true;
    }

    /// <summary>For a further watch on this stream. Its token may have expired since, but the password must be the same.</summary>
    public Credentials ForNewWatch()
    {
        var own = (Credentials)MemberwiseClone();
        own.stream = this;
        own.admitted = null;
        return own;
    }
}

/// <summary>
/// The gRPC statuses for authentication and permission errors. Every API uses etcd's, so clients know when to log in again.
/// </summary>
internal static class CallerStatus
{
    /// <summary>Null for a result that is no refusal of the caller.</summary>
    public static Status? Find(OperationResult? result) => (result as FailedResult)?.Error switch
    {
        StoreError.NoCaller => new Status(StatusCode.InvalidArgument, "etcdserver: user name is empty"),
        StoreError.InvalidToken => new Status(StatusCode.Unauthenticated, "etcdserver: invalid auth token"),
        StoreError.PermissionDenied => new Status(StatusCode.PermissionDenied, "etcdserver: permission denied"),
        _ => null,
    };
}
