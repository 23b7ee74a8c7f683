using System.CommandLine;
using System.Text.Json.Nodes;
using Paxos.Administration.Connections;
using Paxos.Cli.CommandLine;
using Paxos.Cli.Commands;
using Paxos.Cli.Output;
using Paxos.Node.Protos;
using Paxos.Store;

namespace Paxos.Cli.Inspecting;

/// <summary><c>du</c>: shows space usage by key prefix.</summary>
internal static class DiskUsageCommand
{
    /// <summary>The timeout of calls that scan a prefix, which may cover the whole store.</summary>
    public static readonly TimeSpan WalkTimeout = TimeSpan.FromMinutes(1);

    public static Command Create(CommandBinder binder)
    {
        var prefix = new Argument<string?>("PREFIX") { Description = "Default: all keys.", Arity = ArgumentArity.ZeroOrOne };
        var depth = TypedOptions.Number("--depth", "Groups keys by this many path levels below the prefix.", 1, 100, 1);

        // SurveyOperation is the server's scan of usage by prefix.
        var limit = TypedOptions.Number("--limit", "The number of rows.", 1, SurveyOperation.RowsMax, 20);
        var command = new Command("du", "Shows space usage: keys, bytes and history by prefix, the largest first.")
        {
            prefix, depth, limit,
        };
        return binder.Bind(command, async (parsed, context, cancellationToken) =>
        {
            var request = new GetUsageRequest
            {
                Prefix = ByteText.Encode(parsed.GetValue(prefix) ?? ""),
                Depth = (int)parsed.GetValue(depth),
                Limit = (int)parsed.GetValue(limit),
            };
            using var scanContext = context.Fork(context.TimeoutOr(WalkTimeout));

            // QueryAsync is avoided: it hedges, and would start a second scan on another node when the first is slow.
            var usage = await scanContext.RunAsync(
                Effect.None, async (channel, options) => await channel.Usage.GetUsageAsync(request, options), cancellationToken);
            context.Printer.Print(
                new JsonObject { ["rows"] = new JsonArray([.. usage.Rows.Select(ToJson)]), ["total"] = ToJson(usage.Total) },
                output => Table.Write(
                    output,
                    ["KEYS", "SIZE", "HISTORY", "PREFIX"],
                    [.. usage.Rows.Select(row => Row(row, NameOf(row))), Row(usage.Total, "(total)")]));
        });
    }

    // A row of the kind Cut groups very long keys under a truncated name.
    private static string NameOf(KeyGroup row) => row.Name.Printable() + (row.Kind == KeyGroup.Types.Kind.Cut ? "…" : "");

    private static string[] Row(KeyGroup row, string name) =>
        [$"{row.Keys}", ByteSize.Format(row.Bytes), ByteSize.Format(row.HistoryBytes), name];

    private static JsonObject ToJson(KeyGroup row) => new JsonObject
    {
        ["kind"] = row.Kind.ToString(),
        ["keys"] = row.Keys,
        ["bytes"] = row.Bytes,
        ["historyBytes"] = row.HistoryBytes,
    }.Named("name", row.Name);
}
