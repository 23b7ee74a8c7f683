using System.CommandLine;
using System.Text.Json.Nodes;
using Paxos.Administration.Connections;
using Paxos.Administration.Reporting;
using Paxos.Cli.CommandLine;
using Paxos.Cli.Commands;
using Paxos.Cli.Output;
using Paxos.Deployment;
using Paxos.Node.Protos;

namespace Paxos.Cli.Inspecting;

/// <summary><c>events</c> and <c>logs</c>: what has happened on all nodes, through any client node.</summary>
internal static class ActivityCommands
{
    private const int LinesMax = 2_000;

    /// <summary>The log levels. Their numeric values match the API's.</summary>
    private enum Level
    {
        Trace,
        Debug,
        Information,
        Warning,
        Error,
        Critical,
    }

    public static Command CreateEvents(CommandBinder binder)
    {
        var since = CreateSince();
        var command = new Command("events", "Lists the cluster's events without duplicates, newest last.") { since };
        return binder.Bind(command, async (parsed, context, cancellationToken) =>
        {
            var overview = await context.CallAsync(
                Effect.None, (channel, options) => channel.Activity.GetOverviewAsync(new(), options), cancellationToken);
            var events = Since(overview.Events, StartOf(parsed.GetValue(since), context));
            context.Printer.Print(
                new JsonObject { ["events"] = new JsonArray([.. events.Select(ToJson)]) },
                output => Table.Write(output, ["TIME", "TYPE", "SEEN BY", "EVENT"], events.Select(IReadOnlyList<string> (one) =>
                [
                    TimeText.Of(one.Time), one.Warning ? "Warning" : "Normal", one.Nodes is [var only] ? only : $"{one.Nodes.Count} nodes",
                    PrintableText.FromText(one.Outage == 0 ? one.Text : $"outage, {PartOf(one)}: {one.Text}"),
                ])));
            WarnOfMissing(context, overview.Missing);
        });
    }

    public static Command CreateLogs(CommandBinder binder)
    {
        var nodes = new Argument<string[]>("NODE") { Description = "Default: all nodes." };
        var since = CreateSince();
        var follow = new Option<bool>("--follow", "-f") { Description = "Prints new lines until Ctrl-C." };
        var tail = TypedOptions.OptionalNumber("--tail", $"The newest lines. [default: 200, or {LinesMax} with --since]", 1, LinesMax);
        var level = TypedOptions.Choice<Level>("--level", [], "The lowest log level to show.");
        var command = new Command("logs", "Prints the logs that the nodes keep in memory, merged by time.")
        {
            nodes, follow, since, tail, level,
        };
        return binder.Bind(command, (parsed, context, cancellationToken) =>
        {
            var request = new GetLogRequest
            {
                Nodes = { parsed.GetValue(nodes) ?? [] },
                Since = StartOf(parsed.GetValue(since), context),
                Level = (int)parsed.GetValue(level),
                Limit = parsed.GetValue(tail) ?? (parsed.GetValue(since) is null ? 0 : LinesMax),
            };
            return parsed.GetValue(follow)
                ? context.FollowAsync(token => FollowAsync(request, context, token), cancellationToken)
                : PrintOnceAsync(request, context, cancellationToken);
        });
    }

    public static void WarnOfMissing(CommandContext context, IReadOnlyCollection<string> nodes)
    {
        if (nodes.Count > 0)
        {
            context.WriteWarning(
                $"warning: the output is incomplete: no response from {PrintableText.FromText(string.Join(", ", nodes))}.");
        }
    }

    // An outage is shown whole if it reaches into the time, as one that still lasts does.
    private static List<ClusterEvent> Since(IReadOnlyList<ClusterEvent> newestFirst, long start)
    {
        var over = newestFirst.Where(one => one.Part == ClusterEvent.Types.Part.End && one.Time < start).Select(one => one.Outage).ToList();
        return [.. newestFirst.Where(one => one.Outage == 0 ? one.Time >= start : !over.Contains(one.Outage)).Reverse()];
    }

    private static string PartOf(ClusterEvent one) => $"{one.Part}".ToLowerInvariant();

    private static Option<TimeSpan?> CreateSince() =>
        TypedOptions.Duration("--since", "Shows only entries newer than this duration, such as 10m.");

    private static long StartOf(TimeSpan? since, CommandContext context) =>
        (context.Environment.Time.GetUtcNow() - since)?.ToUnixTimeMilliseconds() ?? 0;

    private static async Task PrintOnceAsync(GetLogRequest request, CommandContext context, CancellationToken cancellationToken) =>
        WarnOfMissing(context, (await PrintAsync(request, context, cancellationToken)).Missing);

    private static async Task FollowAsync(GetLogRequest request, CommandContext context, CancellationToken cancellationToken)
    {
        IReadOnlyCollection<string> unresponsiveNodes = [];
        while (true)
        {
            var log = await context.RetryAsync(() => PrintAsync(request, context, cancellationToken), cancellationToken);
            WarnOfMissing(context, [.. log.Missing.Except(unresponsiveNodes)]);
            unresponsiveNodes = log.Missing;
            request.Limit = LinesMax;

            // Continue each node's log after the last line that was received from it.
            request.After.Clear();
            request.After.Add(log.Positions);
            await Task.Delay(CommandContext.PollInterval, cancellationToken);
        }
    }

    private static async Task<ClusterLog> PrintAsync(GetLogRequest request, CommandContext context, CancellationToken cancellationToken)
    {
        var log = await context.CallAsync(Effect.None, (channel, it) => channel.Activity.GetLogAsync(request, it), cancellationToken);
        if (log.Omitted > 0 && request.Limit == LinesMax)
        {
            context.WriteWarning($"warning: {log.Omitted} earlier lines are left out. Name a node or a level to see fewer.");
        }

        foreach (var line in log.Lines)
        {
            var document = new JsonObject
            {
                ["time"] = TimeText.Of(line.Time),
                ["node"] = line.Node,
                ["level"] = $"{(Level)line.Level}",
                ["category"] = line.Category,
                ["eventId"] = line.EventId,
                ["message"] = line.Message,
            };
            context.Printer.PrintItem(
                document, $"{TimeText.Of(line.Time)} {line.Node} {(Level)line.Level}: {PrintableText.FromText(line.Message)}");
        }

        return log;
    }

    private static JsonObject ToJson(ClusterEvent one) => new()
    {
        ["time"] = TimeText.Of(one.Time),
        ["warning"] = one.Warning,
        ["text"] = one.Text,
        ["nodes"] = one.Nodes.ToJsonArray(),
        ["outage"] = one.Outage == 0 ? null : new JsonObject { ["id"] = one.Outage, ["part"] = PartOf(one) },
    };
}
