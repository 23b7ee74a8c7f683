using System.Text.Json.Nodes;
using Paxos.Cli.Commands;
using Paxos.Cli.Output;
using Paxos.Node.Protos.Etcd;

namespace Paxos.Cli.Etcdctl.Watching;

/// <summary>Prints the responses of a watch, and runs its command for each change.</summary>
internal static class WatchOutput
{
    /// <returns>Whether the watch continues.</returns>
    public static async Task<bool> ReportAsync(
        CommandContext context, EtcdctlPrinter printer, WatchResponse response, ChildCommand? command, CancellationToken cancellationToken)
    {
        // Interactive watches share the printer.
        lock (printer)
        {
            Print(context, printer, response);
        }

        if (command is not null)
        {
            foreach (var change in response.Events)
            {
                await command.RunAsync(Variables(response.Header, change), cancellationToken);
            }
        }

        return !response.Canceled;
    }

    private static (string, string)[] Variables(ResponseHeader header, Event change) =>
    [
        ("ETCD_WATCH_REVISION", $"{header.Revision}"),
        ("ETCD_WATCH_EVENT_TYPE", $"\"{NameOf(change)}\""),
        ("ETCD_WATCH_KEY", GoText.Quote(change.Kv.Key.Span)),
        ("ETCD_WATCH_VALUE", GoText.Quote(change.Kv.Value.Span)),
    ];

    private static void Print(CommandContext context, EtcdctlPrinter printer, WatchResponse response)
    {
        if (response.Canceled)
        {
            context.WriteError($"watch was canceled ({ResumingWatch.CancelReason(response)})");
        }
        else if (response is { Events.Count: 0, Created: false })
        {
            printer.WriteLine($"progress notify: {response.Header.Revision}");
        }

        if (!response.Created)
        {
            printer.Print(() => ToJson(response), () => Write(printer, response), fields => Add(fields, response), message: response);
        }
    }

    private static JsonObject ToJson(WatchResponse response) => new()
    {
        ["Header"] = GoJson.FromMessage(response.Header),
        ["Events"] = new JsonArray([.. response.Events.Select(GoJson.FromMessage)]),
        ["CompactRevision"] = response.CompactRevision,
        ["Canceled"] = response.Canceled,
        ["Created"] = response.Created,
        ["CancelReason"] = response.CancelReason,
    };

    private static void Write(EtcdctlPrinter printer, WatchResponse response)
    {
        foreach (var change in response.Events)
        {
            printer.Output.WriteLine(NameOf(change));
            KeyResponseOutput.WritePairs(printer, [change.PrevKv, change.Kv]);
        }
    }

    private static void Add(FieldsText fields, WatchResponse response)
    {
        fields.AddHeader(response.Header);
        foreach (var change in response.Events)
        {
            fields.Add("Type", NameOf(change));
            fields.AddPairs([change.PrevKv], "Prev");
            fields.AddPairs([change.Kv]);
        }
    }

    private static string NameOf(Event change) => change.Type == Event.Types.EventType.Put ? "PUT" : "DELETE";
}
