using System.Text;
using System.Text.Json;
using System.Text.Json.Serialization;

namespace Paxos.Operator.Runtime.Client;

/// <summary>
/// Interns short strings while deserializing objects. Hundreds of objects have the same labels and variables, and strings are most of what
/// the caches hold.
/// </summary>
public sealed class InterningStringConverter : JsonConverter<string>
{
    /// <summary>Longer strings are messages and certificates, which hardly ever repeat.</summary>
    private const int BytesMax = 128;

    /// <summary>Several times the number of strings that clusters share. A hash collision evicts a string, which is harmless.</summary>
    private const int Capacity = 1 << 12;

    // No lock is needed: a race only leaves a duplicate string.
    private readonly string?[] cache = new string?[Capacity];

    public override string? Read(ref Utf8JsonReader reader, Type typeToConvert, JsonSerializerOptions options) => Intern(ref reader);

    public override string ReadAsPropertyName(ref Utf8JsonReader reader, Type typeToConvert, JsonSerializerOptions options) =>
        Intern(ref reader)!;

    public override void Write(Utf8JsonWriter writer, string value, JsonSerializerOptions options) => writer.WriteStringValue(value);

    public override void WriteAsPropertyName(Utf8JsonWriter writer, string value, JsonSerializerOptions options) =>
        writer.WritePropertyName(value);

    private string? Intern(ref Utf8JsonReader reader)
    {
        if (reader.HasValueSequence || reader.ValueIsEscaped || reader.ValueSpan.Length > BytesMax)
        {
            return reader.GetString();
        }

        var hash = new HashCode();
        hash.AddBytes(reader.ValueSpan);
        ref var entry = ref cache[(uint)hash.ToHashCode() % Capacity];
        return entry is { } cached && Ascii.Equals(reader.ValueSpan, cached) ? cached : entry = reader.GetString();
    }
}
