using System.Collections;
using System.Globalization;
using System.Text.Json.Nodes;
using Google.Protobuf;
using Google.Protobuf.Reflection;

namespace Paxos.Cli.Output;

/// <summary>
/// Converts messages to etcdctl's JSON. It differs from protobuf's own mapping: fields have the names of the .proto file, empty ones are
/// left out, numbers are numbers, bytes are base64, and a oneof is an object with the name of the choice.
/// </summary>
internal static class GoJson
{
    public static JsonObject FromMessage(IMessage message)
    {
        var document = new JsonObject();
        foreach (var field in message.Descriptor.Fields.InDeclarationOrder())
        {
            if (field.RealContainingOneof is { } oneof)
            {
                AddOneof(document, message, field, oneof);
            }
            else if (ToJsonValue(field.Accessor.GetValue(message)) is { } value)
            {
                document[field.Name] = value;
            }
        }

        return document;
    }

    private static void AddOneof(JsonObject document, IMessage message, FieldDescriptor field, OneofDescriptor oneof)
    {
        if (oneof.Accessor.GetCaseFieldDescriptor(message) == field)
        {
            document[ToPascalCase(oneof.Name)] = new JsonObject { [field.Name] = FromMessage((IMessage)field.Accessor.GetValue(message)) };
        }
    }

    private static JsonNode? ToJsonValue(object? value) => value switch
    {
        null or "" or false => null,
        IMessage message => FromMessage(message),
        ByteString bytes => bytes.IsEmpty ? null : bytes.ToBase64(),
        IList { Count: 0 } => null,
        IList list => new JsonArray([.. list.Cast<object>().Select(item => ToJsonValue(item) ?? JsonValue.Create(string.Empty))]),
        bool => true,
        string text => text,
        ulong number => number == 0 ? null : JsonValue.Create(number),
        _ => Convert.ToInt64(value, CultureInfo.InvariantCulture) is var number && number == 0 ? null : JsonValue.Create(number),
    };

    private static string ToPascalCase(string name) =>
        string.Concat(name.Split('_').Select(word => char.ToUpperInvariant(word[0]) + word[1..]));
}
