using Paxos.Backup.Format;
using Paxos.Consensus.Log;
using Paxos.Store;

namespace Paxos.Backup.Reading;

/// <summary>Where the log replay of a point-in-time recovery stops. With no limit set, it stops at the end of the log.</summary>
/// <remarks>
/// A slot is a log index, and a batch is the entry at a slot, which may produce several revisions. A comparison with null is false, so the
/// form <c>!(value &gt; limit)</c> means "within the limit, or there is no limit".
/// </remarks>
public sealed record RecoveryTarget
{
    /// <summary>The slots up to this one are applied completely, whatever their dates and revisions.</summary>
    public Slot SlotMin { get; init; }

    /// <summary>No later slot is applied.</summary>
    public Slot? SlotMax { get; init; }

    /// <summary>No batch with a later wall-clock time is applied.</summary>
    public DateTimeOffset? At { get; init; }

    /// <summary>The replay stops when the store reaches this revision.</summary>
    public long? Revision { get; init; }

    /// <summary>The replay stops after the first slot at which the replica's state meets this condition.</summary>
    internal Func<ReplicaState, bool>? Until { get; init; }

    public static RecoveryTarget Of(Slot slot) => new() { SlotMin = slot, SlotMax = slot };

    /// <summary>Whether a batch is within the target, by its slot and date.</summary>
    public bool Includes(Slot slot, DateTimeOffset date) => slot <= SlotMin || !(slot > SlotMax || date > At);

    /// <summary>The base backups from which a replay can reach this target.</summary>
    public List<BaseName> FindBases(IReadOnlyList<BaseName> bases)
    {
        // Leases and users can change without a new revision, so a backup at exactly the target revision may be too new. It is used only if
        // there is no earlier backup.
        var included = bases.Where(name => Includes(name.Slot, name.Date)).ToList();
        var earlier = included.FindAll(name => name.Slot <= SlotMin || !(name.Revision >= Revision));
        return earlier.Count > 0 || SlotMin > Slot.None ? earlier : [.. included.Where(name => name.Revision == Revision).Take(1)];
    }

    /// <summary>A slot, a revision, or a revision that follows a slot.</summary>
    internal static RecoveryTarget Of(Slot? slot, long? revision) =>
        revision is null && slot is { } exact ? Of(exact) : new RecoveryTarget { SlotMin = slot ?? Slot.None, Revision = revision };
}
