using System.Buffers.Binary;
using System.Security.Cryptography;
using Paxos.Primitives.Encoding;

namespace Paxos.Consensus.Log;

/// <summary>An acceptor of a configuration.</summary>
/// <param name="Name">The name under which it formed or joined the cluster.</param>
/// <param name="Disk">The disk, by which quorums are counted.</param>
public sealed record ConfiguredAcceptor(string Name, DiskId Disk);

/// <summary>
/// The agreed set of acceptors, from which alone quorums are computed (rule G1 in protocol.md). It has two quorum sizes, as in Flexible
/// Paxos (Howard, Malkhi, Spiegelman, OPODIS 2016): every phase-1 quorum intersects every phase-2 quorum, because their sizes add up to
/// more than the number of acceptors.
/// </summary>
public sealed class Configuration : IEquatable<Configuration>
{
    /// <summary>The maximum number of acceptors: one for each bit of an <see cref="AcceptorSet"/>.</summary>
    public const int AcceptorsMax = 64;

    private readonly byte[] bytes;

    private Configuration(
        ulong clusterId, uint epoch, Slot firstSlot, IReadOnlyList<ConfiguredAcceptor> acceptors, int phase1Quorum, int phase2Quorum)
    {
        Epoch = epoch;
        FirstSlot = firstSlot;
        Acceptors = acceptors;
        Phase1Quorum = phase1Quorum;
        Phase2Quorum = phase2Quorum;
        ClusterId = clusterId != 0 ? clusterId : HashOf(Encode(0));
        bytes = Encode(ClusterId);
    }

    /// <summary>64 bits of a hash of the first configuration, so other disks or quorum sizes make another cluster. Never 0.</summary>
    public ulong ClusterId { get; }

    /// <summary>0 for the configuration that the cluster was formed with, and one more for each later one.</summary>
    public uint Epoch { get; }

    /// <summary>The slot after the one in which this configuration was decided. Informational only.</summary>
    public Slot FirstSlot { get; }

    /// <summary>The acceptors, ordered by name.</summary>
    public IReadOnlyList<ConfiguredAcceptor> Acceptors { get; }

    /// <summary>The number of promises that completes phase 1.</summary>
    public int Phase1Quorum { get; }

    /// <summary>The number of votes at one ballot by which a batch is chosen.</summary>
    public int Phase2Quorum { get; }

    /// <summary>How many acceptors' disks may be lost: f of 2f+1.</summary>
    public int DisksToLose => Acceptors.Count - Math.Max(Phase1Quorum, Phase2Quorum);

    /// <summary>The canonical encoding.</summary>
    public ReadOnlyMemory<byte> Bytes => bytes;

    /// <summary>The configuration of a new cluster, with majorities as quorums.</summary>
    /// <param name="acceptors">1 to <see cref="AcceptorsMax"/> acceptors with different names and disks, in any order.</param>
    public static Configuration Form(IEnumerable<ConfiguredAcceptor> acceptors) => WithMajorities(0, 0, Slot.First, acceptors);

    /// <summary>Reads a canonical encoding.</summary>
    /// <exception cref="EncodingException">The bytes are not a valid configuration.</exception>
    public static Configuration Decode(ReadOnlyMemory<byte> source)
    {
        var reader = new ByteReader(source);
        var clusterId = reader.Fixed64();
        var epoch = reader.Fixed32();
        var firstSlot = reader.Slot();
        var phase1Quorum = (int)reader.Varint();
        var phase2Quorum = (int)reader.Varint();
        var acceptors = reader.List(static (ref reader) => new ConfiguredAcceptor(reader.Text(), reader.Disk()));
        reader.ExpectEnd();
        if (clusterId == 0)
        {
            throw new EncodingException("A configuration's cluster id must not be 0.");
        }

        return CreateValidated(clusterId, epoch, firstSlot, acceptors, phase1Quorum, phase2Quorum);
    }

    /// <summary>The configuration of the next epoch, with majorities as quorums.</summary>
    /// <param name="acceptors">As for <see cref="Form"/>.</param>
    public Configuration Next(IEnumerable<ConfiguredAcceptor> acceptors, Slot firstSlot) =>
        WithMajorities(ClusterId, Epoch + 1, firstSlot, acceptors);

