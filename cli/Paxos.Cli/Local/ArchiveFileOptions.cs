using System.CommandLine;
using Paxos.Backup.Format;
using Paxos.Backup.Storage;

namespace Paxos.Cli.Local;

/// <summary>
/// The options of <c>local up</c> for a backup archive's key, credentials and CA files. Their names and environment variables match the
/// node's settings.
/// </summary>
internal sealed class ArchiveFileOptions
{
    private readonly string prefix;
    private readonly Option<string?> keyFile;
    private readonly Option<string?> credentials;
    private readonly Option<string?> caFile;

    /// <param name="prefix">The prefix of the option names, such as <c>archive</c> in <c>--archive-key-file</c>.</param>
    /// <param name="subject">How the help text refers to the archive.</param>
    public ArchiveFileOptions(Command upCommand, string prefix, string subject)
    {
        this.prefix = prefix;
        keyFile = Add("key-file", "The encryption keys");
        credentials = Add("credentials", "The S3 credentials");
        caFile = Add("ca-file", "The private CA");

        Option<string?> Add(string name, string description)
        {
            var option = new Option<string?>($"--{prefix}-{name}") { HelpName = "FILE" };
            option.Description = $"{description} of {subject}. [{VariableOf(option)}]";
            upCommand.Add(option);
            return option;
        }
    }

    /// <summary>The name of the first of these options that is on the command line; null if none is.</summary>
    public string? FindGiven(ParseResult parsed) =>
        Array.Find([keyFile, credentials, caFile], option => parsed.GetValue(option) is { Length: > 0 })?.Name;

    /// <summary>
    /// Overrides the file paths that an option or environment variable sets. They are made absolute, because the nodes run in another
    /// folder.
    /// </summary>
    public ArchiveAccess ApplyTo(ArchiveAccess access, ParseResult parsed, Func<string, string?> readVariable)
    {
        return new ArchiveAccess(
            access.Location,
            FindPath(keyFile) ?? access.KeyFile,
            FindPath(credentials) ?? access.Credentials,
            FindPath(caFile) ?? access.CaFile);

        string? FindPath(Option<string?> option) =>
            (parsed.GetValue(option) ?? readVariable(VariableOf(option))) is { Length: > 0 } path ? Path.GetFullPath(path) : null;
    }

    public (string Name, string? Value)[] ToSettings(ArchiveAccess access) =>
        [($"{prefix}KeyFile", access.KeyFile), ($"{prefix}Credentials", access.Credentials), ($"{prefix}CaFile", access.CaFile)];

    public ArchiveAccess FromSettings(ArchiveLocation location, Func<string, string?> readSetting) =>
        new(location, readSetting($"{prefix}KeyFile"), readSetting($"{prefix}Credentials"), readSetting($"{prefix}CaFile"));

    public static string VariableOf(Option option) => $"PAXOS_{option.Name[2..].ToUpperInvariant().Replace('-', '_')}";
}
