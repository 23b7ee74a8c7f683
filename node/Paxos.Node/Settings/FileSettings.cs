using Paxos.Api.Text;
using Paxos.Api.Yaml;
using YamlDotNet.Core;

namespace Paxos.Node.Settings;

/// <summary>Settings from a YAML file: one mapping, its keys the settings' names in camel case.</summary>
internal static class FileSettings
{
    /// <summary>The file size limit, in case the path points to a large file by accident.</summary>
    private const int BytesMax = 1 << 20;

    /// <summary>Null if the file cannot be read as a mapping.</summary>
    public static IReadOnlyList<SettingValue>? Read(string path, SettingErrors errors) =>
        Load(SettingTable.Config.Name, path, errors) is { } mapping ? ReadMapping(mapping, path, errors) : null;

    /// <summary>The one mapping of the file that <paramref name="setting"/> names; null after an error.</summary>
    public static DocumentMapping? Load(string setting, string path, SettingErrors errors)
    {
        // Reads up to the limit instead of checking the file's length, because a pipe has no length.
        var bytes = new byte[BytesMax + 1];
        int length;
        try
        {
            using var file = File.OpenRead(path);
            length = file.ReadAtLeast(bytes, bytes.Length, throwOnEndOfStream: false);
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            var reason = Directory.Exists(path) ? "that is a folder." : failure.Message;
            errors.Add($"{setting} must be a file that can be read. It is \"{path}\": {reason}");
            return null;
        }

        if (length > BytesMax)
        {
            errors.Add($"{setting} must be a file of at most {BytesMax} bytes. '{path}' has more.");
            return null;
        }

        if (!TextFile.TryRead(bytes.AsSpan(0, length), out var text, out var fault))
        {
            errors.Add($"{path}, {fault}");
            return null;
        }

        return Parse(text, path, errors);
    }

    public static string FormatPosition(string path, DocumentNode node) => $"{path}, {node.Position}";

    private static DocumentMapping? Parse(string text, string path, SettingErrors errors)
    {
        List<DocumentNode> documents;
        try
        {
            // Skips YAML documents that are empty or contain only comments.
            documents = [.. DocumentParser.Parse(text).Where(document => document is not DocumentScalar { IsEmpty: true })];
        }
        catch (YamlException failure)
        {
            errors.Add($"{path}, {DocumentParser.PositionOf(failure.Start)}: this is not YAML: {failure.Message}");
            return null;
        }

        switch (documents)
        {
            case []:
                return new DocumentMapping(default, []);
            case [DocumentMapping mapping]:
                return mapping;
            case [var other]:
                errors.Add($"{FormatPosition(path, other)}: the file must hold one mapping of settings.");
                return null;
            default:
                errors.Add($"{FormatPosition(path, documents[1])}: the file must hold one document.");
                return null;
        }
    }

    private static List<SettingValue> ReadMapping(DocumentMapping mapping, string path, SettingErrors errors)
    {
        var values = new List<SettingValue>();
        foreach (var (key, value) in mapping.Entries)
        {
            var name = (key as DocumentScalar)?.Text ?? string.Empty;
            var setting = SettingTable.All.FirstOrDefault(
                candidate => candidate.IsInFile && (candidate.FileKey == name || candidate.UnderAlias?.FileKey == name));
            if (setting is null)
            {
                var known = SettingTable.All.Where(candidate => candidate.IsInFile).Select(candidate => candidate.FileKey);
                var visible = name.Replace("\u00A0", "<no-break space>", StringComparison.Ordinal);
                errors.AddUnknown("key", visible, known, FormatPosition(path, key));
            }
            else if (values.Find(earlier => earlier.Setting == setting) is { } first)
            {
                errors.Add($"{FormatPosition(path, key)}: '{name}' must be given once. It is also at {first.Source}.");
            }
            else if (ReadValue(setting, value, FormatPosition(path, value), errors) is { } read)
            {
                values.Add(read);
            }
        }

        return values;
    }

    private static SettingValue? ReadValue(Setting setting, DocumentNode value, string source, SettingErrors errors)
    {
        switch (value)
        {
            case DocumentScalar scalar:
                return SettingValue.Parse(setting, [scalar.Text], source);
            case DocumentSequence sequence when setting.IsList && sequence.Items.All(item => item is DocumentScalar):
                return new SettingValue(setting, [.. sequence.Items.Select(item => ((DocumentScalar)item).Text)], source);
            default:
                var form = setting.IsList ? "a sequence of texts, or one text with commas" : "one text or number";
                errors.Add($"{source}: '{setting.FileKey}' must be {form}.");
                return null;
        }
    }
}
