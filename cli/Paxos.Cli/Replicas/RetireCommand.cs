using System.CommandLine;
using System.Diagnostics;
using Paxos.Administration.Failures;
using Paxos.Administration.Reporting;
using Paxos.Api.Text;
using Paxos.Cli.Commands;
using Paxos.Node.Protos;

namespace Paxos.Cli.Replicas;

/// <summary><c>replica retire</c>, the way back to etcd.</summary>
internal static class RetireCommand
{
    private const string Undo = "'paxosctl replica retire --undo'";

    public static Command Create(CommandBinder binder)
    {
        var file = new Argument<string?>("FILE") { Description = "The snapshot to write for etcd.", Arity = ArgumentArity.ZeroOrOne };
        var undo = new Option<bool>("--undo") { Description = "Makes this cluster accept writes again, once etcd is stopped." };
        var urls = new Option<string?>("--etcd-urls")
        {
            Description = "With --undo: the client URLs of etcd's members. [default: those of the etcd that this cluster has replicated]",
            HelpName = "URL,…",
        };
        var yes = ReplicaCommand.CreateYes();
        var command = new Command("retire", "At a primary: refuses writes, renewals and watches from now on, and saves the state for etcd.")
        {
            file, undo, urls, yes,
        };
        return binder.Bind(command, (parsed, context, cancellationToken) =>
        {
            var request = new RetireRequest
            {
                DryRun = !parsed.GetValue(yes),
                Undo = parsed.GetValue(undo),
                EtcdUrls = { parsed.GetValue(urls) is { } given ? ClientUrls.Parse(urls.Name, given) : [] },
            };
            return (request, parsed.GetValue(file)) switch
            {
                ({ Undo: true }, null) => UndoAsync(context, request, cancellationToken),
                ({ Undo: true }, _) => throw CommandFailure.Usage("--undo saves nothing. Omit the file."),
                ({ EtcdUrls.Count: > 0 }, _) => throw CommandFailure.Usage("--etcd-urls is only for --undo. Omit it."),
                (_, { Length: > 0 } path) => RetireAsync(context, path, request.DryRun, cancellationToken),
                _ => throw CommandFailure.Usage("Name the file for the last state, as in 'paxosctl replica retire etcd.db'."),
            };
        });
    }

    private static async Task RetireAsync(CommandContext context, string path, bool isDryRun, CancellationToken cancellationToken)
    {
        var cluster = new ReplicaConnection(context);
        var info = await cluster.RetireAsync(new() { DryRun = true }, cancellationToken);
        var file = new LastStateFile(context, path, mayExist: info.Retired);
        var clock = Stopwatch.StartNew();
        if (isDryRun || !info.Retired)
        {
            await file.RehearseAsync(cancellationToken);
        }

        if (isDryRun)
        {
            ReplicaOutput.PrintPlan(context, info, Plan(info, path, clock.Elapsed));
            return;
        }

        info = await cluster.RetireAsync(new(), cancellationToken);
        try
        {
            await file.SaveAsync(info, cancellationToken);
        }
        catch (Exception failure) when (failure is CommandFailure or OperationCanceledException)
        {
            throw new CommandFailure(
                (failure as CommandFailure)?.ExitCode ?? PaxosctlExitCode.Unreachable,
                $"{(failure is CommandFailure ? failure.Message.TrimEnd('.') : "Interrupted")}. This cluster was retired, but its state "
                + $"is not saved. Run the same command again, or {Undo}.");
        }

        ReplicaOutput.PrintResult(context, info,
        [
            $"This cluster is retired at revision {info.Revision}, and {PrintableText.FromText(path)} has that state.",
            "Now run 'etcdutl snapshot restore' with it for each member, start etcd, and point the applications at it.",
            $"To go back instead, run {Undo}.",
        ]);
    }

    private static string[] Plan(ReplicaInfo info, string path, TimeSpan trial) =>
    [
        info.Retired
            ? "Keep this cluster retired."
            : "Refuse writes, renewals, watches and linearizable reads, also after a restart. No lease expires here any more.",
        $"Save all keys ({info.Keys}), leases and users to {PrintableText.FromText(path)}. "
            + $"A trial has taken {DurationText.FormatAge(trial)}. Applications cannot write until you have started etcd from that file.",
    ];

    private static async Task UndoAsync(CommandContext context, RetireRequest request, CancellationToken cancellationToken)
    {
        var cluster = new ReplicaConnection(context);
        var plan = await cluster.RetireAsync(new(request) { DryRun = true }, cancellationToken);
        if (!plan.Retired)
        {
            ReplicaOutput.PrintResult(context, plan, ["This cluster is not retired. Nothing was changed."]);
            return;
        }

        string[] warnings =
        [
            $"No etcd was found at {PrintableText.FromText(string.Join(',', plan.EtcdMembers))}, but an unreachable member looks like a "
                + "stopped one. Keep it stopped, and delete its data and the saved file.",
            "If etcd has accepted writes, they exist only there, and a lock that it has granted may get a second holder until its lease "
                + "would have ended.",
        ];
        if (request.DryRun)
        {
            string[] steps =
            [
                "Jump above the revisions that etcd may have used, and compact the history, so that watchers list again.",
                $"Accept writes, with the keys of revision {plan.Revision}. Every lease gets its full time to live.",
            ];
            ReplicaOutput.PrintPlan(context, plan, steps, warnings);
            return;
        }

        var after = await cluster.RetireAsync(request, cancellationToken);
        string[] lines = [$"This cluster accepts writes again, from revision {after.Revision} on.", "Point the applications at it."];
        ReplicaOutput.PrintResult(context, after, lines, warnings);
    }
}
