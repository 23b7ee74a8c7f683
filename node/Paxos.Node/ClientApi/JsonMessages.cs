using System.Buffers;
using System.Text;
using System.Text.Encodings.Web;
using System.Text.Json;
using System.Text.Json.Nodes;
using Google.Protobuf;
using Google.Protobuf.Reflection;
using Grpc.Core;

namespace Paxos.Node.ClientApi;

/// <summary>
/// Messages as JSON in the form of etcd's gateway: field names as in the protos, bytes as base64, 64-bit integers as text, and no fields
/// with default values.
/// </summary>
internal static class JsonMessages
{
    // As in etcd, fields that only newer versions know are ignored.
    private static readonly JsonParser Parser = new(JsonParser.Settings.Default.WithIgnoreUnknownFields(true));

    private static readonly JsonFormatter Formatter = new(JsonFormatter.Settings.Default.WithPreserveProtoFieldNames(true));

    // Above the JSON depth of any message that the protobuf parser accepts; arrays add a level too.
    private const int DepthMax = 256;

    // Scripts grep etcd's responses, so the output matches etcd's: no spaces, and no \u escapes for "+" and quotes.
    private static readonly JsonWriterOptions CompactOutput = new() { Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping };

    public static string Format(IMessage message) =>
        Format(JsonNode.Parse(Formatter.Format(message), documentOptions: new() { MaxDepth = DepthMax })!);

    public static string Format(JsonNode json)
    {
        var bytes = new ArrayBufferWriter<byte>();
        using (var writer = new Utf8JsonWriter(bytes, CompactOutput))
        {
            json.WriteTo(writer);
        }

        return Encoding.UTF8.GetString(bytes.WrittenSpan);
    }

    /// <summary>Parses a message; an empty text is a message without fields.</summary>
    /// <exception cref="RpcException">The text is not valid JSON for this message type.</exception>
    public static IMessage Parse(ReadOnlySequence<byte> json, MessageDescriptor type)
    {
        try
        {
            var text = new UTF8Encoding(encoderShouldEmitUTF8Identifier: false, throwOnInvalidBytes: true).GetString(json);
            return Parser.Parse(string.IsNullOrWhiteSpace(text) ? "{}" : QuoteLongIntegers(json), type);
        }
        catch (Exception error) when (error is InvalidProtocolBufferException or InvalidJsonException or DecoderFallbackException
            or FormatException or OverflowException or JsonException)
        {
            throw Malformed(type.Name, error.Message);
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

    // The parser reads bare numbers as doubles, which would round the ids of leases and members; it reads quoted ones exactly.
    private static string QuoteLongIntegers(ReadOnlySequence<byte> json)
    {
        var text = new StringBuilder();
        var copiedUntil = 0;
        ReadOnlySpan<byte> bytes = json.ToArray();
        var reader = new Utf8JsonReader(bytes, new JsonReaderOptions { MaxDepth = DepthMax });
        while (reader.Read())
        {
            if (reader is { TokenType: JsonTokenType.Number, ValueSpan.Length: > 15 } && !reader.ValueSpan.ContainsAny(".eE"u8))
            {
                text.Append(Encoding.UTF8.GetString(bytes[copiedUntil..(int)reader.TokenStartIndex]));
                text.Append('"').Append(Encoding.UTF8.GetString(reader.ValueSpan)).Append('"');
                copiedUntil = (int)reader.BytesConsumed;
            }
        }

        return text.Append(Encoding.UTF8.GetString(bytes[copiedUntil..])).ToString();
    }

    private static RpcException Malformed(string typeName, string error) =>
        new(new Status(StatusCode.InvalidArgument, $"The body must be a {typeName} as JSON, keys and values in base64. {error}"));
}
