using System.Formats.Tar;
using System.IO.Compression;
using System.Reflection;
using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;
using Paxos.Deployment;
using Paxos.Deployment.Yaml;

namespace Paxos.Cli.Operator;

/// <summary>
/// Writes the support archive to a temporary file, and renames it when complete. All content is redacted, and a final manifest lists the
/// redactions.
/// </summary>
internal sealed class ReportArchive : IAsyncDisposable
{
    private const UnixFileMode OnlyOwner = UnixFileMode.UserRead | UnixFileMode.UserWrite;

    private static readonly JsonSerializerOptions Indented = new() { WriteIndented = true };

    private readonly string path;
    private readonly string temporaryPath;
    private readonly string folder;
    private readonly DateTimeOffset createdAt;
    private readonly TarWriter archive;
    private readonly JsonArray files = [];
    private readonly JsonArray missing = [];
    private bool isFinished;

    public ReportArchive(string path, DateTimeOffset createdAt)
    {
        this.path = path;
        this.createdAt = createdAt;
        temporaryPath = $"{path}.unfinished";
        folder = Path.GetFileName(path)[..^ReportCommand.Extension.Length];
        var options = new FileStreamOptions { Mode = FileMode.Create, Access = FileAccess.Write };
        if (!OperatingSystem.IsWindows())
        {
            options.UnixCreateMode = OnlyOwner;
        }

        archive = new TarWriter(new GZipStream(new FileStream(temporaryPath, options), CompressionLevel.Optimal), TarEntryFormat.Pax);
    }

    /// <summary>The manifest's statement of which resources were deliberately not read.</summary>
    public string NeverRead { get; set; } = "Secrets";

    public int Files => files.Count;

    public int Missing => missing.Count;

    public Task AddAsync(string name, JsonObject value, CancellationToken cancellationToken)
    {
        var redaction = new Redaction();
        return AddAsync(name, YamlWriter.Write(redaction.Clean(value)), redaction, isCut: false, cancellationToken);
    }

    /// <param name="isCut">Whether the text was truncated.</param>
    public Task AddAsync(string name, string text, bool isCut, CancellationToken cancellationToken)
    {
        var redaction = new Redaction();
        return AddAsync(name, redaction.Clean(text), redaction, isCut, cancellationToken);
    }

    /// <summary>Records a file that could not be read.</summary>
    public void AddMissing(string name, string why) =>
        missing.Add((JsonNode)new JsonObject { ["file"] = name, ["why"] = new Redaction().Clean(why) });

    /// <summary>Adds the manifest and renames the archive to its final name.</summary>
    /// <param name="about">Further fields of the manifest.</param>
    public async Task FinishAsync(JsonObject about, CancellationToken cancellationToken)
    {
        var manifest = new JsonObject
        {
            ["madeAt"] = createdAt.UtcDateTime.ToString("yyyy-MM-ddTHH:mm:ssZ", System.Globalization.CultureInfo.InvariantCulture),
            ["madeBy"] = $"paxosctl {Assembly.GetExecutingAssembly().GetName().Version?.ToString(3)}",
            ["about"] = about,
            ["redaction"] = new JsonObject
            {
                ["neverRead"] = NeverRead,
                ["takenOut"] = $"Replaced by {Redaction.Placeholder}: "
                    + "values of fields, environment variables and annotations whose name looks like a credential. Also replaced, "
                    + "in all texts and logs: passwords in URLs, tokens, private keys, and values after words "
                    + "such as password or token. Left out: managedFields and the annotation last-applied-configuration.",
                ["note"] = "Credentials in other forms are not detected. Review the archive before you share it.",
            },
            ["files"] = files,
            ["couldNotBeRead"] = missing,
        };
        await WriteAsync("manifest.json", manifest.ToJsonString(Indented), cancellationToken);
        await archive.DisposeAsync();
        File.Move(temporaryPath, path, overwrite: true);
        isFinished = true;
    }

    public async ValueTask DisposeAsync()
    {
        if (!isFinished)
        {
            await archive.DisposeAsync();
            File.Delete(temporaryPath);
        }
    }

    private async Task AddAsync(string name, string text, Redaction redaction, bool isCut, CancellationToken cancellationToken)
    {
        files.Add((JsonNode)JsonNodes.Fields(
            ("file", name),
            ("bytes", Encoding.UTF8.GetByteCount(text)),
            ("cut", isCut ? true : null),
            ("redacted", redaction.Places.ToJsonArray().NullIfEmpty())));
        await WriteAsync(name, text, cancellationToken);
    }

    private Task WriteAsync(string name, string text, CancellationToken cancellationToken) => archive.WriteEntryAsync(
        new PaxTarEntry(TarEntryType.RegularFile, $"{folder}/{name}")
        {
            DataStream = new MemoryStream(Encoding.UTF8.GetBytes(text)),
            ModificationTime = createdAt,
            Mode = OnlyOwner,
        },
        cancellationToken);
}
