namespace Paxos.Primitives.Encoding;

/// <summary>
/// The oldest program that may take part in a cluster, and so the formats that the cluster may use (rule U3 in protocol.md). It is
/// replicated state, and only rises.
/// </summary>
public readonly record struct ClusterVersion(byte Major, byte Minor) : IComparable<ClusterVersion>
{
    /// <summary>The version of a log before its first raise, and of data from before 0.8.0. No format records it.</summary>
    public static ClusterVersion Initial { get; } = new(0, 7);

    /// <summary>The replica's state and operations have <see cref="Paxos.Primitives.Encoding.NumberedFields"/>.</summary>
    public static ClusterVersion NumberedFields { get; } = new(0, 8);

    /// <summary>A cluster records its one partner by name.</summary>
    public static ClusterVersion NamedPartner { get; } = new(0, 9);

    /// <summary>A replica that has stopped can be locked, and be given a root.</summary>
    public static ClusterVersion LockWhileStopped { get; } = new(0, 9);

    /// <summary>A learner's log refers to its value files.</summary>
    public static ClusterVersion SeparatedLog { get; } = new(0, 9);

    /// <summary>The oldest program that works beside this one. Its formats are written whatever the cluster version is.</summary>
    public static ClusterVersion Previous { get; } = new(0, 8);

    /// <summary>The version of this program.</summary>
    public static ClusterVersion Newest { get; } = new(0, 9);

    public static bool operator <(ClusterVersion left, ClusterVersion right) => left.CompareTo(right) < 0;

    public static bool operator >(ClusterVersion left, ClusterVersion right) => left.CompareTo(right) > 0;

    public static bool operator <=(ClusterVersion left, ClusterVersion right) => left.CompareTo(right) <= 0;

    public static bool operator >=(ClusterVersion left, ClusterVersion right) => left.CompareTo(right) >= 0;

    /// <summary>The newest that a program such as <c>0.8.1-rc.1</c> knows; null if the text is no version.</summary>
    public static ClusterVersion? OfProgram(string text) =>
        VersionText.ParseMinor(text) is { Major: <= byte.MaxValue, Minor: <= byte.MaxValue } it
            ? new((byte)it.Major, (byte)it.Minor)
            : null;

    public static ClusterVersion Read(ref ByteReader reader) => new(reader.Byte(), reader.Byte());

    public ByteWriter Write(ByteWriter writer) => writer.Byte(Major).Byte(Minor);

    /// <summary>This version, if the program knows it.</summary>
    /// <exception cref="UnsupportedFormatException">It is newer than the program.</exception>
    public ClusterVersion RequireKnown() => this <= Newest
        ? this
        : throw new UnsupportedFormatException(
            $"The cluster version is {this}, and this program knows versions up to {Newest}. Run version {this} or later.");

    public int CompareTo(ClusterVersion other) => (Major, Minor).CompareTo((other.Major, other.Minor));

    public override string ToString() => $"{Major}.{Minor}";
}
