using System.CommandLine;
using System.Text.Json.Nodes;
using Paxos.Administration.Failures;
using Paxos.Administration.Reporting;
using Paxos.Backup.Format;
using Paxos.Backup.Origins;
using Paxos.Backup.Reading;
using Paxos.Backup.Storage;
using Paxos.Cli.Archives;
using Paxos.Cli.Commands;
using Paxos.Deployment.Yaml;
using Paxos.Serving.Messages;
using YamlDotNet.RepresentationModel;

namespace Paxos.Cli.Local;

/// <summary>The options of <c>local up</c> for continuous archiving, and for restoring a new cluster from a backup.</summary>
/// <remarks>"Origin" in type names and "begin" in setting names both refer to the restore source.</remarks>
internal sealed class LocalArchive
{
    private const string NoArchive = "none";

    private readonly Option<string?> archive = new("--archive")
    {
        Description = "Where to archive backups and the log. Later starts keep archiving until you pass --archive none, "
            + "or --fresh without --restore-from.",
        HelpName = "URL",
    };

    private readonly Option<string?> restoreFrom = new("--restore-from", "--begin-from")
    {
        Description = "The archive or snapshot file to restore a new cluster from; --at, --revision or --backup selects "
            + "the recovery point.",
        HelpName = "SOURCE",
    };

    private readonly PointArguments pointArguments;
    private readonly ArchiveFileOptions archiveFiles;
    private readonly ArchiveFileOptions restoreFiles;

    public LocalArchive(Command upCommand)
    {
        upCommand.Add(archive);
        archiveFiles = new ArchiveFileOptions(upCommand, "archive", "the archives in --archive and --restore-from");
        upCommand.Add(restoreFrom);
        pointArguments = new PointArguments(upCommand);
        restoreFiles = new ArchiveFileOptions(upCommand, "begin", "the archive in --restore-from only");
    }

    /// <summary>Checks the options, and tries the restore. Nothing is changed.</summary>
    /// <returns>The settings for <see cref="LocalDirectory.SetArchive"/>.</returns>
    public async Task<(string ArchiveSettings, string RestoreSettings)> ReadAsync(
        ParseResult parsed, CommandContext context, LocalDirectory directory, bool isFresh, CancellationToken cancellationToken)
    {
        var restoreSettings = await ReadRestoreSourceAsync(parsed, context, directory, isFresh, cancellationToken);
        var url = parsed.GetValue(archive);
        if (restoreSettings.Length == 0 && restoreFiles.FindGiven(parsed) is { } restoreOption)
        {
            throw CommandFailure.Usage($"{restoreOption} needs --restore-from as well.");
        }

        if (restoreSettings.Length == 0 && url is null && archiveFiles.FindGiven(parsed) is { } option)
        {
            throw CommandFailure.Usage($"{option} needs --archive as well.");
        }

        return (url switch
        {
            null => isFresh && restoreSettings.Length == 0 ? "" : directory.ArchiveSettings,
            NoArchive => "",
            _ => await CheckArchiveAsync(url, parsed, context, cancellationToken),
        }, restoreSettings);
    }

    private static string ToYaml((string Name, string? Value)[] settings) => YamlWriter.Write(new JsonObject(
        settings.Where(it => it.Value is not null).Select(it => KeyValuePair.Create<string, JsonNode?>(it.Name, it.Value))));

    private Task<string> CheckArchiveAsync(string url, ParseResult parsed, CommandContext context, CancellationToken cancellationToken)
    {
        var location = ArchiveLocation.Parse(url)
            ?? throw CommandFailure.Usage($"--archive must be {ArchiveLocation.Forms}. It is '{PrintableText.FromText(url)}'.");
        var access = archiveFiles.ApplyTo(new ArchiveAccess(location), parsed, context.Environment.ReadVariable);
        return ArchiveArguments.RunAsync(
            context,
            _ =>
            {
                using var opened = access.Open(context.Environment.ReadVariable, cancellationToken);
                opened.ListClusters();
                return ToYaml([("archive", location.ToString()), .. archiveFiles.ToSettings(access)]);
            },
            cancellationToken);
    }

    private async Task<string> ReadRestoreSourceAsync(
        ParseResult parsed, CommandContext context, LocalDirectory directory, bool isFresh, CancellationToken cancellationToken)
    {
        var optionPoint = pointArguments.Read(parsed, context.Environment);
        if (parsed.GetValue(restoreFrom) is not { } text)
        {
            return optionPoint == new RestorePoint()
                ? ""
                : throw CommandFailure.Usage($"{optionPoint} needs --restore-from with the archive.");
        }

        var (location, point) = ArchiveArguments.AsUsage(restoreFrom.Name, () => OriginSource.Parse(text));
        if (optionPoint != new RestorePoint())
        {
            point = point == new RestorePoint() ? optionPoint : throw CommandFailure.Usage(
                $"--restore-from names the recovery point {point}, but the options name {optionPoint}. Leave out one of the two.");
        }

        if (directory.HasData && !isFresh)
        {
            throw CommandFailure.Rejected(
                "--restore-from starts a new cluster, and the nodes have data. Nothing was changed. Add --fresh to delete it, or give "
                + "another --directory.");
        }

        var access = archiveFiles.ApplyTo(ReadSavedAccess(location, parsed, directory), parsed, context.Environment.ReadVariable);
        access = restoreFiles.ApplyTo(access, parsed, context.Environment.ReadVariable);
        var source = new OriginSource(access, point, Bump: 0);

        // A trial restore. Decided is null because no cluster has committed a restore source yet. Spill keeps large values in temporary
        // storage instead of memory.
        var trialRestore = new LoadOrigin(Decided: null) { Spill = ScratchValues.CreateSpill() };
        var loaded = await ArchiveArguments.RunAsync(
            context,
            progress => source.Load(trialRestore, context.Environment.ReadVariable, progress, context.WriteWarning, cancellationToken),
            cancellationToken);
        context.WriteError($"{location} can be restored: {loaded.Store.KeyCount} keys at {loaded.Command.Origin}.");

        // The point is not pinned to the state just tested: running nodes upload the rest of their log when they stop.
        return ToYaml([("restoreFrom", $"{location}#{point}".TrimEnd('#')), .. restoreFiles.ToSettings(access)]);
    }

    // Reuses the key, credentials and CA files saved by the previous 'local up', if the restore source is the saved archive or no new
    // --archive is given.
    private ArchiveAccess ReadSavedAccess(ArchiveLocation source, ParseResult parsed, LocalDirectory directory)
    {
        var savedYaml = new YamlStream();
        savedYaml.Load(new StringReader(directory.ArchiveSettings));
        return parsed.GetValue(archive) is null || Find("archive") == $"{source}" ? archiveFiles.FromSettings(source, Find) : new(source);

        string? Find(string name) =>
            savedYaml.Documents is [{ RootNode: YamlMappingNode mapping }] && mapping.Children.TryGetValue(name, out var value)
                ? $"{value}"
                : null;
    }
}
