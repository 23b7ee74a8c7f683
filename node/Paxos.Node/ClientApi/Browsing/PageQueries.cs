using System.Buffers;
using System.Text;
using Google.Protobuf;
using Grpc.Core;
using Paxos.Node.ClientApi.Etcd;
using Paxos.Node.ClientApi.Etcd.Services;
using Paxos.Node.ClientApi.Users;
using Paxos.Node.Protos;
using Paxos.Node.Protos.Etcd;
using Paxos.Node.Settings;
using Paxos.Serving.Messages;

namespace Paxos.Node.ClientApi.Browsing;

/// <summary>Serves the web UI's read-only queries of the store, with the permissions of the logged-in user.</summary>
internal sealed class PageQueries(EtcdStore store, UsageService usage, AuthService auth, PageSessions sessions)
{
    public const string LogIn = "login";
    public const string LogOut = "logout";

    public static readonly Status SessionEnded = new(StatusCode.Unauthenticated, "The session has ended. Log in again.");

    /// <summary>The paths below <c>/api/</c>.</summary>
    public static IReadOnlyList<string> Names { get; } = [LogIn, LogOut, "keys", "versions", "leases", "usage", "top", "quotas"];

    /// <returns>The response as JSON.</returns>
    /// <exception cref="RpcException">The query is malformed or refused, or the store does not respond.</exception>
    public async Task<string> RespondAsync(PageQuestion query, ServerCallContext context)
    {
        var headers = context.GetHttpContext().Request.Headers;
        var session = headers[Credentials.TokenHeader].ToString();
        if (query.Name == LogOut)
        {
            sessions.End(session);
            return "{}";
        }

        if (query.Name != LogIn)
        {
            if (PageSessions.FindNode(session) is not null)
            {
                headers[Credentials.TokenHeader] = sessions.FindToken(session) ?? throw new RpcException(SessionEnded);
            }

            await CheckCallerAsync(query, context);
        }

        return JsonMessages.Format(query.Name switch
        {
            LogIn => BeginSession(await auth.Authenticate(Parse<AuthenticateRequest>(), context)),
            "keys" => await usage.ListKeys(Parse<ListKeysRequest>(), context),
            "versions" => await usage.ListVersions(Parse<ListVersionsRequest>(), context),
            "leases" => await usage.ListLeasedKeys(Parse<ListLeasedKeysRequest>(), context),
            "usage" => await usage.GetUsage(Parse<GetUsageRequest>(), context),
            "top" => await usage.GetTop(Parse<GetTopRequest>(), context),
            "quotas" => (IMessage)await usage.ListQuotas(Parse<ListQuotasRequest>(), context),
            _ => throw new RpcException(new Status(StatusCode.Unimplemented, "The client node does not support this query. Upgrade it.")),
        });

        T Parse<T>()
            where T : IMessage, new() =>
            (T)JsonMessages.Parse(new ReadOnlySequence<byte>(Encoding.UTF8.GetBytes(query.Json)), new T().Descriptor);
    }

    private AuthenticateResponse BeginSession(AuthenticateResponse login) => new() { Token = sessions.Begin(login.Token) };

    // Only a login token authenticates the caller. A client certificate belongs to the forwarding node, or was sent by a browser without
    // the user's intent.
    private async Task CheckCallerAsync(PageQuestion query, ServerCallContext context)
    {
        // Reads only whether authentication is enabled, so no user name is passed.
        var access = await store.ReadSecretsAsync(
            string.Empty, RequestKind.LinearizableRead, store.DeadlineOf(context), context.CancellationToken);
        if (access.State.IsEnabled && context.GetHttpContext().Request.Headers[Credentials.TokenHeader] is not [{ Length: > 0 }])
        {
            throw new RpcException(new Status(StatusCode.Unauthenticated, "Log in to see the keys that your user may read."));
        }

        // WithoutUsers: the web UI allows this query while authentication is disabled.
        if (!access.State.IsEnabled && !query.WithoutUsers)
        {
            throw new RpcException(new Status(
                StatusCode.PermissionDenied,
                $"The cluster has no users, so the web UI shows keys only with the setting {SecuritySettings.ShowKeys.Name}, "
                + "and only under a name that no other site can have. Turn that setting on, or enable authentication."));
        }
    }
}
