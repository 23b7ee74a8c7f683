using Paxos.Primitives.Encoding;

namespace Paxos.Store.Codecs;

/// <summary>Encodes the records of who may write.</summary>
internal static class HistoryFields
{
    private const long NumberMax = StoreLimits.RevisionMax + (StoreLimits.RevisionMax / 2);

    public static ByteWriter Promotion(this ByteWriter writer, Promotion it) => writer
        .Byte((byte)it.Kind).Fixed64(it.ClusterId).SignedVarint(it.Date)
        .Fixed64(it.Lineage).SignedVarint(it.Term).SignedVarint(it.PreviousRevision).SignedVarint(it.FirstRevision);

    public static Promotion Promotion(this ref ByteReader reader) =>
        new(ByteReader.Known((PromotionKind)reader.Byte()), reader.Fixed64(), reader.Bounded())
        {
            Lineage = reader.Fixed64(),
            Term = reader.Bounded(),
            PreviousRevision = reader.Bounded(),
            FirstRevision = reader.Bounded(),
        };

    public static ByteWriter History(this ByteWriter writer, PromotionHistory history) => writer.List(history.Entries, Promotion);

    public static PromotionHistory History(this ref ByteReader reader) =>
        new(new(reader.List(static (ref reader) => reader.Promotion()).TakeLast(PromotionHistory.CountMax)));

    public static ByteWriter Standby(this ByteWriter writer, KnownStandby standby) => writer.Text(standby.Url).Fixed64(standby.ClusterId);

    public static KnownStandby Standby(this ref ByteReader reader) => new(reader.Text(), reader.Fixed64());

    public static ByteWriter Supersession(this ByteWriter writer, Supersession it) =>
        writer.SignedVarint(it.EndedTerm).SignedVarint(it.KnownTerm).Fixed64(it.ClusterId).SignedVarint(it.From).SignedVarint(it.To);

    public static Supersession Supersession(this ref ByteReader reader) =>
        new(reader.Bounded(), reader.Bounded(), reader.Fixed64(), reader.Bounded(), reader.Bounded());

    // Sums of terms, dates and revisions must not overflow.
    private static long Bounded(this ref ByteReader reader) => reader.SignedVarint() is var number && number is >= 0 and <= NumberMax
        ? number
        : throw new EncodingException($"A promotion's numbers must be from 0 to {NumberMax}. One is {number}.");
}
