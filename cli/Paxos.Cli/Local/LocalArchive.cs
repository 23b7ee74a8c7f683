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

    private readonly Option<string?> keyFile = new("--archive-key-file")
    {
        Description = "The keys of the archives in --archive and --begin-from.",
        HelpName = "FILE",
    };

    private readonly Option<string?> beginFrom = new("--begin-from")
    {
        Description = "The archive or snapshot file that a new cluster begins from; the next four options choose a state of an archive.",
        HelpName = "SOURCE",
    };

    private readonly PointArguments points;

    public LocalArchive(Command up)
    {
        Array.ForEach<Option>([archive, keyFile, beginFrom], up.Add);
        points = new PointArguments(up);
    }

    /// <summary>Checks the options, and tries the restore. Nothing is changed.</summary>
    /// <returns>The settings for <see cref="LocalDirectory.SetArchive"/>.</returns>
    public async Task<(string Lasting, string Once)> ReadAsync(
        ParseResult parsed, CommandContext context, LocalDirectory directory, bool isFresh, CancellationToken cancellationToken)
    {
        var keys = parsed.GetValue(keyFile) is { Length: > 0 } file ? Path.GetFullPath(file) : null;
        var once = await ReadOriginAsync(parsed, context, keys, isOccupied: directory.HasData && !isFresh, cancellationToken);
        return (parsed.GetValue(archive) switch
        {
            null when keys is not null && once.Length == 0 => throw CommandFailure.Usage("--archive-key-file needs --archive beside it."),
            null => isFresh && once.Length == 0 ? "" : directory.ArchiveSettings,
            NoArchive => "",
            var url => await CheckArchiveAsync(url, keys, context, cancellationToken),
        }, once);
    }

    private static string ToYaml(params (string Name, string? Value)[] settings) => YamlWriter.Write(new JsonObject(
        settings.Where(it => it.Value is not null).Select(it => KeyValuePair.Create<string, JsonNode?>(it.Name, it.Value))));

    private static Task<string> CheckArchiveAsync(string url, string? keys, CommandContext context, CancellationToken cancellationToken)
    {
        var location = ArchiveLocation.Parse(url)
            ?? throw CommandFailure.Usage($"--archive must be {ArchiveLocation.Forms}. It is '{Output.PrintableText.FromText(url)}'.");
        return ArchiveArguments.RunAsync(
            context,
            _ =>
            {
                using var opened = new ArchiveAccess(location, keys).Open(context.Environment.ReadVariable, cancellationToken);
                opened.ListClusters();
                return ToYaml(("archive", location.ToString()), ("archiveKeyFile", keys));
            },
            cancellationToken);
    }

    private async Task<string> ReadOriginAsync(
        ParseResult parsed, CommandContext context, string? keys, bool isOccupied, CancellationToken cancellationToken)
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
        if (isOccupied)
        {
            throw CommandFailure.Rejected(
                "--begin-from starts a new cluster, and the nodes have data. Nothing was changed. Add --fresh to delete it, or give "
                + "another --directory.");
        }

        var source = new OriginSource(new ArchiveAccess(location, keys), point, Bump: 0);
        var check = new LoadOrigin(Decided: null) { Spill = ScratchValues.CreateSpill() };
        var loaded = await ArchiveArguments.RunAsync(
            context,
            progress => source.Load(check, context.Environment.ReadVariable, progress, context.WriteWarning, cancellationToken),
            cancellationToken);
        context.WriteError($"{location} can be restored: {loaded.Store.KeyCount} keys at {loaded.Command.Origin}.");

        // Not that very state: nodes that still run upload the rest of their log when they stop.
        return ToYaml(("beginFrom", $"{location}#{point}".TrimEnd('#')), ("beginKeyFile", keys));
    }
}
