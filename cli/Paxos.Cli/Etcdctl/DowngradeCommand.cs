using System.CommandLine;
using Paxos.Administration.Connections;
using Paxos.Cli.CommandLine;
using Paxos.Cli.Commands;
using Paxos.Cli.Failures;
using Paxos.Cli.Output;
using Paxos.Node.Protos.Etcd;
using DowngradeAction = Paxos.Node.Protos.Etcd.DowngradeRequest.Types.DowngradeAction;

namespace Paxos.Cli.Etcdctl;

/// <summary><c>downgrade validate|enable|cancel</c>, as in etcdctl.</summary>
internal static class DowngradeCommand
{
    public static Command Create(CommandBinder binder) => new("downgrade", "Prepares an etcd for its previous version. Paxos refuses it.")
    {
        Create(binder, DowngradeAction.Validate, "Checks whether the cluster can be downgraded."),
        Create(binder, DowngradeAction.Enable, "Starts a downgrade."),
        Create(binder, DowngradeAction.Cancel, "Cancels the downgrade."),
    };

    private static Command Create(CommandBinder binder, DowngradeAction action, string description)
    {
        var command = new EtcdctlCommand(action.ToString().ToLowerInvariant(), description);
        var version = Operand.Create("TARGET_VERSION", "The version to go back to, such as 3.6.");
        if (action != DowngradeAction.Cancel)
        {
            command.Add(version);
        }

        return binder.Bind(command, async (parsed, context, printer, cancellationToken) =>
        {
            var request = new DowngradeRequest { Action = action };
            if (action != DowngradeAction.Cancel)
            {
                request.Version = parsed.GetValue(version) ?? throw EtcdctlFailure.BadArguments("TARGET_VERSION not provided");
            }

            printer.Reject(OutputFormat.Table, OutputFormat.Fields);
            var response = await context.CallAsync(
                Effect.Changes, (channel, options) => channel.Etcd.Maintenance.DowngradeAsync(request, options), cancellationToken);
            printer.Print(
                response, () => printer.WriteLine($"Downgrade {command.Name} success, cluster version {response.Version}"), _ => { });
        });
    }
}
