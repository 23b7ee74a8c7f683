using System.CommandLine;
using Paxos.Administration.Failures;
using Paxos.Administration.Reporting;
using Paxos.Cli.Commands;
using Paxos.Cli.Kubernetes;

namespace Paxos.Cli.Operator;

/// <summary><c>operator status NAME</c> prints or watches a cluster's status.</summary>
internal static class ClusterStatusCommand
{
    /// <summary>Changes should show soon, and each poll costs the server five small requests.</summary>
    private static readonly TimeSpan WatchInterval = TimeSpan.FromSeconds(2);

    public static Command Create(CommandBinder binder)
    {
        var arguments = new ClusterArguments();
        var watch = new Option<bool>("--watch", "-w")
        {
            Description = "Shows the cluster again whenever it changes, until Ctrl-C.",
        };
        var check = new Option<bool>("--check")
        {
            Description = "Exits with 1 unless the cluster is ready and no condition, such as a failing archive, reports a problem.",
        };
        var command = arguments.CreateCommand(
            "status", "Shows a PaxosCluster's nodes, leader, quorum, rollout and events, and the next step for each problem.",
            watch);
        command.Options.Add(check);
        return binder.Bind(command, async (parsed, context, cancellationToken) =>
        {
            if (parsed.GetValue(watch) && parsed.GetValue(check))
            {
                throw CommandFailure.Usage("--check reads the status once, and cannot be combined with --watch. Leave one out.");
            }

            using var api = new ClusterApi(arguments.Target(parsed, context.Environment), context.Timeout);
            var name = arguments.Name(parsed);
            if (parsed.GetValue(watch))
            {
                await context.FollowAsync(token => WatchAsync(context, api, name, token), cancellationToken);
            }
            else
            {
                var findings = await ClusterFindings.ReadAsync(api, name, context.Environment.Time, cancellationToken);
                context.Printer.Print(
                    StatusDocument.FromFindings(findings), output => output.Write(StatusText.Format(findings, context.Printer.Wide)));
                if (parsed.GetValue(check))
                {
                    ThrowIfUnhealthy(findings);
                }
            }
        });
    }

    private static void ThrowIfUnhealthy(ClusterFindings findings)
    {
        if (!findings.HasStatus || findings.IsStale)
        {
            throw CommandFailure.Rejected("The PaxosCluster's status is missing or may be stale. Check that the operator runs.");
        }

        if (findings.Problems is [var first, ..])
        {
            throw CommandFailure.Rejected(PrintableText.FromText($"{first.Type} is {first.Status} ({first.Reason}): {first.Message}"));
        }
    }

    private static async Task WatchAsync(CommandContext context, ClusterApi api, string name, CancellationToken cancellationToken)
    {
        // While this is empty, failures are not retried, so that a wrong name is reported at once.
        var lastOutput = "";
        using var timer = new PeriodicTimer(WatchInterval, context.Environment.Time);
        do
        {
            lastOutput = await ShowAsync(context, api, name, lastOutput, cancellationToken);
        }
        while (await timer.WaitForNextTickAsync(cancellationToken));
    }

    // Prints the status or a connection error if it differs from the last output, and returns it for the next comparison.
    private static async Task<string> ShowAsync(
        CommandContext context, ClusterApi api, string name, string lastOutput, CancellationToken cancellationToken)
    {
        try
        {
            var findings = await ClusterFindings.ReadAsync(api, name, context.Environment.Time, cancellationToken);
            var document = StatusDocument.FromFindings(findings);
            var text = document.ToJsonString();
            if (text != lastOutput)
            {
                context.Printer.PrintItem(document, StatusText.Format(findings, context.Printer.Wide));
            }

            return text;
        }
        catch (CommandFailure failure) when (lastOutput.Length > 0 && failure.ExitCode == PaxosctlExitCode.Unreachable)
        {
            if (lastOutput != failure.Message)
            {
                await context.Environment.Error.WriteLineAsync($"{failure.Message} Still trying.");
            }

            return failure.Message;
        }
    }
}
