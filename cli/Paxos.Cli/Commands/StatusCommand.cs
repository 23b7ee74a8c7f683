using System.CommandLine;
using System.Globalization;
using System.Text.Json.Nodes;
using Paxos.Administration.Connections;
using Paxos.Administration.Failures;
using Paxos.Api.Status;
using Paxos.Cli.Output;
using Paxos.Node.Protos;

namespace Paxos.Cli.Commands;

/// <summary><c>status</c>: shows one client node and the cluster's health.</summary>
/// <remarks>
/// A client node is a server that accepts API requests. It sends writes to the leader, and reads from a learner (a node that applies the
/// log and stores the keys). The ballot corresponds to Raft's term.
/// </remarks>
internal static class StatusCommand
{
    public static Command Create(CommandBinder binder) => binder.Bind(
        new Command(
            "status",
            "Shows whether the cluster is available, and the responding node's leader, learner, sessions and pending requests. "
            + "Exits with 1 if the node cannot serve requests."),
        async (_, context, cancellationToken) =>
        {
            var status = await ServiceHealthOutput.AwaitResponseAsync(context.CallAsync(
                Effect.None,
                (channel, options) => channel.Node.StatusAsync(new StatusRequest(), options),
                cancellationToken));
            context.Printer.Print(ToJson(status), output =>
            {
                Table.WriteFacts(output, ToFields(status));
                ServiceHealthOutput.Write(output, status.Service);
            });

            // Reason says why this node cannot serve requests; it is empty if it can. Service is the health of the whole cluster.
            if (status.Reason.Length > 0 || status.Service?.State == ServiceStatus.DoesNotServe)
            {
                throw CommandFailure.Rejected($"{status.Name} does not serve.");
            }
        });

    private static JsonObject ToJson(StatusResponse status) => new()
    {
        ["name"] = status.Name,
        ["leader"] = status.Leader,
        ["ballot"] = status.Ballot,
        ["learner"] = status.Learner,
        ["sessions"] = status.Sessions,
        ["pending"] = status.Pending,
        ["clusterId"] = status.ClusterId,
        ["version"] = status.Version,
        ["reason"] = status.Reason,
        ["service"] = ServiceHealthOutput.ToJson(status.Service),
    };

    private static (string Name, string Value)[] ToFields(StatusResponse status) =>
    [
        ("NAME", status.Name),
        ("LEADER", status.Leader),
        ("BALLOT", status.Ballot),
        ("LEARNER", status.Learner),
        ("SESSIONS", status.Sessions.ToString(CultureInfo.InvariantCulture)),
        ("PENDING", status.Pending.ToString(CultureInfo.InvariantCulture)),
        ("CLUSTER", status.ClusterId),
        ("VERSION", status.Version),
        ("SERVES", status.Reason.Length == 0 ? "yes" : $"no: {status.Reason}"),
    ];
}
