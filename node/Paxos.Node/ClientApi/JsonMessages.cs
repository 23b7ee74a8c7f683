using System.Buffers;
using System.Buffers.Text;
using System.Text;
using System.Text.Encodings.Web;
using System.Text.Json;
using System.Text.Json.Nodes;
using Google.Protobuf;
using Google.Protobuf.Reflection;
using Grpc.Core;
using Paxos.Node.Network;
using Paxos.Node.Protos.Etcd;

namespace Paxos.Node.ClientApi;

/// <summary>
/// Messages as JSON in the form of etcd's gateway: field names as in the protos, bytes as base64, 64-bit integers as text, and no fields
/// with default values.
/// </summary>
internal static class JsonMessages
{
    // As in etcd, fields that only newer versions know are ignored.
    private static readonly JsonParser Parser = new(JsonParser.Settings.Default.WithIgnoreUnknownFields(true));

    // Above the JSON depth of any message that the protobuf parser accepts; arrays add a level too.
    private const int DepthMax = 256;

    // Scripts grep etcd's responses, so the output matches etcd's: no spaces, and no \u escapes for "+" and quotes.
    private static readonly JsonWriterOptions CompactOutput = new() { Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping };

    public static string Format(IMessage message) => Write(writer => writer.WriteMessage(message));

    public static string Format(JsonNode json) => Write(writer => json.WriteTo(writer));

    public static ReadOnlyMemory<byte> ToUtf8(IMessage message) => WriteUtf8(writer => writer.WriteMessage(message));

    public static Utf8JsonWriter CreateWriter(IBufferWriter<byte> target) => new(target, CompactOutput);

    /// <summary>Returns the text that <paramref name="write"/> writes.</summary>
    public static string Write(Action<Utf8JsonWriter> write) => Encoding.UTF8.GetString(WriteUtf8(write).Span);

    /// <summary>Parses a message; an empty text is a message without fields.</summary>
    /// <exception cref="RpcException">The text is not valid JSON for this message type.</exception>
    public static IMessage Parse(ReadOnlySequence<byte> json, MessageDescriptor type)
    {
        try
        {
            var text = new UTF8Encoding(encoderShouldEmitUTF8Identifier: false, throwOnInvalidBytes: true).GetString(json);
            return Parser.Parse(string.IsNullOrWhiteSpace(text) ? "{}" : Normalise(text, type), type);
        }
        catch (Exception error) when (error is InvalidProtocolBufferException or InvalidJsonException or DecoderFallbackException
            or FormatException or OverflowException or JsonException or InvalidOperationException)
        {
            throw (type == TxnRequest.Descriptor ? TransactionDepth.FindRefusal(TransactionDepth.OfJson(json)) : null)
                ?? Malformed(type.Name, error.Message);
        }
    }

    /// <summary>Takes the first complete value from a stream of values; returns false when there is none yet.</summary>
    /// <exception cref="RpcException">The text is not valid JSON.</exception>
    public static bool TryTake(ref ReadOnlySequence<byte> stream, bool isCompleted, out ReadOnlySequence<byte> value)
    {
        var spaces = new SequenceReader<byte>(stream);
        spaces.AdvancePastAny(" \t\r\n"u8);
        stream = spaces.UnreadSequence;
        value = default;
        if (stream.IsEmpty)
        {
            return false;
        }

        var options = new JsonReaderOptions { AllowMultipleValues = true };
        var reader = new Utf8JsonReader(stream, isCompleted, new JsonReaderState(options));
        try
        {
            if (!reader.Read() || !reader.TrySkip())
            {
                return false;
            }
        }
        catch (JsonException error)
        {
            throw Malformed("message", error.Message);
        }

        value = stream.Slice(0, reader.BytesConsumed);
        stream = stream.Slice(reader.BytesConsumed);
        return true;
    }

    // Rewrites the forms that protobuf's mapping allows, and that the parser refuses or misreads.
    private static string Normalise(string json, MessageDescriptor type)
    {
        using var document = JsonDocument.Parse(json, new JsonDocumentOptions { MaxDepth = DepthMax });
        return Write(writer => Normalise(document.RootElement, type, isBytes: false, writer));
    }

    private static void Normalise(JsonElement value, MessageDescriptor? type, bool isBytes, Utf8JsonWriter writer)
    {
        switch (value.ValueKind)
        {
            case JsonValueKind.Object when type is not null:
                writer.WriteStartObject();

                // The parser would count a null as the choice of a oneof.
                foreach (var member in value.EnumerateObject().Where(member => member.Value.ValueKind != JsonValueKind.Null))
                {
                    var name = member.Name;
                    var field = type.Fields.InDeclarationOrder().FirstOrDefault(it => it.Name == name || it.JsonName == name);
                    var inner = field?.FieldType == FieldType.Message ? field.MessageType : null;
                    writer.WritePropertyName(name);
                    Normalise(member.Value, inner, field?.FieldType == FieldType.Bytes, writer);
                }

                writer.WriteEndObject();
                break;
            case JsonValueKind.Array:
                writer.WriteStartArray();
                value.EnumerateArray().ToList().ForEach(item => Normalise(item, type, isBytes, writer));
                writer.WriteEndArray();
                break;
            case JsonValueKind.String when isBytes && value.GetString() is { } text && !Base64.IsValid(text):
                writer.WriteStringValue(text.Replace('-', '+').Replace('_', '/').PadRight((text.Length + 3) / 4 * 4, '='));
                break;

            // The parser reads bare numbers as doubles, which would round the ids of leases and members; it reads quoted ones exactly.
            case JsonValueKind.Number when value.GetRawText() is { Length: > 15 } digits && !digits.AsSpan().ContainsAny('.', 'e', 'E'):
                writer.WriteStringValue(digits);
                break;
            default:
                value.WriteTo(writer);
                break;
        }
    }

    private static ReadOnlyMemory<byte> WriteUtf8(Action<Utf8JsonWriter> write)
    {
        var bytes = new ArrayBufferWriter<byte>();
        using (var writer = CreateWriter(bytes))
        {
            write(writer);
        }

        return bytes.WrittenMemory;
    }

    private static RpcException Malformed(string typeName, string error) =>
        new(new Status(StatusCode.InvalidArgument, $"The body must be a {typeName} as JSON, keys and values in base64. {error}"));
}
