using System.CommandLine;
using Paxos.Cli.CommandLine;
using Paxos.Cli.Commands;
using Paxos.Cli.Connections;
using Paxos.Cli.Etcdctl.Snapshots;
using Paxos.Cli.Failures;
using Paxos.Cli.Output;
using Paxos.Node.Protos;

namespace Paxos.Cli.Rescuing;

/// <summary>
/// <c>rescue</c>: recovers the surviving state of a cluster that has lost its quorum into a new cluster. It never changes the old one.
/// </summary>
internal static class RescueCommand
{
    public static Command Create(CommandBinder binder) => new("rescue", "Disaster recovery when most acceptors are permanently lost.")
    {
        binder.Bind(
            new Command("plan", "Shows which disks are lost, which data survives, and the command to recover it. Changes nothing."),
            async (_, context, cancellationToken) => RescueOutput.PrintPlan(context, await ReadPlanAsync(context, cancellationToken))),
        CreateBegin(binder),
    };

    private static Command CreateBegin(CommandBinder binder)
    {
        var cluster = new Option<string>("--cluster") { Description = "The cluster's id, as 'rescue plan' prints it.", HelpName = "ID" };
        var lost = new Option<string[]>("--lost")
        {
            Description = "The ID of a permanently lost disk; repeat the option for each.",
            HelpName = "NAME=DISK",
        };
        var from = new Option<string>("--from") { Description = "The most advanced learner.", HelpName = "NAME" };
        var file = new Option<string>("--file") { Description = "The snapshot to write; default: rescue-ID.snapshot.", HelpName = "FILE" };
        var to = new Option<string>("--to")
        {
            Description = "The endpoints of a new, empty cluster to restore the snapshot into.",
            HelpName = "HOST:PORT,…",
        };
        var command = new Command("begin", "Saves the newest surviving state as a snapshot for a new cluster. Writes may be lost.")
        {
            cluster, lost, from, file, to,
        };
        var security = SecurityOptions.AddForDestination(command);
        return binder.Bind(command, async (parsed, context, cancellationToken) =>
        {
            if (parsed.GetValue(cluster) is not { } id || parsed.GetValue(from) is not { } learner
                || parsed.GetValue(lost) is not { Length: > 0 } disks)
            {
                throw CommandFailure.Usage("'rescue begin' needs --cluster, --lost and --from. 'paxosctl rescue plan' shows them.");
            }

            var settings = await security.ReadAsync(new(parsed), defaults: null, context.Environment, cancellationToken);
            using var target = parsed.GetValue(to) is { } endpoints
                ? new CommandContext(
                    context.Environment, Endpoint.ParseList(endpoints, settings), OutputFormat.Table, context.Timeout, advice: null)
                : null;
            var request = new RescueExportRequest { ClusterId = id, Lost = { disks }, Learner = learner };
            await BeginAsync(request, parsed.GetValue(file), context, target, cancellationToken);
        });
    }

    private static async Task BeginAsync(
        RescueExportRequest request, string? path, CommandContext context, CommandContext? target, CancellationToken cancellationToken)
    {
        var plan = await ReadPlanAsync(context, cancellationToken);
        path ??= $"rescue-{plan.ClusterId}.snapshot";
        if (path.Length == 0 || Path.Exists(path))
        {
            throw CommandFailure.Usage($"--file must be the name of a new file, so that no backup is overwritten. It is '{path}'.");
        }

        if (target is not null)
        {
            // Fails early if the target cluster already has keys.
            await new RestoredKeys(target).FindAsync([], continues: false, cancellationToken);
        }

        await context.Environment.Error.WriteLineAsync("Looking for the lost disks for 10 s.");
        await SnapshotSave.SaveAsync(
            path, context, channel => channel.Rescue.Export(request, cancellationToken: cancellationToken), cancellationToken);
        await using var snapshot = File.OpenRead(path);
        RescueOutput.PrintSaved(context, plan, SavedSnapshot.ReadHead(snapshot), path);
        try
        {
            context.Printer.PrintMessage(target is null
                ? AdviseRestore(context, path)
                : await SnapshotRestore.RestoreAsync(snapshot, target, bumpBy: null, continues: false, cancellationToken)
                    + ". Stop the old cluster permanently, and give applications the new one's addresses.");
        }
        catch (CommandFailure failure)
        {
            throw CommandFailure.Rejected(
                $"{failure.Message} The rescued state is safe: resume at the new cluster with paxosctl snapshot restore --continue {path}");
        }
    }

    private static string AdviseRestore(CommandContext context, string path) => context.Endpoints[0].Settings.Origin is null
        ? $"Stop the old cluster permanently, start a new one with empty data folders, and run: paxosctl snapshot restore {path}"
        : $"Name hosts that are up in the resource, and run: paxosctl swarm recover -f FILE --snapshot {path}";

    // Effect.None marks the call as read-only, so it is safe to retry.
    private static Task<RescuePlan> ReadPlanAsync(CommandContext context, CancellationToken cancellationToken) =>
        context.CallAsync(Effect.None, (channel, options) => channel.Rescue.PlanAsync(new(), options), cancellationToken);
}
