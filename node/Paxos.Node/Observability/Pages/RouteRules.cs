using System.Collections.Frozen;

namespace Paxos.Node.Observability.Pages;

/// <summary>Who may read a page on a client port while authentication is enabled.</summary>
internal enum RouteRule
{
    /// <summary>Anybody, even where the other pages need the web password or a certificate.</summary>
    Probe,

    Anybody,

    /// <summary>The store checks the permissions of the caller's token.</summary>
    ByStore,

    /// <summary>Any user, as for the member list and the events over gRPC.</summary>
    User,

    Root,

    /// <summary>Only root. The web port serves it to others too, but without the audit's lines.</summary>
    Audit,
}

/// <summary>The rule of every page. The routes of the JSON gateway have the rules of their gRPC methods.</summary>
internal static class RouteRules
{
    private static readonly (RouteRule Rule, string Patterns)[] Rows =
    [
        (RouteRule.Probe, "/healthz /readyz /health /livez/{check?} /readyz/{check?} /version"),
        (RouteRule.Anybody, "/metrics /{**path}"),
        (RouteRule.ByStore, "/api/login /api/logout /api/keys /api/versions /api/leases /api/usage /api/top /api/quotas"),
        (RouteRule.User, "/ /status.json /debug/vars /api/status /api/overview /nodes/{name} /nodes/{name}/status.json"),
        (RouteRule.Root, "/view-logs /api/log /api/writes /nodes/{name}/logs/stream /nodes/{name}/api/writes"),
        (RouteRule.Audit, "/logs /logs/stream"),
    ];

    public static FrozenDictionary<string, RouteRule> ByPattern { get; } = Rows
        .SelectMany(row => row.Patterns.Split(' '), (row, pattern) => KeyValuePair.Create(pattern, row.Rule))
        .ToFrozenDictionary(StringComparer.Ordinal);

    /// <exception cref="InvalidOperationException">The page has no rule, so it cannot be mapped.</exception>
    public static RouteRule Of(EndpointBuilder endpoint)
    {
        var pattern = ((RouteEndpointBuilder)endpoint).RoutePattern.RawText ?? "";
        return ByPattern.TryGetValue(pattern, out var rule)
            ? rule
            : throw new InvalidOperationException($"The page '{pattern}' has no access rule. Add it to {nameof(RouteRules)}.");
    }
}
