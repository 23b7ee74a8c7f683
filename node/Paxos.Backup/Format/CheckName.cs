using Paxos.Consensus.Log;

namespace Paxos.Backup.Format;

/// <summary>
/// The kind of a record that <c>paxosctl backup verify</c> leaves in the backup archive. Versions before 0.6.0 know the first two and
/// ignore the others.
/// </summary>
public enum CheckKind
{
    /// <summary>A verification found damage.</summary>
    Bad = 0,

    /// <summary>A verification found no damage.</summary>
    Good = 1,

    /// <summary>A verification started. If no result follows, it was killed.</summary>
    Started = 2,

    /// <summary>A verification stopped without a result, for example because an encryption key was missing.</summary>
    Failed = 3,

    /// <summary>The log of these slots is damaged or missing. The record stays until they pass verification or expire.</summary>
    DamagedLog = 4,

    /// <summary>The base backup at this slot is damaged or missing.</summary>
    DamagedBackup = 5,
}

/// <summary>
/// A verification record, stored as an object name. It covers the slots <paramref name="From"/> to <paramref name="To"/>, which are equal
/// for a single backup.
/// </summary>
public sealed record CheckName(Slot From, Slot To, DateTimeOffset Date, CheckKind Kind)
{
    public bool IsGood => Kind == CheckKind.Good;

    /// <summary>Whether this is the outcome of a completed verification.</summary>
    public bool IsResult => Kind is CheckKind.Good or CheckKind.Bad;

    public bool IsDamage => Kind is CheckKind.DamagedLog or CheckKind.DamagedBackup;

    /// <summary>Whether the record covers all backups and the whole log of a timeline.</summary>
    public bool IsOfEverything => !IsDamage && From < To;

    /// <summary>Parses an object name; null unless it is exactly what <see cref="ToString"/> produces.</summary>
    public static CheckName? Parse(string name) =>
        NameFields.Parse(name) is [var to, var from, var date, var kind and <= (ulong)CheckKind.DamagedBackup]
        && NameFields.ToDate(date) is { } time
            ? NameFields.IfNamed(new CheckName(new(from), new(to), time, (CheckKind)kind), name)
            : null;

    public override string ToString() => NameFields.Format(To, From.Number, NameFields.Of(Date), (ulong)Kind);
}
