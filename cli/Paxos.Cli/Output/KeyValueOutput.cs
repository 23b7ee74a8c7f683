using System.Text.Json.Nodes;
using Google.Protobuf;
using Paxos.Administration.Reporting;
using Paxos.Node.Protos;

namespace Paxos.Cli.Output;

/// <summary>Formats keys and values as JSON and as lines.</summary>
internal static class KeyValueOutput
{
    /// <summary>The fields of a key; bytes that are not UTF-8 are in base64, as <c>keyBase64</c> or <c>valueBase64</c>.</summary>
    public static JsonObject KeyValue(KeyValue pair)
    {
        var document = new JsonObject();
        AddBytes(document, "key", pair.Key);
        AddBytes(document, "value", pair.Value);
        document["createRevision"] = pair.CreateRevision;
        document["modRevision"] = pair.ModRevision;
        document["version"] = pair.Version;
        return document;
    }

    /// <summary>A line with tabs between: revision, key and value; the wide format also has the create revision and the version.</summary>
    public static string Line(KeyValue pair, bool wide)
    {
        var key = PrintableText.FromBytes(pair.Key.Span);
        var value = PrintableText.FromBytes(pair.Value.Span);
        return wide
            ? $"{pair.ModRevision}\t{pair.CreateRevision}\t{pair.Version}\t{key}\t{value}"
            : $"{pair.ModRevision}\t{key}\t{value}";
    }

    /// <summary>Adds bytes as text, or in base64 under <paramref name="name"/> with the suffix <c>Base64</c>.</summary>
    public static void AddBytes(JsonObject document, string name, ByteString bytes)
    {
        if (PrintableText.DecodeUtf8(bytes.Span) is { } text)
        {
            document[name] = text;
        }
        else
        {
            document[$"{name}Base64"] = bytes.ToBase64();
        }
    }
}
