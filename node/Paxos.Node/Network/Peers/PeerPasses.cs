using System.Collections.Concurrent;
using System.Security.Cryptography;
using System.Text;

namespace Paxos.Node.Network.Peers;

/// <summary>
/// Tells a member's calls from a stranger's where there are no certificates. Each process sends a random pass with the streams that it
/// opens, which go only to its members' addresses. A member shows that pass when it calls. Thread-safe.
/// </summary>
internal sealed class PeerPasses
{
    /// <summary>The header of a stream that gives the sender's pass.</summary>
    public const string GivenHeader = "paxos-pass";

    /// <summary>The header of a call that shows the receiver's pass.</summary>
    public const string ShownHeader = "paxos-shown-pass";

    private const int PassLength = 32;

    private readonly ConcurrentDictionary<string, string> received = new(StringComparer.Ordinal);

    public string Own { get; } = RandomNumberGenerator.GetHexString(PassLength);

    public bool IsOwn(string? pass) =>
        CryptographicOperations.FixedTimeEquals(Encoding.UTF8.GetBytes(pass ?? ""), Encoding.UTF8.GetBytes(Own));

    /// <summary>Null until that node has opened a stream to this one.</summary>
    public string? Find(string name) => received.GetValueOrDefault(name);

    public void Receive(string name, string? pass)
    {
        if (pass is { Length: PassLength } && (received.Count < AddressBook.NamesMax || received.ContainsKey(name)))
        {
            received[name] = pass;
        }
    }
}
