namespace Paxos.Protocol.Encoding;

/// <summary>Bytes are not a valid encoding of the expected type. The sender or the disk is at fault, never this process.</summary>
/// <param name="message">Names the rule and the value.</param>
public class EncodingException(string message) : Exception(message);

/// <summary>The bytes are intact, but another version of this program wrote them. They must be kept.</summary>
/// <param name="message">Names both versions.</param>
public sealed class UnsupportedFormatException(string message) : EncodingException(message);
