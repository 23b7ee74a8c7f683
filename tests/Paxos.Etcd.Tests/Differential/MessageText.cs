using System.Collections;
using System.Globalization;
using Google.Protobuf;
using Google.Protobuf.Reflection;
using Paxos.Administration.Reporting;

namespace Paxos.Etcd.Tests.Differential;

/// <summary>A message with every field that says something, on one line; equal texts are equal messages.</summary>
internal static class MessageText
{
    /// <summary>The line.</summary>
    public static string Format(IMessage message) => $"{message.Descriptor.Name}{Fields(message)}";

    private static string Fields(IMessage message) =>
        $"({string.Join(' ', message.Descriptor.Fields.InDeclarationOrder().Select(field => FieldOf(message, field)).OfType<string>())})";

    private static string? FieldOf(IMessage message, FieldDescriptor field)
    {
        // A member of a oneof can be present and empty, such as an empty transaction.
        if (field.RealContainingOneof is { } oneof && oneof.Accessor.GetCaseFieldDescriptor(message) != field)
        {
            return null;
        }

        var value = field.Accessor.GetValue(message);
        var text = value is IList list ? string.Join(' ', list.Cast<object>().Select(ValueOf)) : ValueOf(value);
        var saysNothing = field.IsRepeated ? text.Length == 0
            : field.RealContainingOneof is null && text is "" or "0" or "False" or "''";
        return saysNothing ? null : $"{field.Name}={(field.IsRepeated ? $"[{text}]" : text)}";
    }

    private static string ValueOf(object? value) => value switch
    {
        null => "",
        IMessage message => Fields(message),
        ByteString bytes => $"'{PrintableText.FromBytes(bytes.Span)}'",
        Enum name when Convert.ToInt32(name, CultureInfo.InvariantCulture) == 0 => "0",
        _ => Convert.ToString(value, CultureInfo.InvariantCulture)!,
    };
}
