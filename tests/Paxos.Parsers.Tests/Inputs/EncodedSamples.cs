using Paxos.Consensus.Gossip;
using Paxos.Primitives;
using Paxos.Primitives.Encoding;
using Paxos.Serving.Messages;

namespace Paxos.Parsers.Tests.Inputs;

/// <summary>Messages and records from their codecs' golden files, which have one of every kind: a new kind is tried unasked.</summary>
internal static class EncodedSamples
{
    public static byte[][] Messages() => [.. Read("messages.txt"), .. Read("reconfiguration.txt").Where(IsMessage), .. Gossip()];

    public static byte[][] Records() => [.. Read("records.txt"), .. Read("reconfiguration.txt").Where(bytes => !IsMessage(bytes))];

    private static IEnumerable<byte[]> Read(string name) =>
        File.ReadLines(Path.Combine(Repository.Root, "tests", "Paxos.Protocol.Tests", "Encoding", name))
            .Select(line => Convert.FromHexString(line.Split(' ')[^1]));

    private static bool IsMessage(byte[] bytes) => Record.Exception(() => MessageCodec.Decode(bytes)) is not EncodingException;

    private static IEnumerable<byte[]> Gossip()
    {
        var details = new MemberDetails(RoleSet.Of(Role.Learner), "learner1:7000", "learner1:8000", "", "0.5.0", 99);
        var member = new Member("learner1", details, 1, MemberState.Alive, 2, 3, 4, MemberHints.None);
        Rumour[] rumours = [new(member with { Name = "learner2", State = MemberState.Suspect }, "learner1")];
        Message[] messages =
        [
            new Ping(1, member, rumours), new PingRequest(2, "learner2", member, []), new Ack(3, member, []), new ProbeNack(4, member, []),
            new Exchange(member, rumours), new ExchangeResponse(member, rumours),
        ];
        return messages.Select(MessageCodec.Encode);
    }
}
