using System.CommandLine;
using Paxos.Administration.Failures;
using Paxos.Administration.Reporting;
using Paxos.Api.Backups;
using Paxos.Cli.CommandLine;
using Paxos.Cli.Commands;
using Paxos.Cli.Etcdctl.Snapshots;
using Paxos.Swarm;
using Paxos.Swarm.Rollout;
using Paxos.Swarm.Rollout.Docker;
using Paxos.Swarm.Rollout.Planning;

namespace Paxos.Cli.Swarm;

/// <summary><c>swarm generate|deploy|status|upgrade|scale|renew|recover</c>.</summary>
internal static class SwarmCommand
{
    private static readonly TimeSpan DeployTimeout = TimeSpan.FromMinutes(3);
    private static readonly TimeSpan UpgradeTimeout = TimeSpan.FromMinutes(2);

    public static Command Create(CommandBinder binder) => new("swarm", "Runs a cluster on Docker Swarm.")
    {
        Generate(binder), Deploy(binder, renews: false), Status(binder), Upgrade(binder), Scale(binder), Deploy(binder, renews: true),
        Recover(binder),
    };

    private static Option<string> StackOption() => new("--stack")
    {
        Description = "The stack's name, which is the cluster's metadata.name.",
        HelpName = "NAME",
        DefaultValueFactory = _ => "paxos",
    };

    private static Option<bool> AllowDowntimeOption() => new("--allow-downtime")
    {
        Description = "Restarts all changed nodes at once instead of one by one. Writes fail until they are back.",
    };

    private static Option<string?> TlsFolderOption() => new("--tls-folder")
    {
        Description =
            "The folder with the stack's CAs and certificates. [default: the folder used last, or NAME.tls next to the resource file]",
        HelpName = "FOLDER",
    };

    // Reads what is needed to connect to the stack's nodes: the TLS folder and the user's credentials.
    private static async Task<AccessOptions> ReadAccessAsync(
        CommandBinder binder, ParseResult parsed, Option<string?> folder, CancellationToken cancellationToken) =>
        new(parsed.GetValue(folder) ?? binder.ReadTlsFolder(parsed), await binder.ReadCredentialsAsync(parsed, cancellationToken));

    private static Command Generate(CommandBinder binder)
    {
        var file = TypedOptions.Resource();
        var outputFile = new Option<string?>("--output-file")
        {
            Description = "Where to write the stack. [default: standard output]",
            HelpName = "FILE",
        };
        var images = new Option<bool>("--images") { Description = "Prints only the image that the stack runs." };
        var folder = TlsFolderOption();
        var command = new Command("generate", "Generates a stack file for 'docker stack deploy' from a PaxosCluster.")
        {
            file, outputFile, images, folder,
        };
        return binder.Bind(command, async (parsed, context, cancellationToken) => await GenerateAsync(
            context,
            parsed.GetRequiredValue(file),
            parsed.GetValue(outputFile),
            parsed.GetValue(folder) ?? binder.ReadTlsFolder(parsed),
            parsed.GetValue(images),
            cancellationToken));
    }

    private static Command Deploy(CommandBinder binder, bool renews)
    {
        var file = TypedOptions.Resource();
        var allowDowntime = AllowDowntimeOption();
        var folder = TlsFolderOption();
        var (name, description) = renews
            ? ("renew", "Reissues all certificates, and restarts the nodes one by one to load them.")
            : ("deploy", "Deploys a PaxosCluster as a stack, and waits until the store serves and every node is ready.");
        var dryRun = new Option<bool>("--dry-run") { Description = "Prints the plan, or why it is refused, and changes nothing." };
        var command = new Command(name, description) { file, allowDowntime, folder, dryRun };
        return binder.Bind(command, async (parsed, context, cancellationToken) =>
        {
            var path = parsed.GetRequiredValue(file);
            var cluster = await ResourceFile.ReadAsync(context, path, cancellationToken);
            StackFile.Generate(context, path, cluster);
            var access = new StackAccess(cluster.Metadata.Name, await ReadAccessAsync(binder, parsed, folder, cancellationToken), path);
            var options = new DeploymentOptions(parsed.GetValue(allowDowntime)) { Renews = renews };
            var result = await new StackDeployment(context.ForRollout(), cluster, access, options, context.TimeoutOr(DeployTimeout))
            {
                IsDryRun = parsed.GetValue(dryRun),
            }.RunAsync(cancellationToken);
            await Deploying.PrintAsync(context, result, access, cancellationToken);
        });
    }

