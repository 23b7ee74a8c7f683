using System.CommandLine;
using System.Diagnostics;
using Paxos.Administration.Connections;
using Paxos.Administration.Failures;
using Paxos.Cli.CommandLine;
using Paxos.Cli.Commands;
using Paxos.Cli.Output;

namespace Paxos.Cli.Etcdctl.Endpoints;

/// <summary><c>defrag</c>, as in etcdctl.</summary>
internal static class DefragCommand
{
    public static Command Create(CommandBinder binder)
    {
        var cluster = new Option<bool>("--cluster") { Description = "Defragments all members of the cluster." };
        var command = new EtcdctlCommand("defrag", "Defragments each endpoint. Only etcd needs it; Paxos frees space by compaction.")
        {
            cluster,
        };
        return binder.Bind(command, async (parsed, context, printer, cancellationToken) =>
        {
            var targets = await EndpointCommand.FindTargetsAsync(context, parsed.GetValue(cluster), cancellationToken);
            var failures = 0;

            // One endpoint at a time, because an etcd member blocks all requests while it defragments.
            foreach (var target in targets)
            {
                var clock = Stopwatch.StartNew();
                var failure = await TryDefragmentAsync(context, target.Address, cancellationToken);
                var subject = $"etcd member[{target.Name}]. took {GoText.Duration(clock.Elapsed)}";
                if (failure is null)
                {
                    printer.WriteLine($"Finished defragmenting {subject}");
                }
                else
                {
                    context.WriteError($"Failed to defragment {subject}. ({failure.Message})");
                    failures++;
                }
            }

            if (failures > 0)
            {
                throw CommandFailure.Rejected($"Defragmentation failed at {failures} of {targets.Count} endpoints.");
            }
        });
    }

    /// <returns>The failure; null on success.</returns>
    public static async Task<CommandFailure?> TryDefragmentAsync(
        CommandContext context, Endpoint endpoint, CancellationToken cancellationToken)
    {
        var (_, failure) = await context.TryCallAsync(
            endpoint, (channel, options) => channel.Etcd.Maintenance.DefragmentAsync(new(), options), cancellationToken);
        return failure;
    }
}
