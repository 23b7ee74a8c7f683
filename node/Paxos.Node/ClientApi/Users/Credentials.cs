using System.Net;
using Grpc.Core;
using Paxos.Node.Network.Connections;
using Paxos.Node.Network.Tls;
using Paxos.Node.Telemetry.Metering;
using Paxos.Store;

namespace Paxos.Node.ClientApi.Users;

/// <summary>The token or certificate that identifies a call's user. Not a record, so that no log line can print the token.</summary>
/// <remarks>
/// Authentication has two steps. <c>Identify</c> verifies a token's signature on this node, and returns the <c>Caller</c> that is sent with
/// each operation. The store then checks expiry, password changes and permissions. After the first success (<c>Admit</c>), the call
/// outlasts its token and password, but not its user: see <see cref="KnownAccess.Continue"/>.
/// </remarks>
internal sealed class Credentials
{
    public const string TokenHeader = "token";

    private const string Bearer = "Bearer ";

    private string? token;
    private string? certificateUser;
    private Credentials? parentStream;
    private volatile Caller? authenticatedCaller;
    private volatile bool hasAuthenticatedWatch;

    /// <summary>The credentials of the node's internal operations.</summary>
    public static Credentials Node { get; } = new();

    public IPAddress? Address { get; private init; }

    /// <summary>Whether a trusted CA has vouched for the caller.</summary>
    public bool HasCertificate { get; private init; }

    /// <summary>The user name with which the last operation was sent; empty while auth is disabled.</summary>
    public string User { get; set; } = string.Empty;

    /// <summary>Null for the node's own work.</summary>
    public CallerConnection? Connection { get; private init; }

    /// <summary>Null for the node's own work, and for long-lived calls such as watches.</summary>
    public CallTrace? Trace { get; private init; }

    /// <summary>The request's path.</summary>
    public string Call { get; private init; } = string.Empty;

    /// <summary>The response to a call for which <see cref="Identify"/> finds nobody.</summary>
    public FailedResult Refusal => token is null ? AccessFailures.NoCaller : AccessFailures.InvalidToken;

    /// <summary>The caller as the store has first accepted its token; null until then.</summary>
    public Caller? Admitted => authenticatedCaller;

    /// <summary>Equal for calls that have the same rights, now and later; null until a token is authenticated.</summary>
    public object? AuthenticatedUser => token is null ? certificateUser ?? string.Empty : Admitted is { } it ? (it.Name, it.Stamp) : null;

    /// <summary>Whether the node tests rights that the caller has not asked for, so that a refusal is not audited.</summary>
    public bool IsProbe { get; private set; }

    public static Credentials Of(ServerCallContext context) => Of(context.GetHttpContext());

    public static Credentials Of(HttpContext http)
    {
        var headers = http.Request.Headers;
        var header = headers[TokenHeader] is [{ Length: > 0 } tokenValue, ..] ? tokenValue : null;
        header ??= headers.Authorization is [{ Length: > 0 } authorization, ..] ? authorization : null;

        // CSRF protection: a browser sends its client certificate for any web page, so ignore it if there is an Origin header.
        var identity = headers.Origin.Count == 0 ? http.Features.Get<RemoteIdentity>() : null;
        return new Credentials
        {
            token = header?.StartsWith(Bearer, StringComparison.OrdinalIgnoreCase) == true ? header[Bearer.Length..] : header,
            certificateUser = header is null ? identity?.User : null,
            HasCertificate = identity?.Chain is not null,
            Address = http.Connection.RemoteIpAddress,
            Connection = CallerConnection.Of(http),
            Trace = CallTrace.Of(http),
            Call = http.Request.Path.Value ?? string.Empty,
        };
    }

    /// <summary>The identity to attach to store operations. Null if it is unknown, or not needed.</summary>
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

        if (authenticatedCaller is not null)
        {
            return access.Continue(authenticatedCaller);
        }

        if (signer.Verify(token) is not { } caller)
        {
            return null;
        }

        // EndsAt = 0 disables the expiry check, for an already authenticated stream or a recently used token.
        if (parentStream?.hasAuthenticatedWatch == true || access.Uses.IsInUse(token))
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
        if (authenticatedCaller is not null || caller is not { Kind: CallerKind.Token })
        {
            return;
        }

        // Using a token extends its life. A later watch on a stream does not count as a use, or it could revive an expired token.
        if (parentStream?.hasAuthenticatedWatch != true)
        {
            uses.Add(token!);
        }

        authenticatedCaller = caller;
        parentStream?.hasAuthenticatedWatch = true;
    }

    /// <summary>A copy with <see cref="IsProbe"/>.</summary>
    public Credentials ForProbe()
    {
        var probe = (Credentials)MemberwiseClone();
        probe.IsProbe = true;
        return probe;
    }

    /// <summary>Credentials for a new watch on this stream. The token may have expired since, but the password must be unchanged.</summary>
    public Credentials ForNewWatch()
    {
        var copy = (Credentials)MemberwiseClone();
        copy.parentStream = this;
        copy.authenticatedCaller = null;
        return copy;
    }
}

/// <summary>
/// The gRPC statuses for authentication and permission errors. Every API uses etcd's, so clients know when to log in again.
/// </summary>
internal static class CallerStatus
{
    /// <summary>The status for an authentication or permission failure; null for any other result.</summary>
    public static Status? Find(OperationResult? result) => (result as FailedResult)?.Error switch
    {
        StoreError.NoCaller => new Status(StatusCode.InvalidArgument, "etcdserver: user name is empty"),
        StoreError.InvalidToken => new Status(StatusCode.Unauthenticated, "etcdserver: invalid auth token"),
        StoreError.PermissionDenied => new Status(StatusCode.PermissionDenied, "etcdserver: permission denied"),
        _ => null,
    };
}
