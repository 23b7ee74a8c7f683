using System.Collections;
using System.Globalization;
using System.Text.Json;
using Google.Protobuf;

namespace Paxos.Node.ClientApi;

/// <summary>
/// Writes messages by protobuf's JSON mapping. Protobuf's own formatter writes only UTF-16 text with spaces and escapes that etcd does not
/// have, and converting that text took half of the time of a list.
/// </summary>
internal static class JsonMessageWriter
{
    public static void WriteMessage(this Utf8JsonWriter writer, IMessage message)
    {
        writer.WriteStartObject();
        foreach (var field in message.Descriptor.Fields.InFieldNumberOrder())
        {
            var value = field.Accessor.GetValue(message);
            if (field.HasPresence ? field.Accessor.HasValue(message) : !IsDefault(value))
            {
                writer.WritePropertyName(field.Name);
                WriteValue(writer, value);
            }
        }

        writer.WriteEndObject();
    }

    private static bool IsDefault(object value) => value is false or "" or 0 or 0u or 0L or 0UL or 0f or 0d or ICollection { Count: 0 }
        or ByteString { IsEmpty: true } || (value is Enum choice && Convert.ToInt32(choice, CultureInfo.InvariantCulture) == 0);

    private static void WriteValue(Utf8JsonWriter writer, object value)
    {
        switch (value)
        {
            case ByteString bytes:
                writer.WriteBase64StringValue(bytes.Span);
                break;
            case IMessage message:
                writer.WriteMessage(message);
                break;
            case string or long or ulong:
                writer.WriteStringValue(Convert.ToString(value, CultureInfo.InvariantCulture));
                break;
            case IList items:
                writer.WriteStartArray();
                foreach (var item in items)
                {
                    WriteValue(writer, item);
                }

                writer.WriteEndArray();
                break;
            default:
                writer.WriteRawValue(FormatScalar(value));
                break;
        }
    }

    // Flags, enumerations and the other numbers are rare, and the formatter writes them as etcd does.
    private static string FormatScalar(object value)
    {
        using var text = new StringWriter(CultureInfo.InvariantCulture);
        JsonFormatter.Default.WriteValue(text, value);
        return text.ToString();
    }
}
