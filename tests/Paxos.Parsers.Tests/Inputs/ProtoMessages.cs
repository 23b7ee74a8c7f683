using System.Collections;
using CsCheck;
using Google.Protobuf;
using Google.Protobuf.Reflection;
using Paxos.Node.Protos.Etcd;

namespace Paxos.Parsers.Tests.Inputs;

/// <summary>Messages of the API.</summary>
internal static class ProtoMessages
{
    private const int DepthMax = 5;

    private static readonly ByteString Key = ByteString.CopyFromUtf8("key");

    // Beside any numbers, those that mean something to a small store.
    private static readonly Gen<long> Longs = Gen.OneOf(Gen.Long[-1, 3], Gen.Long, Gen.OneOf(long.MinValue, long.MaxValue));

    private static readonly Gen<double> Fractions =
        Gen.OneOf(Gen.Double, Gen.Double[-2, 2], Gen.OneOf(0, 1e30, double.NaN, double.PositiveInfinity, double.NegativeInfinity));

    private static readonly Gen<string> Texts =
        Gen.OneOf("a", "é", "\"", "\\", "\n", "\0", "<", "\u2028", "\U0001F600").Array[0, 6].Select(parts => string.Concat(parts));

    /// <summary>The type of every call's request.</summary>
    public static IReadOnlyList<MessageDescriptor> Requests { get; } =
    [
        .. new[] { RpcReflection.Descriptor, LockReflection.Descriptor, ElectionReflection.Descriptor }
            .SelectMany(file => file.Services).SelectMany(service => service.Methods).Select(method => method.InputType).Distinct(),
    ];

    /// <summary>The type of every response of etcd's API, and of the messages that the web page reads.</summary>
    public static IReadOnlyList<MessageDescriptor> Responses { get; } =
    [
        .. new[] { RpcReflection.Descriptor, LockReflection.Descriptor, ElectionReflection.Descriptor }
            .SelectMany(file => file.Services).SelectMany(service => service.Methods).Select(method => method.OutputType).Distinct(),
        .. Paxos.Node.Protos.ActivityReflection.Descriptor.MessageTypes,
        .. Paxos.Node.Protos.UsageReflection.Descriptor.MessageTypes,
    ];

    /// <summary>Requests that an empty store serves without an error.</summary>
    public static IReadOnlyList<IMessage> KvSamples { get; } =
    [
        new RangeRequest { Key = Key, RangeEnd = ByteString.CopyFrom(0), Limit = 5, SortOrder = RangeRequest.Types.SortOrder.Descend },
        new PutRequest { Key = Key, Value = Key, PrevKv = true },
        new DeleteRangeRequest { Key = Key, PrevKv = true },
        new TxnRequest
        {
            Compare = { new Compare { Key = Key, Target = Compare.Types.CompareTarget.Mod, ModRevision = 0 } },
            Success =
            {
                new RequestOp { RequestPut = new() { Key = Key, Value = Key } },
                new RequestOp { RequestTxn = new() { Success = { new RequestOp { RequestRange = new() { Key = Key } } } } },
            },
            Failure = { new RequestOp { RequestDeleteRange = new() { Key = Key } } },
        },
    ];

    /// <summary>Any message of a type, with any of its fields set.</summary>
    public static Gen<IMessage> Of(MessageDescriptor type, int depth = 0)
    {
        var fields = type.Fields.InFieldNumberOrder().Where(field => depth < DepthMax || field.FieldType != FieldType.Message)
            .Select(field => ValuesOf(field, depth).Select(value => (field, value))).ToArray();
        return fields.Length == 0
            ? Gen.Const(() => Create(type, []))
            : Gen.OneOf(fields).Array[0, fields.Length].Select(values => Create(type, values));
    }

    private static IMessage Create(MessageDescriptor type, (FieldDescriptor Field, object Value)[] values)
    {
        var message = type.Parser.ParseFrom([]);
        foreach (var (field, value) in values)
        {
            if (field.IsRepeated)
            {
                ((IList)field.Accessor.GetValue(message)).Add(value);
            }
            else
            {
                field.Accessor.SetValue(message, value);
            }
        }

        return message;
    }

    private static Gen<object> ValuesOf(FieldDescriptor field, int depth) => field.FieldType switch
    {
        FieldType.Bool => Gen.Bool.Select(value => (object)value),
        FieldType.Int64 => Longs.Select(value => (object)value),
        FieldType.UInt64 => Longs.Select(value => (object)unchecked((ulong)value)),
        FieldType.Int32 => Gen.OneOf(Gen.Int[-1, 3], Gen.Int).Select(value => (object)value),
        FieldType.UInt32 => Gen.OneOf(Gen.UInt[0, 3], Gen.UInt).Select(value => (object)value),
        FieldType.Fixed64 => Gen.ULong.Select(value => (object)value),
        FieldType.Float => Fractions.Select(value => (object)(float)value),
        FieldType.Double => Fractions.Select(value => (object)value),
        FieldType.String => Texts.Select(value => (object)value),
        FieldType.Bytes => Gen.Byte.Array[0, 6].Select(value => (object)ByteString.CopyFrom(value)),

        // With one number that the enumeration lacks, as a newer client may send it.
        FieldType.Enum => Gen.Int[0, field.EnumType.Values.Count].Select(value => Enum.ToObject(field.EnumType.ClrType, value)),
        FieldType.Message => Of(field.MessageType, depth + 1).Select(value => (object)value),
        _ => throw new NotSupportedException($"No values are made for {field.FullName}, a {field.FieldType}."),
    };
}
