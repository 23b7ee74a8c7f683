using System.Text.Json;
using System.Text.Json.Nodes;
using YamlDotNet.Core;
using YamlDotNet.Core.Events;

namespace Paxos.Deployment.Yaml;

/// <summary>
/// Writes a JSON document as YAML in block style. Strings that YAML could read as something else are quoted.
/// </summary>
public static class YamlWriter
{
    /// <summary>Returns the document as one YAML document without markers.</summary>
    public static string Write(JsonNode document)
    {
        var text = new StringWriter { NewLine = "\n" };
        Write(document, text);
        return text.ToString();
    }

    /// <summary>Writes <paramref name="document"/> as one YAML document without markers.</summary>
    public static void Write(JsonNode document, TextWriter output)
    {
        var emitter = new Emitter(output);
        emitter.Emit(new StreamStart());
        emitter.Emit(new DocumentStart(null, null, isImplicit: true));
        Emit(document, emitter);
        emitter.Emit(new DocumentEnd(isImplicit: true));
        emitter.Emit(new StreamEnd());
    }

    private static void Emit(JsonNode? node, Emitter emitter)
    {
        switch (node)
        {
            case JsonObject members:
                emitter.Emit(new MappingStart(null, null, isImplicit: true, members.Count == 0 ? MappingStyle.Flow : MappingStyle.Block));
                foreach (var (name, value) in members)
                {
                    EmitString(name, emitter);
                    Emit(value, emitter);
                }

                emitter.Emit(new MappingEnd());
                break;
            case JsonArray items:
                emitter.Emit(new SequenceStart(
                    null, null, isImplicit: true, items.Count == 0 ? SequenceStyle.Flow : SequenceStyle.Block));
                foreach (var item in items)
                {
                    Emit(item, emitter);
                }

                emitter.Emit(new SequenceEnd());
                break;
            case JsonValue value when value.GetValueKind() == JsonValueKind.String:
                EmitString(value.GetValue<string>(), emitter);
                break;
            default:
                EmitScalar(node?.ToJsonString() ?? "null", plain: true, emitter);
                break;
        }
    }

    // Plain strings start with a letter and are not one of YAML's own words. YAML 1.1 has more of these than 1.2.
    private static void EmitString(string text, Emitter emitter)
    {
        var plain = text.Length > 0
            && char.IsAsciiLetter(text[0])
            && text.All(c => char.IsAsciiLetterOrDigit(c) || c is '-' or '_' or '/' or '.')
            && text.ToLowerInvariant() is not (
                "y" or "n" or "yes" or "no" or "on" or "off" or "true" or "false" or "null");
        EmitScalar(text, plain, emitter);
    }

    private static void EmitScalar(string text, bool plain, Emitter emitter) => emitter.Emit(new Scalar(
        null, null, text, plain ? ScalarStyle.Plain : ScalarStyle.DoubleQuoted, isPlainImplicit: plain, isQuotedImplicit: !plain));
}
