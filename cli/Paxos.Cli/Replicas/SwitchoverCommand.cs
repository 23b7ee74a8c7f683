using System.CommandLine;
using System.Diagnostics;
using Paxos.Administration.Failures;
using Paxos.Cli.Commands;
using Paxos.Node.Protos;
using Stage = Paxos.Node.Protos.ReplicaInfo.Types.Stage;

namespace Paxos.Cli.Replicas;

/// <summary><c>replica switchover</c>. The cluster promotes itself or undoes the fence, whether this command still runs or not.</summary>
internal static class SwitchoverCommand
{
    private const long StopMillisecondsMin = 5_000;

    // An undo at the deadline may need a new feeder and a new connection.
    private static readonly TimeSpan UndoTimeMax = TimeSpan.FromSeconds(8);

    // A command can fail although it has stopped etcd, which the replica's status shows within this time.
    private static readonly TimeSpan FailedStopTime = TimeSpan.FromSeconds(3);

    public static Command Create(CommandBinder binder)
    {
        var options = new FenceOptions();
        var stopLine = new Option<string?>("--stop-command")
        {
            Description = "A shell command that stops every member of etcd. It runs once etcd is fenced. [default: you are asked to]",
            HelpName = "COMMAND",
        };
        var yes = ReplicaCommand.CreateYes();
        var command = new Command(
            "switchover", "Rehearses, fences and promotes. It is undone when writes have paused for --timeout, by default 30s.")
        {
            options.Urls, options.AllowUnreachable, stopLine, yes,
        };
        return binder.Bind(command, async (parsed, context, cancellationToken) =>
        {
            using var stop = parsed.GetValue(stopLine) is { } line ? new StopCommand(context, line) : null;
            using var requests = context.Fork(CommandContext.DefaultTimeout);
            var replica = new ReplicaConnection(requests);
            var request = options.ToRequest(parsed, context.TimeoutOr(TimeSpan.Zero));

            // This tells a node that lacks the command from an etcd.
            await replica.ReadAsync(cancellationToken);
            var plan = await replica.SwitchoverAsync(new(request) { DryRun = true }, cancellationToken);
            if (plan.Stage == Stage.Primary)
            {
                ReplicaOutput.PrintResult(context, plan, [ReplicaText.PrimaryAlready]);
            }
            else if (stop is not null && !plan.SourceIsEtcd)
            {
                throw CommandFailure.Usage("--stop-command is for an etcd. This source keeps running as a standby, so omit it.");
            }
            else if (!parsed.GetValue(yes))
            {
                ReplicaOutput.PrintPlan(context, plan, SwitchoverText.Plan(plan, request), SwitchoverText.Warnings(plan));
            }
            else
            {
                Array.ForEach([.. SwitchoverText.Rehearsed(plan), .. SwitchoverText.Warnings(plan)], context.WriteError);
                await RunAsync(context, replica, request, stop, cancellationToken);
            }
        });
    }

    private static async Task RunAsync(
        CommandContext context, ReplicaConnection replica, FenceRequest request, StopCommand? stop, CancellationToken cancellationToken)
    {
        var overdue = Stopwatch.StartNew();
        var info = await replica.SwitchoverAsync(request, cancellationToken);
        info = await WaitAsync(it => HasEnded(it) || NeedsStop(it));

        // A stop that is begun at the last moment would hit an etcd that is the primary again.
        var timeout = request.TimeoutMilliseconds > 0 ? request.TimeoutMilliseconds : long.MaxValue;
        var isStopping = NeedsStop(info) && info.FenceMillisecondsLeft >= Math.Min(StopMillisecondsMin, timeout / 3);
        if (isStopping)
        {
            context.WriteError(SwitchoverText.StopEtcd(info, hasCommand: stop is not null));
            stop?.Start();
        }

        info = await WaitAsync(it => HasEnded(it) || HasSurvivedStop(it));
        if (!HasEnded(info))
        {
            context.WriteError("--stop-command has failed, and etcd still responds, so the fence is undone.");
            info = await replica.FenceAsync(new() { Undo = true }, cancellationToken);
            info = await WaitAsync(HasEnded);
        }

        if (info.Stage != Stage.Primary)
        {
            throw info.Stage > Stage.Streaming
                ? CommandFailure.Unreachable($"The switchover has not ended, so writes may still fail. {ReplicaText.State(info)}")
                : CommandFailure.Rejected(SwitchoverText.Abandoned(info, isStopping));
        }

        ReplicaOutput.PrintResult(context, info, ReplicaText.Promoted(info));
        await (stop?.WaitAsync(cancellationToken) ?? Task.CompletedTask);

        Task<ReplicaInfo> WaitAsync(Func<ReplicaInfo, bool> until) =>
            replica.WaitAsync(ReplicaGoal.OfSwitchover(until), info, TimeSpan.MaxValue, cancellationToken);

        // The lag of a fenced replica is the time since etcd last confirmed the fence.
        bool HasSurvivedStop(ReplicaInfo now) => NeedsStop(now)
            && stop?.TimeSinceFailure > FailedStopTime + TimeSpan.FromMilliseconds(now.LagMilliseconds);

        bool HasEnded(ReplicaInfo now)
        {
            if (now is not { Stage: >= Stage.Fencing, FenceMillisecondsLeft: 0 })
            {
                overdue.Restart();
            }

            return now.Stage <= Stage.Streaming || overdue.Elapsed > UndoTimeMax;
        }
    }

    private static bool NeedsStop(ReplicaInfo info) => info is { Stage: Stage.Fenced, SourceIsEtcd: true, FenceMillisecondsLeft: > 0 };
}