    private static Command Recover(CommandBinder binder)
    {
        var file = TypedOptions.Resource();
        var folder = TlsFolderOption();
        var snapshot = new Option<string>("--snapshot") { Description = "A file of 'rescue begin' or 'snapshot save'.", HelpName = "FILE" };
        var empty = new Option<bool>("--empty") { Description = "Begins with an empty store." };
        var volumes = new Option<string>("--volumes")
        {
            Description = "Returns to the volumes of an earlier store: 'original', or the word in their names, such as recovery1799000000.",
            HelpName = "NAME",
        };
        var yes = new Option<bool>("--yes") { Description = "Recovers. Without it, only the plan is printed." };
        var command = new Command(
            "recover", "Replaces a lost cluster by one on new volumes, with the same names, network, certificates and passwords.")
        {
            file, snapshot, empty, volumes, yes, folder,
        };
        return binder.Bind(command, async (parsed, context, cancellationToken) =>
        {
            var source = (parsed.GetValue(snapshot), parsed.GetValue(empty), parsed.GetValue(volumes)) switch
            {
                (null, false, null) => RecoverySource.Resource,
                (null, true, null) => RecoverySource.Empty,
                ({ Length: > 0 }, false, null) => RecoverySource.Snapshot,
                (null, false, not null) => RecoverySource.Volumes,
                _ => throw CommandFailure.Usage("--snapshot must name a file, and excludes --empty and --volumes. Give one of the three."),
            };
            var store = parsed.GetValue(volumes) is not { } name ? 0 : RecoveryName.Parse(name) ?? throw CommandFailure.Usage(
                $"--volumes must be 'original', or 'recovery' and a number. It is '{PrintableText.FromText(name)}'. See: docker volume ls");
            var path = parsed.GetRequiredValue(file);
            var cluster = await ResourceFile.ReadAsync(context, path, cancellationToken);
            StackFile.Generate(context, path, cluster);

            // A damaged file is found before the survivors stop.
            await using var stream = source == RecoverySource.Snapshot ? File.OpenRead(parsed.GetValue(snapshot)!) : null;
            if (stream is not null)
            {
                var index = SavedSnapshot.ReadForRestore(stream, checksHash: true, context, cancellationToken);
                SavedSnapshot.Decode(stream, () => BackupReader.ReadUsers(index));
            }

            var access = new StackAccess(cluster.Metadata.Name, await ReadAccessAsync(binder, parsed, folder, cancellationToken), path);
            var upload = stream is null ? null : UploadName.Of(stream).ToString();
            var options = new DeploymentOptions(AllowsDowntime: false) { Recovery = source, Snapshot = upload, Volumes = store };
            var result = await new StackDeployment(context.ForRollout(), cluster, access, options, context.TimeoutOr(DeployTimeout))
            {
                IsDryRun = !parsed.GetValue(yes),
                Snapshot = stream,
            }.RunAsync(cancellationToken);
            await Deploying.PrintAsync(context, result, access, cancellationToken);
            if (!parsed.GetValue(yes))
            {
                context.WriteWarning("nothing was changed. To recover, add --yes.");
            }
        });
    }

