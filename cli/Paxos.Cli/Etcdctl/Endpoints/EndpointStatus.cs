using System.Globalization;
using System.Text.Json.Nodes;
using Google.Protobuf;
using Grpc.Core;
using Paxos.Administration.Connections;
using Paxos.Administration.Failures;
using Paxos.Cli.Commands;
using Paxos.Cli.Failures;
using Paxos.Cli.Output;
using Paxos.Node.Protos.Etcd;

namespace Paxos.Cli.Etcdctl.Endpoints;

/// <summary><c>endpoint status</c> and <c>endpoint hashkv</c>.</summary>
internal static class EndpointStatus
{
    public static EndpointQuery<StatusResponse> StatusQuery { get; } = new(
        "status",
        "Status",
        [
            "ENDPOINT", "ID", "VERSION", "STORAGE VERSION", "DB SIZE", "IN USE", "PERCENTAGE NOT IN USE", "QUOTA", "IS LEADER",
            "IS LEARNER", "RAFT TERM", "RAFT INDEX", "RAFT APPLIED INDEX", "ERRORS", "DOWNGRADE TARGET VERSION", "DOWNGRADE ENABLED",
        ],
        (channel, options) => channel.Etcd.Maintenance.StatusAsync(new StatusRequest(), options),
        (endpoint, status) =>
        [
            endpoint,
            status.Header.MemberId.ToString("x", CultureInfo.InvariantCulture),
            status.Version,
            status.StorageVersion,
            GoText.Size(status.DbSize),
            GoText.Size(status.DbSizeInUse),
            $"{100 - (status.DbSizeInUse * 100 / Math.Max(1, status.DbSize))}%",
            GoText.Size(status.DbSizeQuota),
            GoText.Boolean(status.Leader == status.Header.MemberId),
            GoText.Boolean(status.IsLearner),
            status.RaftTerm.ToString(CultureInfo.InvariantCulture),
            status.RaftIndex.ToString(CultureInfo.InvariantCulture),
            status.RaftAppliedIndex.ToString(CultureInfo.InvariantCulture),
            string.Join(", ", status.Errors),
            status.DowngradeInfo?.TargetVersion ?? "",
            GoText.Boolean(status.DowngradeInfo?.Enabled ?? false),
        ],
        AddFields);

    /// <param name="revision">The newest revision that is hashed; 0 for all.</param>
    public static EndpointQuery<HashKVResponse> HashQuery(long revision) => new(
        "hash",
        "HashKV",
        ["ENDPOINT", "HASH", "HASH REVISION"],
        (channel, options) => channel.Etcd.Maintenance.HashKVAsync(new HashKVRequest { Revision = revision }, options),
        (endpoint, response) => [endpoint, $"{response.Hash}", $"{response.HashRevision}"],
        (fields, endpoint, response) =>
        {
            fields.AddHeader(response.Header);
            fields.AddText("Endpoint", endpoint);
            fields.Add("Hash", response.Hash);
            fields.Add("HashRevision", response.HashRevision);
            fields.EndItem();
        });

    private static void AddFields(FieldsText fields, string endpoint, StatusResponse status)
    {
        fields.AddHeader(status.Header);
        fields.AddText("Version", status.Version);
        fields.AddText("StorageVersion", status.StorageVersion);
        fields.Add("DBSize", status.DbSize);
        fields.Add("DBSizeInUse", status.DbSizeInUse);
        fields.Add("DBSizeQuota", status.DbSizeQuota);
        fields.Add("Leader", status.Leader);
        fields.Add("IsLearner", status.IsLearner);
        fields.Add("RaftIndex", status.RaftIndex);
        fields.Add("RaftTerm", status.RaftTerm);
        fields.Add("RaftAppliedIndex", status.RaftAppliedIndex);
        fields.Add("Errors", $"[{string.Join(' ', status.Errors)}]");
        fields.AddText("Endpoint", endpoint);
        fields.AddText("DowngradeTargetVersion", status.DowngradeInfo?.TargetVersion ?? "");
        fields.Add("DowngradeEnabled", status.DowngradeInfo?.Enabled ?? false);
        fields.EndItem();
    }
}

/// <summary>An endpoint with the name that the user or the cluster gave it: host:port, or a member's URL.</summary>
internal sealed record EndpointTarget(string Name, Endpoint Address);

/// <summary>Calls every endpoint at once and prints a row for each response.</summary>
/// <param name="subject">The name of the requested data in error messages: "status" or "hash".</param>
/// <param name="toRow">The cells of one endpoint.</param>
/// <param name="addFields">Adds one endpoint's response to the format <c>fields</c>.</param>
internal sealed class EndpointQuery<TResponse>(
    string subject,
    string jsonName,
    string[] titles,
    Func<EndpointChannel, CallOptions, AsyncUnaryCall<TResponse>> call,
    Func<string, TResponse, string[]> toRow,
    Action<FieldsText, string, TResponse> addFields)
    where TResponse : class, IMessage
{
    /// <exception cref="CommandFailure">An endpoint did not respond. The responses of the others are printed.</exception>
    public async Task PrintAsync(
        CommandContext context, IReadOnlyList<EndpointTarget> endpoints, EtcdctlPrinter printer, CancellationToken cancellationToken)
    {
        var calls = await Task.WhenAll(endpoints.Select(endpoint => context.TryCallAsync(endpoint.Address, call, cancellationToken)));
        var results = endpoints.Zip(calls, (endpoint, result) => (Endpoint: endpoint.Name, result.Response, result.Failure)).ToArray();
        foreach (var (endpoint, _, failure) in results.Where(result => result.Failure is not null))
        {
            await context.Environment.Error.WriteLineAsync($"Failed to get the {subject} of endpoint {endpoint} ({failure!.Message})");
        }

        var responses = results.Where(result => result.Response is not null).ToArray();
        var rows = responses.Select(result => toRow(result.Endpoint, result.Response!)).ToArray();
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
                EtcdctlExitCode.Error, $"{endpoints.Count - responses.Length} of {endpoints.Count} endpoints did not respond.");
        }
    }
}
