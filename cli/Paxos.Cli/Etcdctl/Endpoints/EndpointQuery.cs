using System.Text.Json.Nodes;
using Google.Protobuf;
using Grpc.Core;
using Paxos.Cli.CommandLine;
using Paxos.Cli.Connections;
using Paxos.Cli.Failures;
using Paxos.Cli.Output;
using Paxos.Cli.Verbs;

namespace Paxos.Cli.Etcdctl.Endpoints;

/// <summary>An endpoint with the name that the user or the cluster gave it: host:port, or a member's URL.</summary>
internal sealed record EndpointTarget(string Name, Endpoint Address);

/// <summary>Calls every endpoint at once and prints a row for each response.</summary>
/// <param name="what">What is requested, in one word.</param>
/// <param name="row">The cells of one endpoint.</param>
/// <param name="addFields">Adds one endpoint's response to the format <c>fields</c>.</param>
internal sealed class EndpointQuery<TResponse>(
    string what,
    string jsonName,
    string[] titles,
    Func<EndpointChannel, CallOptions, AsyncUnaryCall<TResponse>> call,
    Func<string, TResponse, string[]> row,
    Action<FieldsText, string, TResponse> addFields)
    where TResponse : class, IMessage
{
    /// <exception cref="CommandFailure">An endpoint did not answer. The responses of the others are printed.</exception>
    public async Task PrintAsync(
        CommandContext context, IReadOnlyList<EndpointTarget> endpoints, EtcdctlPrinter printer, CancellationToken cancellationToken)
    {
        var results = await Task.WhenAll(endpoints.Select(endpoint => CallAsync(context, endpoint, cancellationToken)));
        foreach (var (endpoint, _, failure) in results.Where(result => result.Failure is not null))
        {
            await context.Environment.Error.WriteLineAsync($"Failed to get the {what} of endpoint {endpoint} ({failure!.Message})");
        }

        var responses = results.Where(result => result.Response is not null).ToArray();
        var rows = responses.Select(result => row(result.Endpoint, result.Response!)).ToArray();
        printer.Print(
            () => new JsonArray([.. responses.Select(result => new JsonObject
            {
                ["Endpoint"] = result.Endpoint, [jsonName] = GoJson.FromMessage(result.Response!),
            })]),
            () => Array.ForEach(rows, cells => printer.Output.WriteLine(string.Join(", ", cells))),
            fields => Array.ForEach(responses, result => addFields(fields, result.Endpoint, result.Response!)),
            () => FramedTable.Write(printer.Output, titles, rows));
        if (responses.Length < endpoints.Count)
        {
            throw new EtcdctlFailure(
                EtcdctlExitCode.Error, $"{endpoints.Count - responses.Length} of {endpoints.Count} endpoints did not answer.");
        }
    }

    private async Task<(string Endpoint, TResponse? Response, CommandFailure? Failure)> CallAsync(
        CommandContext context, EndpointTarget endpoint, CancellationToken cancellationToken)
    {
        using var connection = new StoreConnection([endpoint.Address], context.Timeout);
        try
        {
            return (endpoint.Name, await connection.CallAsync(Effect.None, call, cancellationToken), null);
        }
        catch (CommandFailure failure)
        {
            return (endpoint.Name, null, failure);
        }
    }
}
