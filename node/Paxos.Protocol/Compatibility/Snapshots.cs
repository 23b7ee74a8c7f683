namespace Paxos.Protocol.Snapshots;

public sealed partial class SnapshotManifest
{
    [Obsolete("Use OldestFormat.")]
    public const uint CurrentFormat = OldestFormat;

    [Obsolete("Use SeparatedFormat.")]
    public const uint ApartFormat = SeparatedFormat;

    [Obsolete("Use HasSeparatedValues.")]
    public bool LeavesValuesApart => HasSeparatedValues;
}
