using System.CommandLine;
using Paxos.Administration.Failures;
using Paxos.Cli.CommandLine;
using Paxos.Cli.Commands;
using Paxos.Node.Protos;
using Stage = Paxos.Node.Protos.ReplicaInfo.Types.Stage;

namespace Paxos.Cli.Replicas;

/// <summary><c>paxosctl replica</c>, for a cluster that replicates another one, its source.</summary>
/// <remarks>The cluster carries out each step. These commands only start it and wait, so they can be interrupted and repeated.</remarks>
internal static class ReplicaCommand
{
    private static readonly TimeSpan DefaultWait = TimeSpan.FromMinutes(10);

    public static Command Create(CommandBinder binder) =>
        new("replica", "Shows a replica cluster's state, and switches over to it. Call it at the replica.")
        {
            CreateStatus(binder),
            SwitchoverCommand.Create(binder),
            CreateFence(binder),
            PromoteCommand.Create(binder),
            CompareCommand.Create(binder),
            CreateResync(binder),
            CreateReinit(binder),
            CreateForget(binder),
            RetireCommand.Create(binder),
        };

    public static Option<bool> CreateYes() => new("--yes") { Description = "Makes the change; without it only the plan is shown." };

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
            if (info is { Stage: Stage.Streaming, Healthy: true, FenceBlocker: "" })
            {
                await replica.AddRehearsalAsync(info, cancellationToken);
            }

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
        var options = new FenceOptions();
        var deadline = TypedOptions.Duration("--deadline", "The pause after which an incomplete fence is undone. [default: 30s]");
        var wait = CreateWait();
        var yes = CreateYes();
        var command = new Command("fence", "Makes the source refuse writes, and waits until both clusters are equal.")
        {
            undo, options.Urls, options.AllowUnreachable, deadline, wait, yes,
        };
        return binder.Bind(command, async (parsed, context, cancellationToken) =>
        {
            var request = options.ToRequest(parsed, parsed.GetValue(deadline) ?? TimeSpan.Zero, parsed.GetValue(undo));
            request.DryRun = !parsed.GetValue(yes);
            var replica = new ReplicaConnection(context);
            var info = await replica.FenceAsync(request, cancellationToken);
            if (request.DryRun)
            {
                var steps = request.Undo ? ReplicaText.UndoPlan(info) : ReplicaText.FencePlan(info, request);
                ReplicaOutput.PrintPlan(context, info, steps, SwitchoverText.Warnings(info));
                return;
            }

            var goal = request.Undo ? ReplicaGoal.Undo : ReplicaGoal.Fence;
            info = await replica.WaitAsync(goal, info, parsed.GetValue(wait) ?? DefaultWait, cancellationToken);
            ReplicaOutput.PrintResult(context, info, request.Undo ? ReplicaText.Undone(info) : ReplicaText.Fenced(info));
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

    private static Command CreateForget(CommandBinder binder)
    {
        var yes = CreateYes();
        var command = new Command("forget", "At a primary: forgets a partner that is gone for good, and ends a wait for it.") { yes };
        return binder.Bind(command, async (parsed, context, cancellationToken) =>
        {
            var info = await new ReplicaConnection(context).ForgetAsync(new() { DryRun = !parsed.GetValue(yes) }, cancellationToken);
            if (info.Partner.Length > 0 && !parsed.GetValue(yes))
            {
                ReplicaOutput.PrintPlan(context, info, ReplicaText.ForgetPlan(info));
                return;
            }

            ReplicaOutput.PrintResult(context, info, info.Partner.Length > 0 ? ReplicaText.Forgotten(info) : [ReplicaText.Unpaired]);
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
