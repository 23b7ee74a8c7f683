using Paxos.Consensus.Gossip;
using Paxos.Consensus.Gossip.Swim;
using Paxos.Primitives;

namespace Paxos.Protocol.Tests.Gossip;

/// <summary>The gossip of one process, with a clock and messages that the test controls.</summary>
public abstract class MembershipFixture
{
    protected const ulong OwnNonce = 1;

    protected Membership Membership { get; } = Create([]);

    protected long Now { get; set; }

    protected MembershipFixture()
    {
        Membership.Tick(default);
    }

    protected static Membership Create(IReadOnlyList<string> seeds, GossipOptions? options = null) =>
        new("a", Details("a", OwnNonce), seeds, options ?? new GossipOptions(), new Prng(1));

    protected static MemberDetails Details(string name, ulong nonce) =>
        new(RoleSet.Of(Role.Learner), $"{name}:7000", $"{name}:8000", "", "1.0", nonce);

    protected static Member Alive(string name) =>
        new(name, Details(name, 1_000UL + name[0]), 1, MemberState.Alive, 5_000, 5_000, 0, MemberHints.None);

    protected void Receive(GossipMessage message) => Membership.Receive(message.Sender.Name, message);

    protected void Learn(params string[] names)
    {
        Receive(new ExchangeResponse(Alive(names[0]), names.Skip(1).Select(name => new Rumour(Alive(name), "")).ToList()));
        Membership.TakeMessages();
    }

    /// <summary>Ticks every 10 ms, answering nothing.</summary>
    protected void Run(long milliseconds)
    {
        for (var end = Now + milliseconds; Now < end;)
        {
            Now += 10;
            Membership.Tick(new Instant(Now));
        }
    }

    protected (string Target, ulong Sequence) NextProbe()
    {
        while (true)
        {
            Run(10);
            if (Sent<Ping>() is [var ping])
            {
                return (ping.To, ping.Message.Sequence);
            }
        }
    }

    protected void AnswerProbes(long milliseconds, List<string> probed, Action<string>? onPing = null)
    {
        for (var end = Now + milliseconds; Now < end;)
        {
            Run(10);
            foreach (var ping in Sent<Ping>())
            {
                onPing?.Invoke(ping.To);
                probed.Add(ping.To);
                if (Membership.Find(ping.To)!.State == MemberState.Alive)
                {
                    Receive(new Ack(ping.Message.Sequence, Alive(ping.To), []));
                }
            }
        }
    }

    /// <summary>The messages of one kind among those sent since the last call; the others are dropped.</summary>
    protected List<(string To, TMessage Message)> Sent<TMessage>()
        where TMessage : GossipMessage => Membership.TakeMessages()
        .Where(sent => sent.Message is TMessage)
        .Select(sent => (sent.To, (TMessage)sent.Message))
        .ToList();
}
