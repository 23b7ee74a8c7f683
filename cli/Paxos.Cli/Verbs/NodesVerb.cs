using System.CommandLine;
using System.Text.Json.Nodes;
using Paxos.Cli.Connections;
using Paxos.Cli.Failures;
using Paxos.Cli.Output;
using Paxos.Node.Protos;
using Paxos.Operator.Api;

namespace Paxos.Cli.Verbs;

internal static class NodesVerb
{
    public static Command Create(VerbBinder binder) => binder.Bind(
        new Command("nodes", "Lists all members, and says whether the cluster serves and how many may fail. Ends with 1 if it does not."),
        async (_, context, cancellationToken) =>
        {
            var response = await ServiceHealthOutput.AwaitResponseAsync(context.CallAsync(
                Effect.None,
                (channel, options) => channel.Node.NodesAsync(new NodesRequest(), options),
                cancellationToken));
            var nodes = response.Nodes.OrderBy(node => node.Name, StringComparer.Ordinal).ToArray();
            var wide = context.Printer.Wide;
            context.Printer.Print(
                new JsonObject
                {
                    ["nodes"] = new JsonArray([.. nodes.Select(ToJson)]),
                    ["service"] = ServiceHealthOutput.ToJson(response.Service),
                    ["refusals"] = response.Refusals.ToJsonArray(),
                },
                output =>
                {
                    Table.Write(
                        output,
                        wide ? [.. NodesTable.Titles, "WEB", "CLIENT", "VERSION"] : NodesTable.Titles,
                        nodes.Select(node => wide ? [.. NodesTable.Row(node), .. WideRow(node)] : NodesTable.Row(node)));
                    ServiceHealthOutput.Write(output, response.Service);
                    foreach (var refusal in response.Refusals)
                    {
                        output.WriteLine($"No link: {PrintableText.FromText(refusal)}");
                    }
                });
            if (response.Service?.State == ServiceHealthOutput.DoesNotServe)
            {
                throw CommandFailure.Rejected("The cluster does not serve.");
            }
        });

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
    };

    private static string[] WideRow(NodeRecord node) => [node.WebAddress, node.ClientAddress, node.Version];
}
