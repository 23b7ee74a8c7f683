using System.CommandLine;
using System.Text.Json.Nodes;
using Paxos.Administration.Connections;
using Paxos.Administration.Failures;
using Paxos.Administration.Reporting;
using Paxos.Cli.CommandLine;
using Paxos.Cli.Output;
using Paxos.Node.Protos;

namespace Paxos.Cli.Commands;

/// <summary><c>cas VALUE --key K --expected REVISION</c>: writes a key only if it has the expected mod revision.</summary>
internal static class CompareAndSetCommand
{
    public static Command Create(CommandBinder binder)
    {
        var value = StoreValue.Argument();
        var key = StoreKey.Option("The key to write.", required: true);
        var expected = TypedOptions.Number(
            "--expected", "The mod revision that the key must have; 0: the key must not exist.",
            0, long.MaxValue, fallback: 0);
        expected.Required = true;
        expected.DefaultValueFactory = null;
        var command = new Command("cas", "Writes a value if the key has the expected revision: compare and set.")
        {
            value, key, expected,
        };
        return binder.Bind(command, async (parsed, context, cancellationToken) =>
        {
            var request = new CompareAndSetRequest
            {
                Key = StoreKey.Encode(parsed.GetRequiredValue(key)!),
                ExpectedModRevision = parsed.GetRequiredValue(expected),
            };
            request.Value = await StoreValue.LoadAsync(
                parsed.GetRequiredValue(value), context.Environment.Input, cancellationToken);
            var response = await context.CallAsync(
                Effect.Changes,
                (channel, options) => channel.Store.CompareAndSetAsync(request, options),
                cancellationToken);
            Print(context.Printer, request, response);
        });
    }

    private static void Print(Printer printer, CompareAndSetRequest request, CompareAndSetResponse response)
    {
        var key = PrintableText.FromBytes(request.Key.Span);
        var document = new JsonObject
        {
            ["succeeded"] = response.Succeeded,
            ["revision"] = response.Revision,
            ["current"] = response.Current is { } current ? KeyValueOutput.KeyValue(current) : null,
        };
        printer.Print(document, output =>
        {
            if (response.Succeeded)
            {
                output.WriteLine($"Wrote {key} at revision {response.Revision}.");
            }
        });
        if (!response.Succeeded)
        {
            var actualText = response.Current is { } found ? $"is {found.ModRevision}" : "is 0, because it does not exist";
            throw CommandFailure.Rejected(
                $"The mod revision of {key} must be {request.ExpectedModRevision}. It {actualText}. Nothing was written.");
        }
    }
}
