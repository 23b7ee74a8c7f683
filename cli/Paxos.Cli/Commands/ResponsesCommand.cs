using System.CommandLine;
using System.Globalization;
using System.Text.Json.Nodes;
using Paxos.Administration.Connections;
using Paxos.Administration.Reporting;
using Paxos.Cli.Output;
using Paxos.Node.Protos;

namespace Paxos.Cli.Commands;

/// <summary>
/// <c>responses</c>: lists the requests that one client node (a server that accepts API requests) has recently answered, with the outcome
/// and latency of each.
/// </summary>
internal static class ResponsesCommand
{
    public static Command Create(CommandBinder binder) => binder.Bind(
        new Command("responses", "Lists the last 1,000 responses of this client node, newest last."),
        async (_, context, cancellationToken) =>
        {
            var response = await context.CallAsync(
                Effect.None,
                (channel, options) => channel.Node.ResponsesAsync(new ResponsesRequest(), options),
                cancellationToken);
            var records = response.Responses;
            context.Printer.Print(
                new JsonObject { ["responses"] = new JsonArray([.. records.Select(ToJson)]) },
                output => Table.Write(
                    output, ["TIME", "REQUEST", "OUTCOME", "REVISION", "LATENCY"], records.Select(Row)));
        });

    private static JsonObject ToJson(ResponseRecord record) => new()
    {
        ["time"] = TimeText.Of(record.UnixMilliseconds),
        ["request"] = record.Request,
        ["outcome"] = record.Outcome,
        ["revision"] = record.Revision,
        ["latencyMs"] = record.LatencyMilliseconds,
    };

    private static string[] Row(ResponseRecord record) =>
    [
        TimeText.Of(record.UnixMilliseconds),
        PrintableText.FromText(record.Request),
        PrintableText.FromText(record.Outcome),
        record.Revision.ToString(CultureInfo.InvariantCulture),
        $"{record.LatencyMilliseconds:F1}ms",
    ];
}
