using System.CommandLine;
using Paxos.Administration.Failures;
using Paxos.Administration.Security;
using Paxos.Cli.CommandLine;
using Paxos.Cli.Commands;

namespace Paxos.Cli.Local;

/// <summary><c>local up|down|status</c>: runs a cluster as background processes on this machine. <c>run.sh</c> calls it.</summary>
/// <remarks>
/// A layout lists the nodes with their ports and roles: proposer (may lead), acceptor (votes and stores the log), learner (stores the keys)
/// and client (serves the API). <c>up</c> checks folder and ports, writes the TLS and backup settings, starts the stopped nodes, waits
/// until they are ready, and then changes or repairs the set of acceptors.
/// </remarks>
internal static class LocalCommand
{
    private static readonly TimeSpan UpTimeout = TimeSpan.FromSeconds(60);
    private static readonly TimeSpan RestoreTimeout = TimeSpan.FromMinutes(10);
    private static readonly TimeSpan DownTimeout = TimeSpan.FromSeconds(10);

    public static Command Create(CommandBinder binder)
    {
        var directory = new Option<string?>("--directory")
        {
            Description = "The folder of data, logs and process ids. [default: .paxos; in a read-only folder ~/.local/state/paxos]",
            HelpName = "FOLDER",
            Recursive = true,
        };
        var down = new Command("down", "Stops the nodes; their data stays.");
        var status = new Command("status", "Shows each node's process and whether it is ready.");
        return new Command("local", "Runs ten nodes with one role each, or three with all roles, as processes on this machine.")
        {
            directory,
            CreateUp(binder, Folder),
            binder.Bind(down, (parsed, context, _) => DownAsync(context, Folder(parsed, context))),
            binder.Bind(status, (parsed, context, cancellationToken) =>
                StatusAsync(context, Folder(parsed, context), cancellationToken)),
        };

        string Folder(ParseResult parsed, CommandContext context) => parsed.GetValue(directory) switch
        {
            null => DefaultDirectory.Find(context.Environment.ReadVariable),
            "" => throw CommandFailure.Usage("--directory must be a folder. It is empty; leave the option out for the default."),
            var given => given,
        };
    }

    private static (LocalDirectory Directory, LocalCluster Cluster) Open(CommandContext context, ClusterLocation location)
    {
        var directory = new LocalDirectory(location.Path, location.Layout);
        var processes = new NodeProcesses(location.Binary, directory);
        return (directory, new LocalCluster(location.Layout, directory, processes, context.Environment));
    }

    private static Command CreateUp(CommandBinder binder, Func<ParseResult, CommandContext, string> folder)
    {
        var binary = new Option<string?>("--node-binary")
        {
            Description = $"The program paxos-node. [{NodeProgram.Variable}; default: the one beside paxosctl]",
            HelpName = "FILE",
        };
        var fresh = new Option<bool>("--fresh") { Description = "Stops any running nodes, and deletes their data first." };
        var combined = new Option<bool>("--combined")
        {
            Description = "Runs three nodes with all four roles, instead of ten single-role nodes.",
        };
        var acceptors = TypedOptions.OptionalNumber(
            "--acceptors",
            "Changes to 3, 4 or 5 acceptors online, and deletes the folders of removed ones.",
            LocalLayout.AcceptorsMin,
            LocalLayout.AcceptorsMax);
        var tls = new Option<bool>("--tls")
        {
            Description = "TLS on every port, with certificates in the folder's tls/. Later starts keep it, until --tls=false or --fresh.",
        };
        var up = new Command("up", "Starts the nodes that do not run, and waits until all are ready.")
        {
            binary, fresh, combined, acceptors, tls,
        };
        var archive = new LocalArchive(up);
        var replica = new LocalReplica(up);
        return binder.Bind(up, async (parsed, context, cancellationToken) =>
        {
            var path = folder(parsed, context);
            var count = parsed.GetValue(acceptors);
            var layout = (parsed.GetValue(combined), count) switch
            {
                (false, _) => LocalLayout.WithAcceptors(Math.Max(count ?? 0, LocalLayout.CountAcceptorsIn(path))),
                (true, null) => LocalLayout.Combined,
                _ => throw CommandFailure.Usage($"--combined has three nodes, so it cannot be used with --acceptors {count}. Omit one."),
            };
            var location = new ClusterLocation(path, layout, NodeProgram.Find(parsed.GetValue(binary), context.Environment));
            var directory = new LocalDirectory(path, layout);
            var request = new StartRequest(
                parsed.GetValue(fresh),
                count,
                parsed.GetResult(tls) is { Implicit: false } ? parsed.GetValue(tls) : null,
                await binder.ReadCredentialsAsync(parsed, cancellationToken),
                replica.Read(parsed, context.Environment.ReadVariable) ?? (parsed.GetValue(fresh) ? "" : directory.ReplicaSettings),
                await archive.ReadAsync(parsed, context, directory, parsed.GetValue(fresh), cancellationToken));
            await UpAsync(context, location, request, cancellationToken);
        });
    }