    /// <summary>The acceptor of this name, or null.</summary>
    public ConfiguredAcceptor? Find(string name) => Acceptors.FirstOrDefault(acceptor => acceptor.Name == name);

    /// <summary>Whether the configuration contains this disk.</summary>
    public bool Contains(DiskId disk) => IndexOf(disk) >= 0;

    /// <summary>How many of the distinct <paramref name="disks"/> are members. Only members count towards a quorum (rule E2).</summary>
    public int CountMembers(IEnumerable<DiskId> disks) => disks.Count(Contains);

    /// <summary>The index of the acceptor with this disk, or -1.</summary>
    public int IndexOf(DiskId disk)
    {
        for (var index = 0; index < Acceptors.Count; index++)
        {
            if (Acceptors[index].Disk == disk)
            {
                return index;
            }
        }

        return -1;
    }

    /// <summary>Whether the configuration contains an acceptor with this name and this disk.</summary>
    public bool Contains(string name, DiskId disk) =>
        Acceptors.Any(acceptor => acceptor.Disk == disk && string.Equals(acceptor.Name, name, StringComparison.Ordinal));

    /// <inheritdoc/>
    public bool Equals(Configuration? other) => other is not null && bytes.AsSpan().SequenceEqual(other.bytes);

    /// <inheritdoc/>
    public override bool Equals(object? obj) => Equals(obj as Configuration);

    /// <inheritdoc/>
    public override int GetHashCode() => (int)ClusterId;

    /// <summary>Cluster id, epoch and the acceptors' names.</summary>
    public override string ToString() =>
        $"{ClusterId:x16}/{Epoch}[{string.Join(',', Acceptors.Select(acceptor => acceptor.Name))}]";

    private static Configuration WithMajorities(ulong clusterId, uint epoch, Slot firstSlot, IEnumerable<ConfiguredAcceptor> acceptors)
    {
        var sorted = acceptors.OrderBy(acceptor => acceptor.Name, StringComparer.Ordinal).ToArray();
        var majority = Quorum.Majority(sorted.Length);
        return CreateValidated(clusterId, epoch, firstSlot, sorted, majority, majority);
    }

    private static Configuration CreateValidated(
        ulong clusterId, uint epoch, Slot firstSlot, IReadOnlyList<ConfiguredAcceptor> acceptors, int phase1Quorum, int phase2Quorum)
    {
        if (acceptors.Count is 0 or > AcceptorsMax)
        {
            throw new EncodingException($"A configuration must have 1 to {AcceptorsMax} acceptors. This one has {acceptors.Count}.");
        }

        for (var index = 1; index < acceptors.Count; index++)
        {
            if (string.CompareOrdinal(acceptors[index - 1].Name, acceptors[index].Name) >= 0)
            {
                throw new EncodingException(
                    "The acceptor names of a configuration must be unique and sorted, "
                    + $"but '{acceptors[index].Name}' follows '{acceptors[index - 1].Name}'.");
            }
        }

        if (acceptors.Select(acceptor => acceptor.Disk).Distinct().Count() != acceptors.Count)
        {
            throw new EncodingException("The acceptors' disk ids must be different.");
        }

        Quorum.Validate(acceptors.Count, phase1Quorum, phase2Quorum);
        return new Configuration(clusterId, epoch, firstSlot, acceptors, phase1Quorum, phase2Quorum);
    }

    private static ulong HashOf(byte[] content) => BinaryPrimitives.ReadUInt64LittleEndian(SHA256.HashData(content)) | 1;

    private byte[] Encode(ulong clusterId) => new ByteWriter()
        .Fixed64(clusterId).Fixed32(Epoch).Slot(FirstSlot).Varint((ulong)Phase1Quorum).Varint((ulong)Phase2Quorum)
        .List(Acceptors, static (writer, acceptor) => writer.Text(acceptor.Name).Disk(acceptor.Disk))
        .Finish();
}
