using System.CommandLine;
using Paxos.Cli.CommandLine;
using Paxos.Cli.Commands;
using Paxos.Cli.Failures;
using Paxos.Node.Protos;
using Stage = Paxos.Node.Protos.ReplicaInfo.Types.Stage;

namespace Paxos.Cli.Replicas;

/// <summary><c>replica status|fence|promote|reinit</c>, for a cluster that replicates another one, its source.</summary>
/// <remarks>The cluster carries out each step. These commands only start it and wait, so they can be interrupted and repeated.</remarks>
internal static class ReplicaCommand
{
    private static readonly TimeSpan DefaultWait = TimeSpan.FromMinutes(10);

    public static Command Create(CommandBinder binder) =>
        new("replica", "Shows a replica cluster's state, and switches over to it. Call it at the replica.")
        {
            CreateStatus(binder),
            CreateFence(binder),
            CreatePromote(binder),
            CompareCommand.Create(binder),
            CreateResync(binder),
            CreateReinit(binder),
        };

    private static Option<bool> CreateYes() => new("--yes") { Description = "Makes the change; without it only the plan is shown." };

    private static Option<TimeSpan?> CreateWait() =>
        TypedOptions.Duration("--wait", "How long to wait for the result. The cluster continues after that time. [default: 10m]");

    private static Command CreateStatus(CommandBinder binder)
    {
        var wait = TypedOptions.Duration("--wait", "First waits up to this long until the copy is complete and the replica is healthy.");
        var command = new Command("status", "Shows the source, the lag and the last comparison. Exits with 1 if the replica is unhealthy.")
        {
            wait,
        };
        return binder.Bind(command, async (parsed, context, cancellationToken) =>
        {
            var replica = new ReplicaConnection(context);
            var info = await (parsed.GetValue(wait) is { } limit
                ? replica.WaitForCopyAsync(limit, cancellationToken)
                : replica.ReadAsync(cancellationToken));
            ReplicaOutput.PrintStatus(context, info);
            if (!info.Healthy)
            {
                throw CommandFailure.Rejected(ReplicaText.Unhealthy(info));
            }
        });
    }

    private static Command CreateFence(CommandBinder binder)
    {
        var undo = new Option<bool>("--undo") { Description = "Lifts the fence, so that the source accepts writes again." };
        var clientUrls = new Option<string?>("--client-urls")
        {
            Description = "Where a source of this store reaches this cluster afterwards. [default: the advertised client URLs]",
            HelpName = "URL,…",
        };
        var wait = CreateWait();
        var yes = CreateYes();
        var command = new Command("fence", "Makes the source refuse writes, and waits until both clusters are equal.")
        {
            undo, clientUrls, wait, yes,
        };
        return binder.Bind(command, async (parsed, context, cancellationToken) =>
        {
            var request = new FenceRequest { DryRun = !parsed.GetValue(yes), Undo = parsed.GetValue(undo) };
            if (parsed.GetValue(clientUrls) is { } urls)
            {
                request.ClientUrls.AddRange(request.Undo
                    ? throw CommandFailure.Usage("--client-urls cannot be used with --undo. Omit one.")
                    : ClientUrls.Parse(clientUrls.Name, urls));
            }

            var replica = new ReplicaConnection(context);
            var info = await replica.FenceAsync(request, cancellationToken);
            if (request.DryRun)
            {
                ReplicaOutput.PrintPlan(context, info, request.Undo ? ReplicaText.UndoPlan(info) : ReplicaText.FencePlan(info, request));
                return;
            }

            var goal = request.Undo ? ReplicaGoal.Undo : ReplicaGoal.Fence;
            info = await replica.WaitAsync(goal, info, parsed.GetValue(wait) ?? DefaultWait, cancellationToken);
            ReplicaOutput.PrintResult(context, info, request.Undo ? ReplicaText.Undone(info) : ReplicaText.Fenced(info));
        });
    }

    private static Command CreatePromote(CommandBinder binder)
    {
        var force = new Option<bool>("--force")
        {
            Description = "Promotes without a complete fence, after a disaster. The source's last writes may be lost.",
        };
        var yes = CreateYes();
        var command = new Command("promote", "Makes this cluster accept writes, after a fence.") { force, yes };
        return binder.Bind(command, async (parsed, context, cancellationToken) =>
        {
            var replica = new ReplicaConnection(context);
            var before = await replica.ReadAsync(cancellationToken);
            if (before is { Stage: Stage.Primary, Healthy: true, Source.Length: > 0 })
            {
                ReplicaOutput.PrintResult(context, before, ["This cluster accepts writes already. Nothing was changed."]);
                return;
            }

            // What a force overrides is read first, because the response to the promotion itself may be lost.
            var isForced = parsed.GetValue(force);
            var plan = isForced || !parsed.GetValue(yes)
                ? await replica.PromoteAsync(new() { DryRun = true, Force = isForced }, cancellationToken)
                : null;
            var losses = isForced ? ReplicaText.Losses(plan!) : [];
            if (!parsed.GetValue(yes))
            {
                ReplicaOutput.PrintPlan(context, plan!, ReplicaText.PromotionPlan(plan!, isForced: losses.Length > 0), losses);
                return;
            }

            // No force is sent if the plan needed none, so that nothing is lost without a warning.
            var after = await replica.PromoteAsync(new() { Force = losses.Length > 0 }, cancellationToken);
            ReplicaOutput.PrintResult(context, after, ReplicaText.Promoted(after), losses);
        });
    }

    private static Command CreateResync(CommandBinder binder)
    {
        var wait = CreateWait();
        var yes = CreateYes();
        var command = new Command("resync", "Copies the keys that differ, after a compaction has stopped the replica.") { wait, yes };
        return binder.Bind(command, async (parsed, context, cancellationToken) =>
        {
            var replica = new ReplicaConnection(context);
            var request = new ResynchronizeRequest { DryRun = !parsed.GetValue(yes) };
            var info = await replica.ResynchronizeAsync(request, cancellationToken);
            if (request.DryRun)
            {
                ReplicaOutput.PrintPlan(context, info, ReplicaText.ResyncPlan(info));
                return;
            }

            info = await replica.WaitAsync(ReplicaGoal.Resync, info, parsed.GetValue(wait) ?? DefaultWait, cancellationToken);
            ReplicaOutput.PrintResult(context, info, [$"The replica follows its source, at revision {info.Revision}."]);
        });
    }

    private static Command CreateReinit(CommandBinder binder)
    {
        var wait = CreateWait();
        var yes = CreateYes();
        var command = new Command("reinit", "Discards the replica's data, and copies the source again.") { wait, yes };
        return binder.Bind(command, async (parsed, context, cancellationToken) =>
        {
            var replica = new ReplicaConnection(context);
            var info = await replica.ReinitializeAsync(new() { DryRun = !parsed.GetValue(yes) }, cancellationToken);
            if (!parsed.GetValue(yes))
            {
                ReplicaOutput.PrintPlan(context, info, ReplicaText.ReinitPlan(info));
                return;
            }

            info = await replica.WaitAsync(ReplicaGoal.Copy, info, parsed.GetValue(wait) ?? DefaultWait, cancellationToken);
            ReplicaOutput.PrintResult(context, info, ReplicaText.Copied(info));
        });
    }
}
