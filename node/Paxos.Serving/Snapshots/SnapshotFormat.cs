using Paxos.Primitives.Encoding;
using static Paxos.Serving.Snapshots.SnapshotManifest;

namespace Paxos.Serving.Snapshots;

/// <summary>How a snapshot's items are encoded, as its manifest says.</summary>
internal sealed record SnapshotFormat(uint Number)
{
    public ClusterVersion Version { get; private init; } = ClusterVersion.Initial;

    public bool HasSeparatedValues { get; private init; } = Number is SeparatedFormat or SeparatedReplicaFormat;

    /// <summary>
    /// The format of a state. It depends on the log alone, so that all learners write the same bytes. At the initial cluster version it is
    /// the oldest that can hold the state: learners of 0.8 compare its hash, and so does the verification of an archive of that version.
    /// </summary>
    /// <param name="has">Whether the state has items of a kind.</param>
    public static SnapshotFormat Choose(ClusterVersion version, bool isSeparated, bool isReconfigured, Func<SnapshotItemKind, bool> has)
    {
        var number = isSeparated switch
        {
            _ when version > ClusterVersion.Initial => VersionedFormat,
            _ when has(SnapshotItemKind.Replica) => isSeparated ? SeparatedReplicaFormat : ReplicaFormat,
            true => SeparatedFormat,
            _ when has(SnapshotItemKind.Quota) => QuotaFormat,
            _ when has(SnapshotItemKind.Access) => AccessFormat,
            _ => isReconfigured ? ReconfiguredFormat : OldestFormat,
        };
        return new(number) { Version = version, HasSeparatedValues = isSeparated };
    }

    /// <exception cref="UnsupportedFormatException">This program does not know the cluster version.</exception>
    public static SnapshotFormat Read(ref ByteReader reader) => reader.Fixed32() is var number && number == VersionedFormat
        ? new(number) { Version = ClusterVersion.Read(ref reader).RequireKnown(), HasSeparatedValues = reader.Boolean() }
        : new(number);

    public ByteWriter Write(ByteWriter writer) =>
        Number == VersionedFormat ? Version.Write(writer.Fixed32(Number)).Boolean(HasSeparatedValues) : writer.Fixed32(Number);
}
