namespace Paxos.Primitives.Encoding;

/// <summary>
/// Optional fields, by which a format can grow. Each has its number and its length, the numbers rise, and a zero ends them. A field
/// without a value is left out, and a reader skips those that it does not know.
/// </summary>
public sealed class NumberedFields
{
    private const int CountMax = 256;

    private readonly SortedList<ulong, ReadOnlyMemory<byte>> values = [];

    /// <exception cref="EncodingException">The fields are truncated, too many, or out of order.</exception>
    public static NumberedFields Read(ref ByteReader reader)
    {
        var fields = new NumberedFields();
        var previous = 0UL;
        while (reader.Varint() is not 0 and var number)
        {
            if (number <= previous || fields.values.Count == CountMax)
            {
                throw new EncodingException($"There are at most {CountMax} fields, with rising numbers. {number} follows {previous}.");
            }

            fields.values.Add(number, reader.Bytes());
            previous = number;
        }

        return fields;
    }

    public bool Flag(ulong number) => values.ContainsKey(number);

    /// <exception cref="EncodingException">The field is no number.</exception>
    public long? Number(ulong number) => values.TryGetValue(number, out var value) ? new ByteReader(value).SignedVarint() : null;

    /// <summary>Null also for a value that a later version has added to the enumeration.</summary>
    /// <exception cref="EncodingException">The field is no number.</exception>
    public TValue? Choice<TValue>(ulong number)
        where TValue : struct, Enum =>
        Number(number) is >= 0 and <= int.MaxValue and var it && (TValue)(object)(int)it is var value && Enum.IsDefined(value)
            ? value
            : null;

    /// <summary>The default if the field is absent.</summary>
    /// <exception cref="EncodingException">The field is not such a record.</exception>
    public TValue? Record<TValue>(ulong number, ItemReader<TValue> read)
    {
        var reader = new ByteReader(Bytes(number));
        return Flag(number) ? read(ref reader) : default;
    }

    /// <summary>Empty if the field is absent.</summary>
    public ReadOnlyMemory<byte> Bytes(ulong number) => values.GetValueOrDefault(number);
}

/// <summary>Writes <see cref="NumberedFields"/>.</summary>
public static class NumberedFieldWriter
{
    public static ByteWriter Field(this ByteWriter writer, ulong number, bool flag) => flag ? writer.Varint(number).Bytes([]) : writer;

    public static ByteWriter Field(this ByteWriter writer, ulong number, long? value) =>
        value is { } it ? writer.Field(number, new ByteWriter(capacity: 16).SignedVarint(it).Finish()) : writer;

    public static ByteWriter Field(this ByteWriter writer, ulong number, ReadOnlySpan<byte> value) =>
        value.IsEmpty ? writer : writer.Varint(number).Bytes(value);

    public static ByteWriter EndFields(this ByteWriter writer) => writer.Byte(0);
}
