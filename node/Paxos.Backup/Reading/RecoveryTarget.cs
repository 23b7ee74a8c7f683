using Paxos.Backup.Format;
using Paxos.Protocol.Log;

namespace Paxos.Backup.Reading;

/// <summary>Where a replay stops. Without any limit that is the end of the log.</summary>
public sealed record RecoveryTarget
{
    /// <summary>The slots up to this one are applied whole, whatever their dates and revisions.</summary>
    public Slot Least { get; init; }

    /// <summary>No later slot is applied.</summary>
    public Slot? Most { get; init; }

    public DateTimeOffset? At { get; init; }

    public long? Revision { get; init; }

    public static RecoveryTarget Of(Slot slot) => new() { Least = slot, Most = slot };

    /// <summary>Whether the state has a batch, as far as its slot and date tell.</summary>
    public bool Includes(Slot slot, DateTimeOffset date) => slot <= Least || !(slot > Most || date > At);

    /// <summary>Those of a history's bases from which a replay leads here.</summary>
    public List<BaseName> FindBases(IReadOnlyList<BaseName> bases)
    {
        // A base of that very revision may have later leases and users, so it serves only where no other does.
        var included = bases.Where(name => Includes(name.Slot, name.Date)).ToList();
        var before = included.FindAll(name => name.Slot <= Least || !(name.Revision >= Revision));
        return before.Count > 0 || Least > Slot.None ? before : [.. included.Where(name => name.Revision == Revision).Take(1)];
    }
}
