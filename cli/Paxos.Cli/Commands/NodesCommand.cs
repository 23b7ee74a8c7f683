using System.CommandLine;
using System.Globalization;
using System.Text.Json.Nodes;
using Paxos.Administration.Connections;
using Paxos.Administration.Failures;
using Paxos.Administration.Reporting;
using Paxos.Api.Status;
using Paxos.Cli.Output;
using Paxos.Deployment;
using Paxos.Node.Protos;

namespace Paxos.Cli.Commands;

/// <summary><c>nodes</c>: lists the members and the cluster's health.</summary>
internal static class NodesCommand
{
    private static readonly string[] WideTitles = ["WEB", "CLIENT", "VERSION"];

    public static Command Create(CommandBinder binder)
    {
        var watch = new Option<bool>("--watch") { Description = "Prints the list again whenever it changes, until Ctrl-C." };
        var command = new Command(
            "nodes", "Lists all members, the cluster's availability, and how many nodes may fail. Exits with 1 if it is unavailable.")
        {
            watch,
        };
        return binder.Bind(command, async (parsed, context, cancellationToken) =>
        {
            if (parsed.GetValue(watch))
            {
                await context.FollowAsync(token => WatchAsync(context, token), cancellationToken);
                return;
            }

            var response = await ServiceHealthOutput.AwaitResponseAsync(ReadAsync(context, cancellationToken));
            Print(response, context.Printer);
            if (response.Service?.State == ServiceStatus.DoesNotServe)
            {
                throw CommandFailure.Rejected("The cluster does not serve.");
            }
        });
    }

    private static Task<NodesResponse> ReadAsync(CommandContext context, CancellationToken cancellationToken) =>
        context.CallAsync(Effect.None, (channel, options) => channel.Node.NodesAsync(new NodesRequest(), options), cancellationToken);

    // Uptimes and applied log positions change constantly, so they do not trigger a reprint.
    private static async Task WatchAsync(CommandContext context, CancellationToken cancellationToken)
    {
        for (string? lastSummary = null; ; await Task.Delay(CommandContext.PollInterval, cancellationToken))
        {
            var response = await context.RetryAsync(() => ReadAsync(context, cancellationToken), cancellationToken);
            var states = response.Nodes.Select(node => $"{node.Name} {node.Status} {node.Leader} {node.Version}");
            var summary = string.Join(' ', [response.Service?.Sentence, response.ClusterVersion, .. states.Order(StringComparer.Ordinal)]);
            if (summary != lastSummary)
            {
                var now = context.Environment.Time.GetUtcNow().ToUnixTimeMilliseconds();
                context.Printer.PrintMessage($"{(lastSummary is null ? "" : "\n")}{TimeText.Of(now)}");
                Print(response, context.Printer);
                lastSummary = summary;
            }
        }
    }

    // Service is the cluster's health. Refusals describe the peer connections that fail because of TLS or a certificate.
    private static void Print(NodesResponse response, Printer printer)
    {
        var nodes = response.Nodes.OrderBy(node => node.Name, StringComparer.Ordinal).ToArray();
        var wide = printer.Wide;
        printer.Print(
            new JsonObject
            {
                ["nodes"] = new JsonArray([.. nodes.Select(ToJson)]),
                ["service"] = ServiceHealthOutput.ToJson(response.Service),
                ["refusals"] = response.Refusals.ToJsonArray(),
                ["clusterVersion"] = response.ClusterVersion.Length > 0 ? response.ClusterVersion : null,
            },
            output =>
            {
                Table.Write(
                    output,
                    [.. NodesTable.Titles, .. wide ? WideTitles : [], "SYNC", "RTT"],
                    nodes.Select(node => Row(node, wide)));

                // Scripts read the health from the last line.
                if (response.ClusterVersion.Length > 0)
                {
                    output.WriteLine($"Cluster version: {PrintableText.FromText(response.ClusterVersion)}");
                }

                ServiceHealthOutput.Write(output, response.Service);
                foreach (var refusal in response.Refusals)
                {
                    output.WriteLine($"No link: {PrintableText.FromText(refusal)}");
                }
            });
    }

    // Applied is a log position, age is the uptime, away is the time since the last response, and behind is the replication lag.
    private static JsonObject ToJson(NodeRecord node) => new()
    {
        ["name"] = node.Name,
        ["roles"] = node.Roles.ToJsonArray(),
        ["status"] = node.Status,
        ["leader"] = node.Leader,
        ["applied"] = node.Applied,
        ["ageMs"] = node.AgeMilliseconds,
        ["awayMs"] = node.AwayMilliseconds,
        ["behindMs"] = node.BehindMilliseconds,
        ["peerAddress"] = node.PeerAddress,
        ["webAddress"] = node.WebAddress,
        ["clientAddress"] = node.ClientAddress,
        ["version"] = node.Version,
        ["syncMs"] = node.SyncMilliseconds > 0 ? node.SyncMilliseconds : null,
        ["roundTripMs"] = node.RoundTripMilliseconds > 0 ? node.RoundTripMilliseconds : null,
    };

    // SYNC is the node's disk sync latency, and RTT its round trip to the leader. They come last in both the normal and the wide table,
    // because scripts address the earlier columns by position.
    private static string[] Row(NodeRecord node, bool wide) =>
        [.. NodesTable.Row(node), .. wide ? WideRow(node) : [], Timing(node.SyncMilliseconds), Timing(node.RoundTripMilliseconds)];

    private static string[] WideRow(NodeRecord node) => [node.WebAddress, node.ClientAddress, node.Version];

    private static string Timing(double milliseconds) =>
        milliseconds > 0 ? string.Create(CultureInfo.InvariantCulture, $"{milliseconds:0.##}ms") : "";
}
