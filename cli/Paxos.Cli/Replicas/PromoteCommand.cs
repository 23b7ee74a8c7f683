using System.CommandLine;
using System.Globalization;
using Paxos.Administration.Failures;
using Paxos.Administration.Reporting;
using Paxos.Cli.Commands;
using Paxos.Node.Protos;
using Paxos.Primitives.Modes;
using Stage = Paxos.Node.Protos.ReplicaInfo.Types.Stage;

namespace Paxos.Cli.Replicas;

/// <summary><c>replica promote</c>.</summary>
internal static class PromoteCommand
{
    public static Command Create(CommandBinder binder)
    {
        var force = new Option<bool>("--force")
        {
            Description = "Promotes without a complete fence. Add --failover or --detach. The source's last writes may be lost.",
        };
        var failover = new Option<bool>("--failover")
        {
            Description = "With --force, after a disaster: this cluster replaces the source, which then stops accepting writes.",
        };
        var detach = new Option<bool>("--detach")
        {
            Description = "With --force, for an exercise: the source stays the primary, and this cluster fails /readyz/writable.",
        };
        var revision = new Option<string?>("--source-revision")
        {
            Description = "The stopped source's last revision. It confirms a fence that was last seen over 3 minutes ago.",
            HelpName = "N",
        };
        var yes = ReplicaCommand.CreateYes();
        var command = new Command("promote", "Makes this cluster accept writes, after a fence.")
        {
            force, failover, detach, revision, yes,
        };
        return binder.Bind(command, (parsed, context, cancellationToken) =>
        {
            var request = new PromoteRequest
            {
                DryRun = !parsed.GetValue(yes),
                Force = parsed.GetValue(force),
                Failover = parsed.GetValue(failover),
                Detach = parsed.GetValue(detach),
                SourceRevision = parsed.GetValue(revision) is { } text ? ParseRevision(text) : 0,
            };
            return request switch
            {
                { Failover: true, Detach: true } => throw CommandFailure.Usage("--failover and --detach exclude each other. Give one."),
                { Failover: true, Force: false } => throw CommandFailure.Usage("--failover is a kind of forced promotion. Add --force."),
                { Detach: true, Force: false } => throw CommandFailure.Usage("--detach is a kind of forced promotion. Add --force."),
                _ => RunAsync(context, request, cancellationToken),
            };
        });
    }

    private static long ParseRevision(string text) => long.TryParse(text, CultureInfo.InvariantCulture, out var revision) && revision > 0
        ? revision
        : throw CommandFailure.Usage($"--source-revision must be a number above 0, such as 1234. It is '{PrintableText.FromText(text)}'.");

    private static async Task RunAsync(CommandContext context, PromoteRequest request, CancellationToken cancellationToken)
    {
        var replica = new ReplicaConnection(context);
        var before = await replica.ReadAsync(cancellationToken);
        var isDetached = before.State == nameof(ReplicaCondition.Detached) && !request.Failover;
        if (before is { Stage: Stage.Primary, Healthy: true, Source.Length: > 0 } || isDetached)
        {
            ReplicaOutput.PrintResult(context, before, [ReplicaText.PrimaryAlready]);
            return;
        }

        // A replica that has no users yet would fail the request as unavailable, which is retried.
        if (before is { Stage: Stage.Copying or Stage.Replaying, PromotionBlocker.Length: > 0 })
        {
            throw CommandFailure.Rejected(PrintableText.FromText(before.PromotionBlocker));
        }

        // What a force overrides is read first, because the response to the promotion itself may be lost.
        var plan = request.Force || request.DryRun ? await replica.PromoteAsync(new(request) { DryRun = true }, cancellationToken) : null;
        var isUnsaid = request is { Failover: false, Detach: false };
        var losses = request.Force ? ReplicaText.Losses(plan!, isUnsaid) : [];
        if (request.DryRun)
        {
            var steps = ReplicaText.PromotionPlan(plan!, isForced: losses.Length > 0);
            ReplicaOutput.PrintPlan(context, plan!, steps, losses.Length > 0 ? losses : ReplicaText.Doubts(plan!));
            return;
        }

        // No more is asked for than the plan needed, so that nothing is lost or superseded without a warning.
        request.Force = losses.Length > 0;
        request.Detach = request.Force && !plan!.Supersedes;
        if (request is { Force: true, Failover: false, Detach: false })
        {
            context.WriteWarning(ReplicaText.AwaitsSilence);
        }

        var after = await replica.PromoteAsync(request, cancellationToken);
        if (request.Force)
        {
            plan!.Supersedes = after.Supersedes;
            losses = ReplicaText.Losses(plan, isUnsaid: false);
        }

        ReplicaOutput.PrintResult(context, after, ReplicaText.Promoted(after), losses);
    }
}
