namespace Paxos.Consensus.Gossip;

/// <summary>
/// The bounds of gossip's messages and memory. They are part of the wire format: no setting changes them.
/// </summary>
public static class GossipLimits
{
    /// <summary>
    /// The maximum number of rumours (piggybacked membership updates) per message: about 10 KiB, so that they do not delay a ping.
    /// </summary>
    public const int RumoursMax = 32;

    /// <summary>
    /// The maximum number of known members. The full member list takes about 250 KiB, or 1.2 MiB if every text has its maximum length.
    /// </summary>
    public const int MembersMax = 1_024;

    /// <summary>
    /// The maximum number of pings in flight on behalf of others. More requests are ignored, as if the message were lost.
    /// </summary>
    public const int RelaysMax = 64;

    /// <summary>The number of members to which a leaving process sends its departure; they pass it on.</summary>
    public const int LeaveMessagesMax = 32;

    /// <summary>The maximum length of a process name: that of a DNS label, because in a container the name is one.</summary>
    public const int NameMax = 63;

    /// <summary>The maximum length of an address: a DNS name of 253 characters and a port.</summary>
    public const int AddressMax = 260;

    /// <summary>The maximum length of a program version.</summary>
    public const int VersionMax = 64;

    /// <summary>The highest valid incarnation number. No correct member gets near it, and incrementing it cannot overflow.</summary>
    public const ulong IncarnationNumberMax = 1UL << 62;

    /// <summary>The upper bound for a member's reported uptime and for the time since its last state change: about 140,000 years.</summary>
    public const long MillisecondsMax = 1L << 52;
}

/// <summary>Validates texts in gossip: they must be short and without control characters, because they appear in logs and tables.</summary>
internal static class TextLimit
{
    /// <summary>
    /// Whether <paramref name="text"/> has at most <paramref name="lengthMax"/> characters, none of them a control one.
    /// </summary>
    public static bool Allows(string text, int lengthMax) =>
        text.Length <= lengthMax && !text.ContainsAnyInRange('\0', '\u001f') && !text.ContainsAnyInRange('\u007f', '\u009f');

    /// <summary>Validates a text that this process will send.</summary>
    /// <exception cref="ArgumentException">The rule does not hold.</exception>
    public static void Check(string text, int lengthMax, string name)
    {
        if (!Allows(text, lengthMax))
        {
            throw new ArgumentException(
                $"{name} must have at most {lengthMax} characters and no control characters. It has {text.Length}.", name);
        }
    }
}
