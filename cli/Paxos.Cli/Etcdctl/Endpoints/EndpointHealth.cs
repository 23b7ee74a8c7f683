using System.Diagnostics;
using System.Text.Json.Nodes;
using Google.Protobuf;
using Grpc.Core;
using Paxos.Administration.Connections;
using Paxos.Administration.Failures;
using Paxos.Cli.Commands;
using Paxos.Cli.Failures;
using Paxos.Cli.Output;
using Paxos.Deployment;
using Paxos.Node.Protos.Etcd;

namespace Paxos.Cli.Etcdctl.Endpoints;

/// <summary><c>endpoint health</c>, as in etcdctl.</summary>
internal static class EndpointHealth
{
    private static readonly string[] Titles = ["ENDPOINT", "HEALTH", "TOOK", "ERROR"];

    /// <exception cref="CommandFailure">An endpoint is not healthy. All are printed.</exception>
    public static async Task PrintAsync(
        CommandContext context, IReadOnlyList<EndpointTarget> endpoints, EtcdctlPrinter printer, CancellationToken cancellationToken)
    {
        var checks = await Task.WhenAll(endpoints.Select(endpoint => CheckAsync(context, endpoint, cancellationToken)));
        var rows = checks.Select(check => new[] { check.Endpoint, GoText.Boolean(check.Error.Length == 0), check.Took, check.Error });
        printer.Print(
            () => new JsonArray([.. checks.Select(ToJson)]),
            () => Array.ForEach(checks, check => WriteSimple(context, printer, check)),
            fields => Array.ForEach(checks, check => Add(fields, check)),
            () => FramedTable.Write(printer.Output, Titles, [.. rows]));
        if (Array.Exists(checks, check => check.Error.Length > 0))
        {
            throw new EtcdctlFailure(EtcdctlExitCode.Error, "unhealthy cluster");
        }
    }

    // A linearizable read needs a leader and a quorum. An alarm means that writes are rejected all the same.
    private static async Task<Check> CheckAsync(CommandContext context, EndpointTarget endpoint, CancellationToken cancellationToken)
    {
        var clock = Stopwatch.StartNew();
        using var connection = new StoreConnection([endpoint.Address], context.Timeout);
        try
        {
            await connection.QueryAsync(ReadAsync, cancellationToken);
            var took = GoText.Duration(clock.Elapsed);
            var alarms = await connection.CallAsync(
                Effect.None, (channel, options) => channel.Etcd.Maintenance.AlarmAsync(new AlarmRequest(), options), cancellationToken);
            var alarmNames = string.Concat(alarms.Alarms.Select(alarm => $"{alarm.Alarm.ToString().ToUpperInvariant()} "));
            return new Check(endpoint.Name, took, alarmNames.Length == 0 ? "" : $"Active Alarm(s): {alarmNames}");
        }
        catch (CommandFailure failure)
        {
            return new Check(endpoint.Name, GoText.Duration(clock.Elapsed), failure.Message);
        }
    }

    // As in etcdctl, "permission denied" counts as healthy: the endpoint has responded.
    private static async Task<RangeResponse?> ReadAsync(EndpointChannel channel, CallOptions options)
    {
        try
        {
            return await channel.Etcd.Keys.RangeAsync(new RangeRequest { Key = ByteString.CopyFromUtf8("health") }, options);
        }
        catch (RpcException exception) when (exception.StatusCode == StatusCode.PermissionDenied)
        {
            return null;
        }
    }

    // Scripts count the healthy endpoints by the lines of standard output, or look there for "healthy", which "unhealthy" contains.
    private static void WriteSimple(CommandContext context, EtcdctlPrinter printer, Check check)
    {
        if (check.Error.Length == 0)
        {
            printer.WriteLine($"{check.Endpoint} is healthy: successfully committed proposal: took = {check.Took}");
        }
        else
        {
            context.WriteError($"{check.Endpoint} is unhealthy: failed to commit proposal: {check.Error}");
        }
    }

    private static JsonObject ToJson(Check check) => JsonNodes.Fields(
        ("endpoint", check.Endpoint),
        ("health", check.Error.Length == 0),
        ("took", check.Took),
        ("error", check.Error.Length > 0 ? check.Error : null));

    private static void Add(FieldsText fields, Check check)
    {
        fields.AddText("Endpoint", check.Endpoint);
        fields.Add("Health", check.Error.Length == 0);
        fields.Add("Took", check.Took);
        fields.Add("Error", check.Error);
        fields.EndItem();
    }

    /// <param name="Took">The duration in Go's format.</param>
    /// <param name="Error">Empty for a healthy endpoint.</param>
    private sealed record Check(string Endpoint, string Took, string Error);
}
