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
            Description = "Promotes without a complete fence. It needs --failover. The source's last writes may be lost.",
        };
        var failover = new Option<bool>("--failover")
        {
            Description = "With --force, after a disaster: this cluster replaces the source, which then stops accepting writes.",
        };
        var revision = new Option<string?>("--source-revision")
        {
            Description = "The stopped source's last revision. It confirms a fence that was last seen over 3 minutes ago.",
            HelpName = "N",
        };
        var yes = ReplicaCommand.CreateYes();
        var command = new Command("promote", "Makes this cluster accept writes, after a fence.")
        {
            force, failover, revision, yes,
        };
        return binder.Bind(command, (parsed, context, cancellationToken) =>
        {
            var request = new PromoteRequest
            {
                DryRun = !parsed.GetValue(yes),
                Force = parsed.GetValue(force),
                Failover = parsed.GetValue(failover),
                SourceRevision = parsed.GetValue(revision) is { } text ? ParseRevision(text) : 0,
            };
            return request switch
            {
                { Failover: true, Force: false } => throw CommandFailure.Usage("--failover is a kind of forced promotion. Add --force."),
                { Failover: false, Force: true } => throw CommandFailure.Usage(
                    "--force replaces a primary that is lost. Add --failover. For an exercise, run 'paxosctl replica switchover'."),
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
        if (before is { Source.Length: > 0, State: nameof(ReplicaCondition.Primary) or nameof(ReplicaCondition.PartnerAway) })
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
        var losses = request.Force ? ReplicaText.Losses(plan!) : [];
        if (request.DryRun)
        {
            var steps = ReplicaText.PromotionPlan(plan!, isForced: losses.Length > 0);
            ReplicaOutput.PrintPlan(context, plan!, steps, losses.Length > 0 ? losses : ReplicaText.Doubts(plan!));
            return;
        }

        // No more is asked for than the plan needed, so that nothing is lost or superseded without a warning.
        request.Force = losses.Length > 0;
        var after = await replica.PromoteAsync(request, cancellationToken);
        ReplicaOutput.PrintResult(context, after, ReplicaText.Promoted(after), losses);
    }
}
