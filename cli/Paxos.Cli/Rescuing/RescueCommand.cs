using System.CommandLine;
using Paxos.Administration.Connections;
using Paxos.Administration.Failures;
using Paxos.Administration.Reporting;
using Paxos.Cli.Commands;
using Paxos.Cli.Etcdctl.Snapshots;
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
        var command = new Command("begin", "Saves the newest surviving state as a snapshot for a new cluster. Writes may be lost.")
        {
            cluster, lost, from, file,
        };
        return binder.Bind(command, async (parsed, context, cancellationToken) =>
        {
            if (parsed.GetValue(cluster) is not { } id || parsed.GetValue(from) is not { } learner
                || parsed.GetValue(lost) is not { Length: > 0 } disks)
            {
                throw CommandFailure.Usage("'rescue begin' needs --cluster, --lost and --from. 'paxosctl rescue plan' shows them.");
            }

            var request = new RescueExportRequest { ClusterId = id, Lost = { disks }, Learner = learner };
            await BeginAsync(request, parsed.GetValue(file), context, cancellationToken);
        });
    }

    private static async Task BeginAsync(
        RescueExportRequest request, string? path, CommandContext context, CancellationToken cancellationToken)
    {
        var plan = await ReadPlanAsync(context, cancellationToken);
        path ??= $"rescue-{plan.ClusterId}.snapshot";
        if (path.Length == 0 || Path.Exists(path))
        {
            throw CommandFailure.Usage($"--file must be the name of a new file, so that no backup is overwritten. It is '{path}'.");
        }

        await context.Environment.Error.WriteLineAsync("Looking for the lost disks for 10 s.");
        await SnapshotSave.SaveAsync(
            path, context, channel => channel.Rescue.Export(request, cancellationToken: cancellationToken), cancellationToken);
        await using var snapshot = File.OpenRead(path);
        RescueOutput.PrintSaved(context, plan, SavedSnapshot.Read(snapshot, checksHash: true, context, cancellationToken).Head, path);
        context.Printer.PrintMessage(AdviseRestore(context, path));
    }

    private static string AdviseRestore(CommandContext context, string path) => context.Endpoints[0].Settings.Origin is null
        ? "Stop the old cluster permanently. Start a new one with empty data folders, and give every learner the file and the setting: "
            + $"--restore-from {ShellWord.Quote(Path.GetFullPath(path))}"
        : $"Name hosts that are up in the resource, and run: paxosctl swarm recover -f FILE --snapshot {ShellWord.Quote(path)}";

    // Effect.None marks the call as read-only, so it is safe to retry.
    private static Task<RescuePlan> ReadPlanAsync(CommandContext context, CancellationToken cancellationToken) =>
        context.CallAsync(Effect.None, (channel, options) => channel.Rescue.PlanAsync(new(), options), cancellationToken);
}