    private static async Task UpAsync(
        CommandContext context, ClusterLocation location, StartRequest request, CancellationToken cancellationToken)
    {
        var fresh = request.IsFresh;
        var acceptors = request.Acceptors;
        var (directory, cluster) = Open(context, location);

        // All checks come before the first change, so that a start that is refused neither leaves a folder nor deletes data.
        directory.CheckIsOurs();
        CheckOtherLayout(context, location);
        cluster.CheckPorts(fresh);
        var usesTls = ChooseTls(request, directory, cluster);
        CheckSettings(request, directory, cluster);
        using var directoryLock = directory.Lock();
        var desired = location.Layout == LocalLayout.Combined ? location
            : location with { Layout = LocalLayout.WithAcceptors(acceptors ?? LocalLayout.AcceptorsMin) };
        if (fresh)
        {
            await cluster.DownAsync(context.TimeoutOr(DownTimeout));
            directory.DeleteData();
            location = desired;
            (directory, cluster) = Open(context, location);
        }

        LocalTls.Prepare(directory, location.Layout, usesTls);
        var (archive, restore) = request.Archive;
        directory.SetArchive(archive, fresh || restore.Length > 0 ? restore : null);
        directory.SetReplica(request.ReplicaSettings);
        await cluster.StopEmptiedAsync();
        var report = await cluster.UpAsync(context.TimeoutOr(restore.Length > 0 ? RestoreTimeout : UpTimeout), cancellationToken);

        // Clear the restore settings once all nodes are ready; null keeps them for the next attempt.
        directory.SetArchive(archive, report.Failures.Count == 0 ? "" : null);
        var membership = new LocalAcceptors(location.Layout, directory, cluster, context.Environment, context.TimeoutOr(UpTimeout))
        {
            Credentials = request.Credentials,
        };

        // Reconfigure only if every node is ready, except for acceptors that are not members.
        var canReconfigure = report.Failures.All(failure => failure.IsNonMember);
        if (canReconfigure && acceptors is not null)
        {
            report = await membership.ChangeAsync(report, desired.Layout, cancellationToken);
            location = desired;
        }
        else if (canReconfigure && report.Failures.Count > 0)
        {
            report = await membership.HealAsync(report, cancellationToken);
        }

        await PrintAsync(context, location, report, cancellationToken);
    }

    private static void CheckSettings(StartRequest request, LocalDirectory directory, LocalCluster cluster)
    {
        var (archive, restore) = request.Archive;
        var hasChanges = archive != directory.ArchiveSettings || restore.Length > 0 || request.ReplicaSettings != directory.ReplicaSettings;
        if (!request.IsFresh && hasChanges && cluster.Running is > 0 and var running)
        {
            throw CommandFailure.Rejected($"{running} nodes run with other settings in '{directory.Root}'. Nothing was changed. "
                + $"Stop them first; their data stays: {new LocalHints(directory.Root).Down}");
        }
    }

    private static bool ChooseTls(StartRequest request, LocalDirectory directory, LocalCluster cluster)
    {
        var hadTls = File.Exists(directory.TlsMarker);
        var desired = request.UsesTls ?? (hadTls && !request.IsFresh);
        if (desired)
        {
            TlsMaterial.RequireOpenSsl();
        }

        return desired == hadTls || request.IsFresh || cluster.Running == 0 ? desired : throw CommandFailure.Rejected(
            $"{cluster.Running} nodes run {(hadTls ? "with" : "without")} TLS in '{directory.Root}'. Nothing was changed. "
            + $"Stop them first; their data stays: {new LocalHints(directory.Root).Down}");
    }

