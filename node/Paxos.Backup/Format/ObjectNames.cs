using System.Globalization;
using Paxos.Protocol.Log;

namespace Paxos.Backup.Format;

// The names say all that a plan needs, so that a listing is enough to make one. Each sorts by its first field.

/// <summary>A whole state in the archive, which users call a backup.</summary>
/// <param name="Date">That of its last slot.</param>
/// <param name="Bytes">Its size before compression.</param>
/// <param name="Hash">The chain hash at its slot.</param>
public sealed record BaseName(Slot Slot, long Revision, DateTimeOffset Date, long Bytes, ChainHash Hash)
{
    /// <summary>For people and for Kubernetes, such as <c>20261218-060000-90000</c>.</summary>
    public string Title => string.Create(CultureInfo.InvariantCulture, $"{Date.UtcDateTime:yyyyMMdd-HHmmss}-{Slot}");

    /// <summary>The result of the last verification that included it; null if none has.</summary>
    public CheckName? FindCheck(IEnumerable<CheckName> checks) =>
        checks.Where(check => check.IsResult && check.From <= Slot && Slot <= check.To).OrderBy(check => check.Date).LastOrDefault();

    public bool IsDamaged(IEnumerable<CheckName> checks) => checks.Any(check => check.Kind == CheckKind.DamagedBackup && check.To == Slot);

    public static BaseName? Parse(string name) =>
        NameFields.Parse(name) is [var slot, var revision, var date, var bytes, var hash] && NameFields.ToDate(date) is { } time
            ? NameFields.IfNamed(new BaseName(new(slot), (long)revision, time, (long)bytes, new(hash)), name)
            : null;

    public override string ToString() => NameFields.Format(Slot, (ulong)Revision, NameFields.Of(Date), (ulong)Bytes, Hash.Value);
}

/// <summary>Consecutive batches of the log.</summary>
/// <param name="Date">That of the last one.</param>
/// <param name="Bytes">Their size before compression.</param>
/// <param name="Hash">The chain hash at the last one.</param>
/// <param name="IsFirst">Whether its writer knew of no log that leads here, so that a gap before it is no loss of an object.</param>
public sealed record SegmentName(Slot First, Slot Last, DateTimeOffset Date, long Bytes, ChainHash Hash, bool IsFirst)
{
    public static SegmentName? Parse(string name) =>
        NameFields.Parse(name) is [var last, var first, var date, var bytes, var hash, var mark]
        && first > 0 && first <= last && NameFields.ToDate(date) is { } time
            ? NameFields.IfNamed(new SegmentName(new(first), new(last), time, (long)bytes, new(hash), mark == 1), name)
            : null;

    public override string ToString() =>
        NameFields.Format(Last, First.Number, NameFields.Of(Date), (ulong)Bytes, Hash.Value, IsFirst ? 1UL : 0);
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

    /// <summary>An object is found again by its parsed name, so another spelling of the same numbers is none of ours.</summary>
    public static TName? IfNamed<TName>(TName parsed, string name)
        where TName : class => parsed.ToString() == name ? parsed : null;

    public static ulong Of(DateTimeOffset date) => (ulong)Math.Max(0, date.ToUnixTimeMilliseconds());

    public static DateTimeOffset? ToDate(ulong milliseconds) =>
        milliseconds < Of(DateTimeOffset.MaxValue.AddYears(-1)) ? DateTimeOffset.FromUnixTimeMilliseconds((long)milliseconds) : null;
}
