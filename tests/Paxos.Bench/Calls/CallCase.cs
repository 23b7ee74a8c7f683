namespace Paxos.Bench.Calls;

/// <summary>How a call reaches a member.</summary>
internal enum CallRoute
{
    Grpc,
    Json,
    Command,
}

/// <summary>A call, and how it is made.</summary>
/// <param name="IsSecure">With TLS and users.</param>
internal sealed record CallCase(TimedCall Call, CallRoute Route, int Callers, bool IsSecure)
{
    private const int ManyCallers = 32;

    /// <summary>Commands run alone: 32 of them would spend minutes in starts and logins, which one shows as well.</summary>
    public static IReadOnlyList<CallCase> All { get; } =
    [
        .. from isSecure in new[] { false, true }
           from call in CallCatalog.All
           from route in Enum.GetValues<CallRoute>()
           from callers in new[] { 1, ManyCallers }
           where isSecure || !call.NeedsUsers
           where route == CallRoute.Grpc || call.Shape != CallShape.OpenStream
           where route != CallRoute.Command || (call.Arguments is not null && callers == 1)
           select new CallCase(call, route, callers, isSecure),
    ];

    /// <summary>Such as <c>small get, gRPC, alone, plain</c>.</summary>
    public override string ToString()
    {
        var route = Route switch
        {
            CallRoute.Grpc => "gRPC",
            CallRoute.Json => "JSON",
            _ => "command",
        };
        return $"{Call.Name}, {route}, {(Callers == 1 ? "alone" : $"{Callers} callers")}, {(IsSecure ? "TLS and users" : "plain")}";
    }

    /// <summary>The caller of that number. Callers are spread over the members.</summary>
    public ICaller CreateCaller(CallCluster cluster, int number)
    {
        var member = number % CallCluster.MemberCount;
        var token = cluster.TokenFor(Call);
        return Route switch
        {
            CallRoute.Grpc => new GrpcCaller(cluster.Channels[member], token, Call.Shape, Call.Steps(number)),
            CallRoute.Json => new JsonCaller(cluster.Http, cluster.Endpoints[member].Uri, token, Call.Shape, Call.Steps(number)),
            _ => new CommandCaller(cluster.Folder, cluster.Programs.Client, [.. cluster.OptionsFor(Call, member), .. Call.Arguments!]),
        };
    }
}
