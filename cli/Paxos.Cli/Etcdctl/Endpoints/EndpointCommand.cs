using System.CommandLine;
using Paxos.Administration.Connections;
using Paxos.Cli.CommandLine;
using Paxos.Cli.Commands;

namespace Paxos.Cli.Etcdctl.Endpoints;

/// <summary><c>endpoint status|health|hashkv</c>: calls each endpoint separately.</summary>
internal static class EndpointCommand
{
    public static Command Create(CommandBinder binder)
    {
        var cluster = new Option<bool>("--cluster") { Description = "Queries all members of the cluster.", Recursive = true };
        var revision = TypedOptions.Number(
            "--rev", "Hashes the history up to this revision; 0: all of it.", 0, long.MaxValue, fallback: 0);
        var status = new EtcdctlCommand(
            "status",
            "Shows version, size and progress of each endpoint. IS LEADER exists for compatibility with etcd; "
            + "'paxosctl status' names the actual leader.");
        var health = new EtcdctlCommand("health", "Checks each endpoint with a linearizable read.");
        var hash = new EtcdctlCommand("hashkv", "Shows the hash of what each endpoint has stored.") { revision };
        return new Command("endpoint", "Shows the status, health or hash of each endpoint.")
        {
            cluster,
            binder.Bind(status, async (parsed, context, printer, cancellationToken) => await EndpointStatus.StatusQuery.PrintAsync(
                context, await EndpointsAsync(parsed, context, cancellationToken), printer, cancellationToken)),
            binder.Bind(health, async (parsed, context, printer, cancellationToken) => await EndpointHealth.PrintAsync(
                context, await EndpointsAsync(parsed, context, cancellationToken), printer, cancellationToken)),
            binder.Bind(hash, async (parsed, context, printer, cancellationToken) =>
                await EndpointStatus.HashQuery(parsed.GetValue(revision)).PrintAsync(
                    context, await EndpointsAsync(parsed, context, cancellationToken), printer, cancellationToken)),
        };

        Task<IReadOnlyList<EndpointTarget>> EndpointsAsync(ParseResult parsed, CommandContext context, CancellationToken token) =>
            FindTargetsAsync(context, parsed.GetValue(cluster), token);
    }

    /// <summary>The given endpoints, or those of all members.</summary>
    public static async Task<IReadOnlyList<EndpointTarget>> FindTargetsAsync(
        CommandContext context, bool wholeCluster, CancellationToken cancellationToken)
    {
        if (!wholeCluster)
        {
            var endpoints = await context.FindEndpointsAsync(cancellationToken);
            return [.. endpoints.Select(it => new EndpointTarget(it.Scheme == Uri.UriSchemeHttp ? $"http://{it}" : $"{it}", it))];
        }

        var members = await MemberCommand.ListAsync(context, cancellationToken);
        var urls = members.Members.SelectMany(member => member.ClientURLs);
        var first = context.Endpoints[0];
        return [.. urls.Select(url => new EndpointTarget(url, EnforceTls(Endpoint.ParseList(url, first.Settings)[0])))];

        // Force TLS even if a member advertises http://, so that a password meant for TLS is never sent in plaintext.
        Endpoint EnforceTls(Endpoint member) =>
            first is { UsesTls: true, Settings.Credentials: not null } ? member with { Scheme = Uri.UriSchemeHttps } : member;
    }
}
