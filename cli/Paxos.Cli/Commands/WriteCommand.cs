using System.CommandLine;
using System.Text.Json.Nodes;
using Paxos.Administration.Connections;
using Paxos.Administration.Reporting;
using Paxos.Cli.Output;
using Paxos.Node.Protos;

namespace Paxos.Cli.Commands;

/// <summary>
/// <c>write VALUE [--key K]</c>: stores a value through this store's own API (client.proto) instead of etcd's. Without a key, the store
/// names one after the write's revision.
/// </summary>
internal static class WriteCommand
{
    public static Command Create(CommandBinder binder)
    {
        var value = StoreValue.Argument();
        var key = StoreKey.Option(
            "Writes the value under this key; without it the value is appended as values/<revision>.");
        return binder.Bind(
            new Command("write", "Writes a value.") { value, key },
            async (parsed, context, cancellationToken) =>
            {
                var encodedKey = parsed.GetValue(key) is { } given ? StoreKey.Encode(given) : null;
                var bytes = await StoreValue.LoadAsync(
                    parsed.GetRequiredValue(value), context.Environment.Input, cancellationToken);
                var response = await context.CallAsync(
                    Effect.Changes,
                    (channel, options) => encodedKey is null
                        ? channel.Store.AppendAsync(new AppendRequest { Value = bytes }, options)
                        : channel.Store.PutAsync(new PutRequest { Key = encodedKey, Value = bytes }, options),
                    cancellationToken);
                Print(context.Printer, response);
            });
    }

    private static void Print(Printer printer, WriteResponse response)
    {
        var document = new JsonObject { ["revision"] = response.Revision };
        KeyValueOutput.AddBytes(document, "key", response.Key);
        printer.Print(
            document,
            output => output.WriteLine($"Wrote {PrintableText.FromBytes(response.Key.Span)} at revision {response.Revision}."));
    }
}
