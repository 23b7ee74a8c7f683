using Paxos.Consensus.Log;

namespace Paxos.Backup.Format;

/// <summary>What a <see cref="HistoryTag"/> says about its slot. The numeric values are in object names.</summary>
public enum TagKind
{
    /// <summary>A run of consecutive log segments with the tag's key starts here.</summary>
    LogKey = 0,

    /// <summary>Some of the base backup of this slot is encrypted with the tag's key.</summary>
    BaseKey = 1,

    /// <summary>From here to the next base backup, the cluster may be a replica whose copy is incomplete.</summary>
    Copy = 2,

    /// <summary>The owner has abandoned the history. A later slot in the history cancels that.</summary>
    Abandoned = 3,
}

/// <summary>
/// A fact about a history that would otherwise take a replay to learn. It is stored as an object name, before the objects that it
/// describes. Versions up to 0.6.0 neither write nor read tags.
/// </summary>
/// <param name="KeyId">See <see cref="ArchiveKeys.IdOf"/>.</param>
public sealed record HistoryTag(Slot Slot, TagKind Kind, ulong KeyId)
{
    private const string Prefix = "tag-";

    public static HistoryTag? Parse(string name) => name.StartsWith(Prefix, StringComparison.Ordinal)
        && NameFields.Parse(name[Prefix.Length..]) is [var slot, var kind and <= (ulong)TagKind.Abandoned, var key]
            ? NameFields.IfNamed(new HistoryTag(new(slot), (TagKind)kind, key), name)
            : null;

    public override string ToString() => Prefix + NameFields.Format(Slot, (ulong)Kind, KeyId);
}