    private static Command Status(CommandBinder binder)
    {
        var name = StackOption();
        var folder = TlsFolderOption();
        var command = new Command("status", "Shows each node's status and the state of its Swarm task.") { name, folder };
        return binder.Bind(command, async (parsed, context, cancellationToken) =>
        {
            var docker = DockerCli.FromEnvironment(context.Environment.ReadVariable);
            var stack = parsed.GetRequiredValue(name);
            var access = new StackAccess(stack, await ReadAccessAsync(binder, parsed, folder, cancellationToken));
            await new StackStatus(context, docker, stack, access).PrintAsync(cancellationToken);
        });
    }

    private static Command Upgrade(CommandBinder binder)
    {
        var name = StackOption();
        var image = new Option<string>("--image")
        {
            Description = "The new image for all nodes.",
            HelpName = "NAME:TAG",
            Required = true,
        };
        var allowDowntime = new Option<bool>("--allow-downtime")
        {
            Description = "Proceeds even if restarting an acceptor interrupts writes, as it does with one or two acceptors.",
        };
        var folder = TlsFolderOption();
        var command = new Command("upgrade", "Performs a rolling upgrade to another image. The leader restarts after the other proposers.")
        {
            name, image, allowDowntime, folder,
        };
        return binder.Bind(command, async (parsed, context, cancellationToken) =>
        {
            var docker = DockerCli.FromEnvironment(context.Environment.ReadVariable);
            var stack = parsed.GetRequiredValue(name);
            var access = new StackAccess(stack, await ReadAccessAsync(binder, parsed, folder, cancellationToken));
            var target = parsed.GetRequiredValue(image);
            var changed = await new StackUpgrade(context.ForRollout(), docker, stack, access, target)
                .RunAsync(parsed.GetValue(allowDowntime), context.TimeoutOr(UpgradeTimeout), cancellationToken);
            context.Printer.PrintMessage(changed == 0 ? $"Every node already runs {target}." : $"Upgraded {changed} nodes to {target}.");
        });
    }

    private static Command Scale(CommandBinder binder)
    {
        var file = TypedOptions.Resource();
        var allowDowntime = AllowDowntimeOption();
        var change = new Argument<string>("ROLE=NUMBER")
        {
            Description = "A role (proposers, acceptors, learners or clients) and its new size, such as learners=3.",
        };
        var folder = TlsFolderOption();
        var command = new Command("scale", "Changes the number of nodes of a role.") { change, file, allowDowntime, folder };
        return binder.Bind(command, async (parsed, context, cancellationToken) => await Scaling.RunAsync(
            context,
            parsed.GetRequiredValue(file),
            parsed.GetRequiredValue(change),
            await ReadAccessAsync(binder, parsed, folder, cancellationToken),
            parsed.GetValue(allowDowntime),
            context.TimeoutOr(DeployTimeout),
            cancellationToken));
    }

    private static async Task GenerateAsync(
        CommandContext context, string file, string? outputFile, string? tlsFolder, bool imagesOnly, CancellationToken cancellationToken)
    {
        if (imagesOnly && outputFile is not null)
        {
            throw CommandFailure.Usage(
                $"--images only prints the image, so '{outputFile}' would not be written. Omit --images or --output-file.");
        }

        var cluster = await ResourceFile.ReadAsync(context, file, cancellationToken);
        var stack = StackFile.Generate(context, file, cluster);
        if (imagesOnly)
        {
            context.Printer.PrintItem(stack.Services[0].Image, stack.Services[0].Image);
            return;
        }

        var access = new StackAccess(stack.Cluster, new(tlsFolder), file);
        stack = await GeneratedStack.CreateAsync(context.ForRollout(), cluster, access, cancellationToken);
        if (outputFile is null)
        {
            context.Printer.Print(ComposeFile.ToJson(stack), output => output.Write(ComposeFile.ToYaml(stack)));
            return;
        }

        await StackFile.WriteAsync(outputFile, ComposeFile.ToYaml(stack), cancellationToken);
        context.Printer.PrintMessage($"Wrote {outputFile}. Deploy it: docker stack deploy --compose-file {outputFile} {stack.Cluster}");
    }
}
