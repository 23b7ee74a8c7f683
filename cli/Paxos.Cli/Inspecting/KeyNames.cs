using System.Text.Json.Nodes;
using Google.Protobuf;
using Paxos.Administration.Reporting;

namespace Paxos.Cli.Inspecting;

/// <summary>Formats keys and prefixes, which may be any bytes, for table and JSON output.</summary>
internal static class KeyNames
{
    public static string Printable(this ByteString name) => PrintableText.FromBytes(name.Span);

    /// <summary>
    /// Inserts a key or prefix as the row's first field. If it is not UTF-8, it is base64-encoded and the field's name gets the suffix
    /// <c>Base64</c>.
    /// </summary>
    public static JsonObject Named(this JsonObject row, string field, ByteString name)
    {
        var text = PrintableText.DecodeUtf8(name.Span);
        row.Insert(0, text is null ? $"{field}Base64" : field, text ?? name.ToBase64());
        return row;
    }
}
