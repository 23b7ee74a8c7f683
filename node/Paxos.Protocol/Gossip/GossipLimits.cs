namespace Paxos.Protocol.Gossip;

/// <summary>
/// The bounds of gossip's messages and memory. They are part of the wire format: no setting changes them.
/// </summary>
public static class GossipLimits
{
    /// <summary>The maximum number of rumours in one message: about 10 KiB, so that their size does not delay a probe.</summary>
    public const int RumoursMax = 32;

    /// <summary>
    /// Members known at once: a full exchange of them takes about 250 KiB, and 1.2 MiB when every text is as long as
    /// it may be.
    /// </summary>
    public const int MembersMax = 1_024;

    /// <summary>
    /// The maximum number of pings in flight on behalf of others. More requests are ignored, as if the message were lost.
    /// </summary>
    public const int RelaysMax = 64;

    /// <summary>The number of members to which a leaving process sends its departure; they pass it on.</summary>
    public const int LeaveMessagesMax = 32;

    /// <summary>Characters of a process name: a DNS label, which it is in a container.</summary>
    public const int NameMax = 63;

    /// <summary>Characters of an address: a DNS name of 253 and a port.</summary>
    public const int AddressMax = 260;

    /// <summary>Characters of a program version.</summary>
    public const int VersionMax = 64;

    /// <summary>Characters of a condition: a few words for a table's column.</summary>
    public const int ConditionMax = 128;

    /// <summary>The highest valid incarnation number. No correct member gets near it, and incrementing it cannot overflow.</summary>
    public const ulong IncarnationNumberMax = 1UL << 62;

    /// <summary>The highest valid age: 140,000 years.</summary>
    public const long MillisecondsMax = 1L << 52;
}

/// <summary>Validates texts in gossip: they must be short and without control characters, because they appear in logs and tables.</summary>
internal static class TextLimit
{
    /// <summary>
    /// Whether <paramref name="text"/> has at most <paramref name="most"/> characters, none of them a control one.
    /// </summary>
    public static bool Allows(string text, int most) =>
        text.Length <= most && !text.ContainsAnyInRange('\0', '\u001f') && !text.ContainsAnyInRange('\u007f', '\u009f');

    /// <summary>Validates a text that this process will send.</summary>
    /// <exception cref="ArgumentException">The rule does not hold.</exception>
    public static void Check(string text, int most, string name)
    {
        if (!Allows(text, most))
        {
            throw new ArgumentException(
                $"{name} must have at most {most} characters and no control characters. It has {text.Length}.", name);
        }
    }
}
