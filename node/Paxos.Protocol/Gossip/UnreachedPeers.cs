namespace Paxos.Protocol.Gossip;

/// <summary>
/// The last entry of a member's condition, such as <c>Cut 3fa2 9b01</c>: the living peers that it reaches only through others. They are
/// hashes, because two names could fill the whole text. Older versions ignore the entry.
/// </summary>
internal static class UnreachedPeers
{
    public const int CountMax = 5;

    private const string Separator = ", ";
    private const string Entry = ", Cut ";

    /// <summary>Appends the entry, in the place of the last and least important ones if the text would be too long.</summary>
    public static string AppendTo(string condition, IReadOnlyList<string> names)
    {
        if (names.Count == 0)
        {
            return condition;
        }

        // Every version shows the first entry as the member's state.
        var head = condition is "" or "Ready" ? nameof(MemberState.Alive) : condition;
        var tail = Entry + string.Join(' ', names.Take(CountMax).Select(Hash));
        var lengthMax = GossipLimits.ConditionMax - tail.Length;
        while (head.Length > lengthMax)
        {
            var end = head.LastIndexOf(Separator, StringComparison.Ordinal);
            head = head[..(end > 0 ? end : lengthMax)];
        }

        return head + tail;
    }

    public static bool Contains(string condition, string name) => Parse(condition) is [_, ..] hashes && hashes.Contains(Hash(name));

    public static int Count(string condition) => Parse(condition).Length;

    private static string[] Parse(string condition) => condition.IndexOf(Entry, StringComparison.Ordinal) is >= 0 and var start
        ? condition[(start + Entry.Length)..].Split(Separator)[0].Split(' ', CountMax)
        : [];

    // FNV-1a. Names that differ in one character never have the same low bits.
    private static string Hash(string name) =>
        $"{name.Aggregate(2_166_136_261, (hash, letter) => unchecked((hash ^ letter) * 16_777_619)) & 0xFFFF:x4}";
}
