using Paxos.Api.Text;
using YamlDotNet.Core;
using YamlDotNet.RepresentationModel;

namespace Paxos.Node.Settings;

/// <summary>Settings from a YAML file: one mapping, its keys the settings' names in camel case.</summary>
internal static class FileSettings
{
    /// <summary>A settings file has some lines; this bounds what a wrong path can make us read.</summary>
    private const int BytesMax = 1 << 20;

    public static IReadOnlyList<SettingValue> Read(string path, SettingErrors errors) =>
        ReadMapping(Load(SettingTable.Config.Name, path, errors), path, errors);

    /// <summary>The one mapping of the file that <paramref name="setting"/> names; an empty one after an error.</summary>
    public static YamlMappingNode Load(string setting, string path, SettingErrors errors)
    {
        // The limit ends the reading, not the length of the file: a pipe has none.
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
            return [];
        }

        if (length > BytesMax)
        {
            errors.Add($"{setting} must be a file of at most {BytesMax} bytes. '{path}' has more.");
            return [];
        }

        if (!TextFile.TryRead(bytes.AsSpan(0, length), out var text, out var fault))
        {
            errors.Add($"{path}, line {fault.Line}, column {fault.Column}: {fault.Text}");
            return [];
        }

        return Parse(text, path, errors);
    }

    // What stands between two separators, or after the last one, may be nothing or a comment.
    public static bool IsEmpty(YamlNode document) =>
        document is YamlScalarNode { Style: ScalarStyle.Plain, Value: null or "" or "~" or "null" };

    public static string FormatPosition(string path, Mark mark) => $"{path}, line {mark.Line}, column {mark.Column}";

    private static YamlMappingNode Parse(string text, string path, SettingErrors errors)
    {
        var stream = new YamlStream();
        try
        {
            stream.Load(new StringReader(text));
        }
        catch (YamlException failure)
        {
            errors.Add($"{FormatPosition(path, failure.Start)}: this is not YAML: {failure.Message}");
            return [];
        }

        var documents = stream.Documents.Where(document => !IsEmpty(document.RootNode)).ToList();
        switch (documents)
        {
            case []:
                return [];
            case [{ RootNode: YamlMappingNode mapping }]:
                return mapping;
            case [var other]:
                errors.Add($"{FormatPosition(path, other.RootNode.Start)}: the file must hold one mapping of settings.");
                return [];
            default:
                errors.Add($"{FormatPosition(path, documents[1].RootNode.Start)}: the file must hold one document.");
                return [];
        }
    }

    private static List<SettingValue> ReadMapping(YamlMappingNode mapping, string path, SettingErrors errors)
    {
        var values = new List<SettingValue>();
        foreach (var (key, value) in mapping.Children)
        {
            var name = (key as YamlScalarNode)?.Value ?? string.Empty;
            var setting = SettingTable.All.FirstOrDefault(candidate => candidate.IsInFile && candidate.FileKey == name);
            if (setting is null)
            {
                var known = SettingTable.All.Where(candidate => candidate.IsInFile).Select(candidate => candidate.FileKey);
                errors.AddUnknown("key", name, known, FormatPosition(path, key.Start));
            }
            else if (ReadValue(setting, value, FormatPosition(path, value.Start), errors) is { } read)
            {
                values.Add(read);
            }
        }

        return values;
    }

    private static SettingValue? ReadValue(Setting setting, YamlNode value, string source, SettingErrors errors)
    {
        switch (value)
        {
            case YamlScalarNode { Value: { } text }:
                return SettingValue.Parse(setting, [text], source);
            case YamlSequenceNode sequence when setting.IsList && sequence.Children.All(item => item is YamlScalarNode):
                return new SettingValue(setting, [.. sequence.Children.Select(item => ((YamlScalarNode)item).Value!)], source);
            default:
                var form = setting.IsList ? "a sequence of texts, or one text with commas" : "one text or number";
                errors.Add($"{source}: '{setting.FileKey}' must be {form}.");
                return null;
        }
    }
}
