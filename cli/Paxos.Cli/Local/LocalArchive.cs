using System.CommandLine;
using System.Text.Json.Nodes;
using Paxos.Backup.Format;
using Paxos.Backup.Origins;
using Paxos.Backup.Reading;
using Paxos.Backup.Storage;
using Paxos.Cli.Archives;
using Paxos.Cli.Failures;
using Paxos.Cli.Verbs;
using Paxos.Operator.Api.Yaml;
using Paxos.Protocol.Messages;
using YamlDotNet.RepresentationModel;

namespace Paxos.Cli.Local;

/// <summary>The options of <c>local up</c> about the archive, and about the state that a new cluster begins from.</summary>
internal sealed class LocalArchive
{
    private const string NoArchive = "none";

    private readonly Option<string?> archive = new("--archive")
    {
        Description = "Where the learners keep backups and the log. Later starts keep it, until --archive none or a --fresh empty store.",
        HelpName = "URL",
    };

    private readonly Option<string?> beginFrom = new("--begin-from")
    {
        Description = "The archive or snapshot file that a new cluster begins from; the next four options choose a state of an archive.",
        HelpName = "SOURCE",
    };

    private readonly PointArguments points;
    private readonly ArchiveFileOptions archiveFiles;
    private readonly ArchiveFileOptions beginFiles;

    public LocalArchive(Command up)
    {
        up.Add(archive);
        archiveFiles = new ArchiveFileOptions(up, "archive", "the archives in --archive and --begin-from");
        up.Add(beginFrom);
        points = new PointArguments(up);
        beginFiles = new ArchiveFileOptions(up, "begin", "the archive in --begin-from alone");
    }

    /// <summary>Checks the options, and tries the restore. Nothing is changed.</summary>
    /// <returns>The settings for <see cref="LocalDirectory.SetArchive"/>.</returns>
    public async Task<(string Lasting, string Once)> ReadAsync(
        ParseResult parsed, CommandContext context, LocalDirectory directory, bool isFresh, CancellationToken cancellationToken)
    {
        var once = await ReadOriginAsync(parsed, context, directory, isFresh, cancellationToken);
        var url = parsed.GetValue(archive);
        if (once.Length == 0 && beginFiles.FindGiven(parsed) is { } beginOption)
        {
            throw CommandFailure.Usage($"{beginOption} needs --begin-from beside it.");
        }

        if (once.Length == 0 && url is null && archiveFiles.FindGiven(parsed) is { } option)
        {
            throw CommandFailure.Usage($"{option} needs --archive beside it.");
        }

        return (url switch
        {
            null => isFresh && once.Length == 0 ? "" : directory.ArchiveSettings,
            NoArchive => "",
            _ => await CheckArchiveAsync(url, parsed, context, cancellationToken),
        }, once);
    }

    private static string ToYaml((string Name, string? Value)[] settings) => YamlWriter.Write(new JsonObject(
        settings.Where(it => it.Value is not null).Select(it => KeyValuePair.Create<string, JsonNode?>(it.Name, it.Value))));

    private Task<string> CheckArchiveAsync(string url, ParseResult parsed, CommandContext context, CancellationToken cancellationToken)
    {
        var location = ArchiveLocation.Parse(url)
            ?? throw CommandFailure.Usage($"--archive must be {ArchiveLocation.Forms}. It is '{Output.PrintableText.FromText(url)}'.");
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

    private async Task<string> ReadOriginAsync(
        ParseResult parsed, CommandContext context, LocalDirectory directory, bool isFresh, CancellationToken cancellationToken)
    {
        var chosen = points.Read(parsed, context.Environment);
        if (parsed.GetValue(beginFrom) is not { } text)
        {
            return chosen == new RestorePoint() ? "" : throw CommandFailure.Usage($"{chosen} needs --begin-from with the archive.");
        }

        var (location, point) = ArchiveArguments.AsUsage(beginFrom.Name, () => OriginSource.Parse(text));
        point = chosen == new RestorePoint() ? point
            : point == new RestorePoint() ? chosen
            : throw CommandFailure.Usage($"--begin-from names the state {point}, and the options {chosen}. Leave out one of the two.");
        if (directory.HasData && !isFresh)
        {
            throw CommandFailure.Rejected(
                "--begin-from starts a new cluster, and the nodes have data. Nothing was changed. Add --fresh to delete it, or give "
                + "another --directory.");
        }

        var access = archiveFiles.ApplyTo(ReadKept(location, parsed, directory), parsed, context.Environment.ReadVariable);
        access = beginFiles.ApplyTo(access, parsed, context.Environment.ReadVariable);
        var source = new OriginSource(access, point, Bump: 0);
        var check = new LoadOrigin(Decided: null) { Spill = ScratchValues.CreateSpill() };
        var loaded = await ArchiveArguments.RunAsync(
            context,
            progress => source.Load(check, context.Environment.ReadVariable, progress, context.WriteWarning, cancellationToken),
            cancellationToken);
        context.WriteError($"{location} can be restored: {loaded.Store.KeyCount} keys at {loaded.Command.Origin}.");

        // Not that very state: nodes that still run upload the rest of their log when they stop.
        return ToYaml([("beginFrom", $"{location}#{point}".TrimEnd('#')), .. beginFiles.ToSettings(access)]);
    }

    // The files of the last start's archive open the source if it is that archive, or if the nodes keep them and so would use them.
    private ArchiveAccess ReadKept(ArchiveLocation source, ParseResult parsed, LocalDirectory directory)
    {
        var kept = new YamlStream();
        kept.Load(new StringReader(directory.ArchiveSettings));
        return parsed.GetValue(archive) is null || Find("archive") == $"{source}" ? archiveFiles.FromSettings(source, Find) : new(source);

        string? Find(string name) =>
            kept.Documents is [{ RootNode: YamlMappingNode all }] && all.Children.TryGetValue(name, out var value) ? $"{value}" : null;
    }
}
