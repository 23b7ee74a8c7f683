using Paxos.Consensus.Gossip;
using Paxos.Consensus.Gossip.Swim;
using Paxos.Consensus.Log;
using Paxos.Consensus.Messages;
using Paxos.Consensus.Nodes;
using Paxos.Consensus.Roles;
using Paxos.Primitives;
using Paxos.Primitives.Encoding;
using Paxos.Serving;
using Paxos.Store;
using Paxos.Store.Codecs;

namespace Paxos.Testing.Roles;

/// <summary>What the tests of the roles share: the configuration of three acceptors, and ways to give messages to a single role.</summary>
public static class RoleFixture
{
    public const ulong ClientIncarnation = 0xC0FFEE;

    /// <summary>The incarnation id of the acceptors that this class makes.</summary>
    public const ulong Incarnation = 1;

    public static readonly IReadOnlyList<string> AcceptorNames = ["acceptor1", "acceptor2", "acceptor3"];

    public static readonly IReadOnlyList<DiskId> Disks = [new(1, 1), new(2, 2), new(3, 3)];

    public static readonly Configuration Three =
        Configuration.Form(AcceptorNames.Zip(Disks, (name, disk) => new ConfiguredAcceptor(name, disk)));

    public static readonly NodeId Leader = new("proposer1", Role.Proposer);

    public static readonly NodeId ClientNode = new("client1", Role.Client);

    public static readonly NodeId LearnerNode = new("learner1", Role.Learner);

    public static NodeId AcceptorNode(int index) => new(AcceptorNames[index], Role.Acceptor);

    /// <summary>A ballot of epoch 0 with the owner 7.</summary>
    public static Ballot Round(ulong round) => new(0, round, 7);

    public static Slot At(ulong slot) => new(slot);

    public static SlotRange Range(ulong first, ulong last) => new(new Slot(first), new Slot(last));

    /// <summary>A batch with one command that appends <paramref name="text"/> under the session opened in slot 1.</summary>
    public static Batch BatchOf(string text, ulong sequence = 1) =>
        Batch.Of(10, [new Execute(SessionId.Of(Slot.First, 0), sequence, 1, Append(text))]);

    public static ReadOnlyMemory<byte> Append(string text) => Encoded(new AppendOperation(System.Text.Encoding.UTF8.GetBytes(text)));

    public static ReadOnlyMemory<byte> Encoded(Operation operation)
    {
        var writer = new ByteWriter();
        OperationCodec.Encode(operation, writer);
        return writer.ToArray();
    }

    /// <summary>A process whose gossip already knows <paramref name="others"/> to be alive.</summary>
    public static ServingContext Context(string name, Role role, ulong incarnationId = 1, params NodeId[] others)
    {
        var self = new MemberDetails(RoleSet.Of(role), "self:1", "", "", "test", incarnationId);
        var membership = new Membership(name, self, [], new GossipOptions(), new Prng(1));
        foreach (var other in others)
        {
            var details = new MemberDetails(RoleSet.Of(other.Role), $"{other.Name}:1", "", "", "test", 99);
            var member = new Member(other.Name, details, 1, MemberState.Alive, 0, 0, 0, MemberHints.None);
            membership.Receive(other.Name, new ExchangeResponse(member, []));
        }

        return new ServingContext(name, incarnationId, new DiskId(9, incarnationId), AcceptorNames, 0, membership, new ProtocolOptions());
    }

    /// <summary>An acceptor of <see cref="Three"/> after its first tick, active and confirmed by another one.</summary>
    public static Acceptor ActiveAcceptor(int index = 0, params DurableRecord[] records) =>
        ActiveAcceptor(new ProtocolOptions(), index, records);

    public static Acceptor ActiveAcceptor(ProtocolOptions options, int index = 0, params DurableRecord[] records)
    {
        var acceptor = StartedAcceptor(options, index, records);
        var other = (index + 1) % Disks.Count;
        acceptor.Receive(AcceptorNode(other), new JournalPositionResponse(Disks[other], Incarnation, []));
        acceptor.TakeEffects();
        return acceptor;
    }

    /// <summary>An acceptor of <see cref="Three"/> after its first tick, active and not confirmed yet.</summary>
    public static Acceptor StartedAcceptor(int index = 0, params DurableRecord[] records) =>
        StartedAcceptor(new ProtocolOptions(), index, records);

    public static Acceptor StartedAcceptor(ProtocolOptions options, int index = 0, params DurableRecord[] records)
    {
        var context = Context(AcceptorNames[index], Role.Acceptor, Incarnation, LearnerNode) with { Options = options };
        var acceptor = new Acceptor(context, new Prng(2), carriesGossip: false);
        acceptor.Recover(new IdentityRecord(DiskState.Active, Disks[index], Three));
        foreach (var record in records)
        {
            acceptor.Recover(record);
        }

        acceptor.Tick(new Instant(1));
        acceptor.TakeEffects();
        return acceptor;
    }

    /// <summary>A majority of the acceptors sends <paramref name="node"/> the configuration.</summary>
    public static void Adopt(BaseNode node, ulong incarnationId = 1)
    {
        node.Tick(new Instant(1));
        for (var index = 0; index < 2; index++)
        {
            node.Receive(new Envelope(
                AcceptorNode(index), node.Id, 0, 0, new IdentityResponse(incarnationId, DiskState.Active, Disks[index], Three)));
        }

        node.TakeEffects();
    }

    /// <summary>Gives a message of this cluster to a node.</summary>
    public static void Receive(this BaseNode node, NodeId from, Message message) =>
        node.Receive(new Envelope(from, node.Id, Three.ClusterId, Three.Epoch, message));

    /// <summary>Gives a message of its own process to a node.</summary>
    public static void ReceiveFromHost(this BaseNode node, Message message) =>
        node.Receive(new Envelope(NodeId.Host, node.Id, 0, 0, message));

    /// <summary>Every message of one type that the steps since the last call send, in order.</summary>
    public static IReadOnlyList<T> Sent<T>(this BaseNode node)
        where T : Message => [.. node.TakeEffects().All<T>()];

    public static IEnumerable<T> All<T>(this Effects effects)
        where T : Message =>
        effects.AtOnce.Concat(effects.AfterDurable).Select(envelope => envelope.Message).OfType<T>();
}
