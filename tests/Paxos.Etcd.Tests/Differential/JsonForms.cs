using System.Collections;
using System.Globalization;
using Google.Protobuf;
using Google.Protobuf.Reflection;

namespace Paxos.Etcd.Tests.Differential;

/// <summary>Writes a message in a random one of the forms that protobuf's mapping to JSON allows.</summary>
internal sealed class JsonForms(Random random)
{
    public string Write(IMessage message)
    {
        var fields = message.Descriptor.Fields.InDeclarationOrder().Select(field => WriteField(message, field))
            .Append(Pick(null, null, null, "\"newer\":null", "\"newer\":{\"key\":[\"-\",1e99]}"))
            .OfType<string>()
            .ToArray();
        random.Shuffle(fields);
        return $"{{{string.Join(Pick(",", " ,\n\t"), fields)}}}";
    }

    private string? WriteField(IMessage message, FieldDescriptor field)
    {
        var value = field.Accessor.GetValue(message);
        var isAbsent = field.RealContainingOneof is { } oneof ? oneof.Accessor.GetCaseFieldDescriptor(message) != field : value is null;
        var isDefault = field.RealContainingOneof is null && value is 0L or false or ByteString { IsEmpty: true } or IList { Count: 0 };
        var text = isAbsent ? Pick(null, "null") : isDefault ? Pick(null, "null", WriteValue(value!, field)) : WriteValue(value!, field);
        return text is null ? null : $"{Quote(Pick(field.Name, field.JsonName))}{Pick(":", " : ")}{text}";
    }

    private string WriteValue(object value, FieldDescriptor field) => value switch
    {
        IMessage message => Write(message),
        IList list => $"[{string.Join(',', list.Cast<object>().Select(each => WriteValue(each, field)))}]",
        ByteString bytes => Quote(WriteBase64(bytes.ToBase64())),
        bool flag => flag ? "true" : "false",
        long number => Pick($"{number}", $"\"{number}\"", $"{number}.0", $"{number}e0"),
        Enum name when Convert.ToInt32(name, CultureInfo.InvariantCulture) is var number =>
            Pick($"{number}", Quote(field.EnumType.FindValueByNumber(number).Name)),
        _ => throw new NotSupportedException($"{field.FullName} has the type {field.FieldType}."),
    };

    private string WriteBase64(string standard)
    {
        var text = Pick(standard, standard.Replace('+', '-').Replace('/', '_'));
        return Pick(text, text.TrimEnd('='));
    }

    private string Quote(string text) =>
        $"\"{string.Concat(text.Select(letter => random.Next(20) == 0 ? $"\\u{(int)letter:x4}" : $"{letter}"))}\"";

    private T Pick<T>(params T[] forms) => forms[random.Next(forms.Length)];
}
