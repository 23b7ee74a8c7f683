using System.Globalization;
using Paxos.Consensus.Log;

namespace Paxos.Backup.Format;

// Object names carry all the metadata that a restore plan needs, so planning takes only listings. Names sort by their first field.

/// <summary>The object name of a base backup: a full copy of the store at one slot.</summary>
/// <param name="Date">The date of its last slot.</param>
/// <param name="Bytes">Its size before compression.</param>
/// <param name="Hash">The running hash of the log (chain hash) at its slot.</param>
public sealed record BaseName(Slot Slot, long Revision, DateTimeOffset Date, long Bytes, ChainHash Hash)
{
    /// <summary>The name shown to users and in Kubernetes, such as <c>20261218-060000-90000</c>.</summary>
    public string Title => string.Create(CultureInfo.InvariantCulture, $"{Date.UtcDateTime:yyyyMMdd-HHmmss}-{Slot}");

    /// <summary>The result of the last verification that covered this backup; null if it was never verified.</summary>
    public CheckName? FindCheck(IEnumerable<CheckName> checks) =>
        checks.Where(check => check.IsResult && check.From <= Slot && Slot <= check.To).OrderBy(check => check.Date).LastOrDefault();

    public bool IsDamaged(IEnumerable<CheckName> checks) => checks.Any(check => check.Kind == CheckKind.DamagedBackup && check.To == Slot);

    public static BaseName? Parse(string name) =>
        NameFields.Parse(name) is [var slot, var revision, var date, var bytes, var hash] && NameFields.ToDate(date) is { } time
            ? NameFields.IfNamed(new BaseName(new(slot), (long)revision, time, (long)bytes, new(hash)), name)
            : null;

    public override string ToString() => NameFields.Format(Slot, (ulong)Revision, NameFields.Of(Date), (ulong)Bytes, Hash.Value);
}

/// <summary>The object name of a log segment: consecutive batches of the log.</summary>
/// <param name="Date">The date of the last batch.</param>
/// <param name="Bytes">The batches' size before compression.</param>
/// <param name="Hash">The chain hash at the last batch.</param>
/// <param name="IsFirst">Whether archiving restarted at this segment, so that a gap before it does not mean a lost object.</param>
public sealed record SegmentName(Slot First, Slot Last, DateTimeOffset Date, long Bytes, ChainHash Hash, bool IsFirst)
{
    public static SegmentName? Parse(string name) =>
        NameFields.Parse(name) is [var last, var first, var date, var bytes, var hash, var restartFlag]
        && first > 0 && first <= last && NameFields.ToDate(date) is { } time
            ? NameFields.IfNamed(new SegmentName(new(first), new(last), time, (long)bytes, new(hash), restartFlag == 1), name)
            : null;

    public override string ToString() =>
        NameFields.Format(Last, First.Number, NameFields.Of(Date), (ulong)Bytes, Hash.Value, IsFirst ? 1UL : 0);
}

/// <summary>Formats and parses object names: decimal numbers joined by hyphens, the first padded to 20 digits.</summary>
internal static class NameFields
{
    public static string Format(Slot first, params ulong[] rest) =>
        string.Join('-', [$"{first.Number:D20}", .. rest.Select(it => $"{it}")]);

    /// <returns>Empty for a name of any other form, which is not an archive object.</returns>
    public static ulong[] Parse(string name) => name.Split('-') is var fields && fields.All(field => ulong.TryParse(field, out _))
        ? [.. fields.Select(field => ulong.Parse(field, CultureInfo.InvariantCulture))]
        : [];

    /// <summary>Accepts only the canonical spelling, because objects are later looked up by their formatted names.</summary>
    public static TName? IfNamed<TName>(TName parsed, string name)
        where TName : class => parsed.ToString() == name ? parsed : null;

    /// <summary>Converts a date to Unix milliseconds.</summary>
    public static ulong Of(DateTimeOffset date) => (ulong)Math.Max(0, date.ToUnixTimeMilliseconds());

    public static DateTimeOffset? ToDate(ulong milliseconds) =>
        milliseconds < Of(DateTimeOffset.MaxValue.AddYears(-1)) ? DateTimeOffset.FromUnixTimeMilliseconds((long)milliseconds) : null;
}
