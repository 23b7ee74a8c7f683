using System.Globalization;

namespace Paxos.Primitives;

/// <summary>
/// Says which volume a node uses, and since which choice of a store. Each host keeps the last stamp of its nodes apart from their volumes,
/// because a volume that was replaced is not mounted, and so cannot be told. The text is <c>VOLUME@CHOICE.EPOCH</c>.
/// </summary>
/// <param name="Choice">Grows with each recovery, and each time that one is taken back. The first store has 0.</param>
/// <param name="Epoch">Orders the volumes that one node has had in one store.</param>
public sealed record VolumeStamp(string Volume, long Choice, uint Epoch)
{
    private const string RefusalWords = "this host has since used the volume ";

    /// <summary>Returns null for a text that is no stamp.</summary>
    public static VolumeStamp? Parse(string? text) => text?.Split('@') is [[_, ..] volume, var rank]
        && volume.All(character => char.IsAsciiLetterOrDigit(character) || character == '-')
        && rank.Split('.') is [var first, var second]
        && long.TryParse(first, NumberStyles.None, CultureInfo.InvariantCulture, out var choice)
        && uint.TryParse(second, NumberStyles.None, CultureInfo.InvariantCulture, out var epoch)
            ? new(volume, choice, epoch)
            : null;

    /// <summary>Returns the successor that a line of <see cref="DescribeRefusal"/> names; null for any other line.</summary>
    public static VolumeStamp? FindInRefusal(string line) => line.Split(RefusalWords) is [_, var rest] ? Parse(rest.Split(' ')[0]) : null;

    public bool IsAfter(VolumeStamp other) => (Choice, Epoch).CompareTo((other.Choice, other.Epoch)) > 0;

    /// <summary>Returns the stamp that has retired this volume, the node's own if there are several; null if it may be used.</summary>
    /// <param name="host">The stamps on the node's host, by node.</param>
    public VolumeStamp? FindSuccessor(string node, IReadOnlyDictionary<string, VolumeStamp> host) => host
        .Where(stamp => stamp.Key == node ? stamp.Value.IsAfter(this) : stamp.Value.Choice > Choice)
        .OrderBy(stamp => (stamp.Value.Choice, stamp.Key == node)).Select(stamp => stamp.Value).LastOrDefault();

    /// <summary>Whether the store has run on this host, but never with this node. An empty volume is then no sign of a new store.</summary>
    public bool IsStranger(string node, IReadOnlyDictionary<string, VolumeStamp> host) =>
        host.GetValueOrDefault(node)?.Choice != Choice && host.Values.Any(stamp => stamp.Choice == Choice);

    /// <summary>A deployment finds the successor in the node's log by these words.</summary>
    public string DescribeRefusal(VolumeStamp successor) => $"The volume {this} is retired: {RefusalWords}{successor} in its place.";

    public override string ToString() => string.Create(CultureInfo.InvariantCulture, $"{Volume}@{Choice}.{Epoch}");
}
