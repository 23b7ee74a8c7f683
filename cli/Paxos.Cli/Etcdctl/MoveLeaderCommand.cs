using System.CommandLine;
using Paxos.Administration.Connections;
using Paxos.Administration.Failures;
using Paxos.Cli.CommandLine;
using Paxos.Cli.Commands;
using Paxos.Cli.Failures;
using Paxos.Cli.Output;
using Paxos.Node.Protos.Etcd;

namespace Paxos.Cli.Etcdctl;

/// <summary><c>move-leader</c>: transfers leadership, as in etcdctl.</summary>
internal static class MoveLeaderCommand
{
    public static Command Create(CommandBinder binder)
    {
        var id = MemberChangeCommands.Id();
        var command = new EtcdctlCommand("move-leader", "Makes another member the leader. The current one must be among the endpoints.")
        {
            id,
        };
        return binder.Bind(command, async (parsed, context, printer, cancellationToken) =>
        {
            var target = MemberChangeCommands.ParseId(
                parsed.GetValue(id) ?? throw EtcdctlFailure.BadArguments("move-leader command needs 1 argument"));
            printer.Reject(OutputFormat.Table, OutputFormat.Fields);
            var (endpoint, leader) = await FindLeaderAsync(context, cancellationToken);
            using var connection = new StoreConnection([endpoint], context.Timeout);
            var request = new MoveLeaderRequest { TargetID = target };
            var response = await connection.CallAsync(
                Effect.Changes, (channel, options) => channel.Etcd.Maintenance.MoveLeaderAsync(request, options), cancellationToken);
            printer.Print(response, () => printer.WriteLine($"Leadership transferred from {leader:x} to {target:x}"), _ => { });
        });
    }

    private static async Task<(Endpoint Endpoint, ulong Id)> FindLeaderAsync(CommandContext context, CancellationToken cancellationToken)
    {
        CommandFailure? firstFailure = null;
        foreach (var endpoint in await context.FindEndpointsAsync(cancellationToken))
        {
            var (status, failure) = await context.TryCallAsync(
                endpoint, (channel, options) => channel.Etcd.Maintenance.StatusAsync(new(), options), cancellationToken);
            if (status is not null && status.Leader == status.Header.MemberId)
            {
                return (endpoint, status.Leader);
            }

            firstFailure ??= failure;
        }

        throw firstFailure ?? EtcdctlFailure.BadArguments(
            $"no leader endpoint given at [{string.Join(' ', context.Endpoints)}]; 'paxosctl endpoint status --cluster' shows the leader");
    }
}