    private static async Task PrintAsync(
        CommandContext context, ClusterLocation location, StartReport report, CancellationToken cancellationToken)
    {
        var (directory, cluster) = Open(context, location);
        if (report is { Started: 0, Failures: [], HasChangedAcceptors: false })
        {
            context.Printer.PrintMessage("All nodes are already running; nothing was changed.");
        }

        LocalStatus.Print(await cluster.StatusAsync(cancellationToken), context.Printer);
        if (report.Failures.Count > 0)
        {
            throw report.ToCommandFailure(directory, new LocalHints(location.Path));
        }

        // Skip the wait if some acceptors are not members: the cluster may then never report that it tolerates a failure.
        if (report.NonMembers == 0 && await GossipWait.WaitAsync(directory.Endpoints, cancellationToken) is { } note)
        {
            context.Printer.PrintMessage(note);
        }

        if (location.Path != DefaultDirectory.InWorkingFolder)
        {
            context.Printer.PrintMessage($"Data and logs are in {location.Path}.");
        }

        context.Printer.PrintMessage(directory.Tls is { } tls
            ? LocalTls.FirstSteps(tls, location.Layout[0], location.Path == DefaultDirectory.Choose(context.Environment.ReadVariable))
            : $"{ShellCommands.FirstSteps(clientPort: 6001)}\n  {ShellCommands.Program} nodes");
        if (directory.ReplicaSettings.Length > 0)
        {
            context.Printer.PrintMessage($"A replica refuses writes until it is promoted:\n  {ShellCommands.Program} replica status");
        }
    }

    // A list of ten stopped nodes would mislead a user who is in the wrong folder.
    private static async Task StatusAsync(CommandContext context, string path, CancellationToken cancellationToken)
    {
        var (_, cluster) = Open(context, ClusterLocation.LastStarted(path));
        var other = cluster.Running == 0 ? NodeProcessFinder.FindOtherFolder(path) : null;
        var existsHere = cluster.Running > 0 || Directory.Exists(path);
        if (!existsHere && other is not null)
        {
            throw CommandFailure.Rejected($"There is no '{path}' here. {DescribeOtherCluster(other)}");
        }

        LocalStatus.Print(await cluster.StatusAsync(cancellationToken), context.Printer);
        if (!existsHere || other is not null)
        {
            context.Environment.Error.WriteLine(
                other is null ? $"There is no '{path}' here: no local cluster was started from this folder." : DescribeOtherCluster(other));
        }
    }

    private static string DescribeOtherCluster(string folder) =>
        $"A local cluster runs from '{folder}': {new LocalHints(folder).Status}";

    private static async Task DownAsync(CommandContext context, string path)
    {
        var (directory, cluster) = Open(context, ClusterLocation.LastStarted(path));
        if (!Directory.Exists(path) && cluster.Running == 0)
        {
            context.Printer.PrintMessage("No node is running.");
            if (NodeProcessFinder.FindOtherFolder(path) is { } other)
            {
                context.Environment.Error.WriteLine(DescribeOtherCluster(other));
            }

            return;
        }

        using var directoryLock = directory.Lock();
        var stopped = await cluster.DownAsync(context.TimeoutOr(DownTimeout));
        context.Printer.PrintMessage(
            stopped == 0 ? "No node is running." : $"Stopped {stopped} nodes. Their data stays in {path}.");
    }

    // Rejects a start while the other layout (ten single-role nodes, or three combined ones) is running. Both use the same ports and the
    // same cluster file.
    private static void CheckOtherLayout(CommandContext context, ClusterLocation location)
    {
        var previous = ClusterLocation.LastStarted(location.Path);
        var running = previous.Layout[0] == location.Layout[0] ? 0 : Open(context, previous).Cluster.Running;
        if (running > 0)
        {
            throw CommandFailure.Rejected(
                $"{running} of the nodes {previous.Layout[0].Name} to {previous.Layout[^1].Name} run in '{location.Path}'. "
                + $"Stop them first: {new LocalHints(location.Path).Down}");
        }

        if (previous.Layout[0] != location.Layout[0] && Open(context, previous).Directory.HasData)
        {
            var how = previous.Layout == LocalLayout.Combined ? "with" : "without";
            context.WriteWarning($"these nodes have a store of their own. For the keys of the last start, start {how} --combined.");
        }
    }

    /// <param name="UsesTls">Null keeps the setting of the previous start.</param>
    private sealed record StartRequest(
        bool IsFresh,
        int? Acceptors,
        bool? UsesTls,
        Credentials? Credentials,
        string ReplicaSettings,
        (string ArchiveSettings, string RestoreSettings) Archive);

    private sealed record ClusterLocation(string Path, IReadOnlyList<LocalNode> Layout, string Binary)
    {
        // The binary's path is a placeholder, because callers of this method start no nodes.
        public static ClusterLocation LastStarted(string path) => new(path, LocalLayout.FindIn(path), "paxos-node");
    }
}
