using System.Globalization;
using Paxos.Protocol.Log;

namespace Paxos.Backup.Format;

// The names say all that a plan needs, so that a listing is enough to make one. Each sorts by its first field.

/// <summary>A whole state in the archive, which users call a backup.</summary>
/// <param name="Date">When its last slot was applied.</param>
/// <param name="Bytes">Its size before compression.</param>
/// <param name="Hash">The chain hash at its slot.</param>
public sealed record BaseName(Slot Slot, long Revision, DateTimeOffset Date, long Bytes, ChainHash Hash)
{
    /// <summary>For people and for Kubernetes, such as <c>20261218-060000-90000</c>.</summary>
    public string Title => string.Create(CultureInfo.InvariantCulture, $"{Date.UtcDateTime:yyyyMMdd-HHmmss}-{Slot}");

    /// <summary>The last check that included it; null if none has.</summary>
    /// <param name="checks">Oldest first.</param>
    public CheckName? FindCheck(IEnumerable<CheckName> checks) => checks.LastOrDefault(check => check.From <= Slot && Slot <= check.To);

    public static BaseName? Parse(string name) => NameFields.Parse(name) is [var slot, var revision, var date, var bytes, var hash]
        && NameFields.ToDate(date) is { } time && new BaseName(new(slot), (long)revision, time, (long)bytes, new(hash)) is var parsed
        && parsed.ToString() == name ? parsed : null;

    public override string ToString() => NameFields.Format(Slot, (ulong)Revision, NameFields.Of(Date), (ulong)Bytes, Hash.Value);
}

/// <summary>Consecutive batches of the log.</summary>
/// <param name="Date">When the last one was applied.</param>
/// <param name="Bytes">Their size before compression.</param>
/// <param name="Hash">The chain hash at the last one.</param>
/// <param name="IsFirst">Whether its writer knew of no log that leads here, so that a gap before it is no loss of an object.</param>
public sealed record SegmentName(Slot First, Slot Last, DateTimeOffset Date, long Bytes, ChainHash Hash, bool IsFirst)
{
    public static SegmentName? Parse(string name) =>
        NameFields.Parse(name) is [var last, var first, var date, var bytes, var hash, var mark]
        && first > 0 && first <= last && NameFields.ToDate(date) is { } time
        && new SegmentName(new(first), new(last), time, (long)bytes, new(hash), mark == 1) is var parsed
        && parsed.ToString() == name ? parsed : null;

    public override string ToString() =>
        NameFields.Format(Last, First.Number, NameFields.Of(Date), (ulong)Bytes, Hash.Value, IsFirst ? 1UL : 0);
}

/// <summary>The result of a <c>backup verify</c> of the slots <paramref name="From"/> to <paramref name="To"/>.</summary>
public sealed record CheckName(Slot From, Slot To, DateTimeOffset Date, bool IsGood)
{
    public static CheckName? Parse(string name) => NameFields.Parse(name) is [var to, var from, var date, var mark]
        && NameFields.ToDate(date) is { } time && new CheckName(new(from), new(to), time, mark == 1) is var parsed
        && parsed.ToString() == name ? parsed : null;

    public override string ToString() => NameFields.Format(To, From.Number, NameFields.Of(Date), IsGood ? 1UL : 0);
}

/// <summary>Decimal numbers with hyphens between them; the first one has 20 digits.</summary>
internal static class NameFields
{
    public static string Format(Slot first, params ulong[] rest) =>
        string.Join('-', [$"{first.Number:D20}", .. rest.Select(it => $"{it}")]);

    /// <returns>None for a name of another form, which is somebody else's object.</returns>
    public static ulong[] Parse(string name) => name.Split('-') is var fields && fields.All(field => ulong.TryParse(field, out _))
        ? [.. fields.Select(field => ulong.Parse(field, CultureInfo.InvariantCulture))]
        : [];

    public static ulong Of(DateTimeOffset date) => (ulong)Math.Max(0, date.ToUnixTimeMilliseconds());

    public static DateTimeOffset? ToDate(ulong milliseconds) =>
        milliseconds < Of(DateTimeOffset.MaxValue.AddYears(-1)) ? DateTimeOffset.FromUnixTimeMilliseconds((long)milliseconds) : null;
}
