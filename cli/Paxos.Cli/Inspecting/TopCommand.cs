using System.CommandLine;
using System.Text.Json.Nodes;
using Paxos.Administration.Connections;
using Paxos.Administration.Reporting;
using Paxos.Cli.Commands;
using Paxos.Cli.Output;
using Paxos.Node.Protos;
using static System.FormattableString;

namespace Paxos.Cli.Inspecting;

/// <summary><c>top</c>: shows the load by caller and by prefix.</summary>
internal static class TopCommand
{
    public static Command Create(CommandBinder binder) => binder.Bind(
        new Command("top", "Shows the busiest callers and prefixes of the last 20 seconds, slow requests, and watches that lag."),
        async (_, context, cancellationToken) =>
        {
            var top = await context.CallAsync(Effect.None, (channel, it) => channel.Usage.GetTopAsync(new(), it), cancellationToken);
            var document = new JsonObject
            {
                ["callers"] = new JsonArray([.. top.Callers.Select(load => WithCaller(ToJson(load), load.User, load.Address))]),
                ["prefixes"] = new JsonArray([.. top.Prefixes.Select(load => ToJson(load).Named("prefix", load.Prefix))]),
                ["slow"] = new JsonArray([.. top.Slow.Select(ToJson)]),
                ["lagging"] = new JsonArray([.. top.Lagging.Select(ToJson)]),
            };
            context.Printer.Print(document, output =>
            {
                WriteLoads(output, "CALLER", top.Callers, load => CallerOf(load.User, load.Address));
                output.WriteLine();
                WriteLoads(output, "PREFIX", top.Prefixes, load => load.Prefix.Printable());
                WriteDelays(output, "SLOW", top.Slow);
                WriteDelays(output, "LAGGING", top.Lagging);
            });
            ActivityCommands.WarnOfMissing(context, top.Missing);
        });

    private static string CallerOf(string user, string address) => PrintableText.FromText(user.Length > 0 ? $"{user}@{address}" : address);

    // A Load holds per-second rates. Waiting is the total request latency per second, so Waiting / Requests is the mean latency.
    private static void WriteLoads(TextWriter output, string title, IEnumerable<Load> loads, Func<Load, string> nameOf) => Table.Write(
        output,
        [title, "REQUESTS/S", "BYTES/S", "MEAN WAIT"],
        loads.Select(IReadOnlyList<string> (load) =>
        [
            nameOf(load), Invariant($"{load.Requests:0.0}"), ByteSize.Format(load.Bytes),
            load.Requests > 0 ? Invariant($"{1_000 * load.Waiting / load.Requests:0.0}ms") : "",
        ]));

    // A Delay is one slow request or one lagging watch. Its Verb is the request type.
    private static void WriteDelays(TextWriter output, string title, IEnumerable<Delay> delays)
    {
        if (delays.Any())
        {
            output.WriteLine();
            Table.Write(output, [title, "CALLER", "PREFIX", "TIME"], delays.Select(IReadOnlyList<string> (it) =>
                [PrintableText.FromText(it.Verb), CallerOf(it.User, it.Address), it.Prefix.Printable(), Invariant($"{it.Seconds:0.00}s")]));
        }
    }

    private static JsonObject ToJson(Load load) =>
        new() { ["requestsPerSecond"] = load.Requests, ["bytesPerSecond"] = load.Bytes, ["waitingSecondsPerSecond"] = load.Waiting };

    private static JsonObject ToJson(Delay delay) => WithCaller(
        new JsonObject { ["verb"] = delay.Verb, ["seconds"] = delay.Seconds }.Named("prefix", delay.Prefix), delay.User, delay.Address);

    private static JsonObject WithCaller(JsonObject row, string user, string address)
    {
        row["user"] = user;
        row["address"] = address;
        return row;
    }
}
