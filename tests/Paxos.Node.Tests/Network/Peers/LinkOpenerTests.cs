using System.Net;
using System.Net.Sockets;
using Paxos.Api.Network;
using Paxos.Consensus.Messages;
using Paxos.Node.Network.Peers;
using Paxos.Node.Settings;
using Paxos.Node.Tests.Cli;
using Paxos.Primitives;
using Paxos.Serving.Messages;

namespace Paxos.Node.Tests.Network.Peers;

/// <summary>A link to <c>a1</c>, for which something else is at the first address.</summary>
public sealed class LinkOpenerTests
{
    private const ulong Cluster = 0xa;

    private static readonly Envelope Sample = new(
        new NodeId("p1", Role.Proposer), new NodeId("a1", Role.Acceptor), Cluster, 0, new PreElectionRequest(1, 2));

    public static TheoryData<string, bool> Obstacles { get; } = new()
    {
        { "drops", true }, { "is silent", true }, { "is another node", true }, { "is a namesake in another cluster", true },
        { "drops", false }, { "is silent", false }, { "is another node", false }, { "is a namesake in another cluster", false },
    };

    [Theory]
    [MemberData(nameof(Obstacles))]
    public async Task Messages_arrive_at_the_second_address(string first, bool haveOneName)
    {
        var number = FreePorts.Take();
        await using var port = await PeerPort.StartAsync(endpoint: new(IPAddress.Loopback, number));
        var before = new IPEndPoint(ReservedPort.OtherAddress, number);
        using var dropping = first == "drops" ? await ReservedPort.DroppingAsync(besidePort: number) : null;
        using var silent = first == "is silent" ? new TcpListener(before) : null;
        silent?.Start();
        await using var other = dropping is null && silent is null
            ? await PeerPort.StartAsync(name: first == "is another node" ? "a2" : "a1", endpoint: before)
            : null;
        other?.ClusterIdFilter.SetClusterId(first == "is another node" ? Cluster : 0xb);
        NamedEndpoint[] given = haveOneName
            ? [new("a1", "a1.test", number)]
            : [new("a1", $"{before.Address}", number), new("a1", "127.0.0.1", number)];
        var book = new AddressBook(given);
        await using var links = LinksOf(book, new HostResolver(_ => [before.Address, IPAddress.Loopback]));

        await UntilArrivedAsync(links, port);

        Assert.Equal(given[^1].Address, book.Find("a1"));
        Assert.Null(other?.Addresses.Find("p1"));
    }

    [Fact]
    public async Task A_misnamed_seed_hears_of_this_node_and_loses_the_link_when_the_named_one_appears()
    {
        await using var seed = await PeerPort.StartAsync(name: "a2");
        await using var port = await PeerPort.StartAsync();
        var book = new AddressBook([]);
        book.Update("a1", seed.Address, AddressSource.Gossip);
        await using var links = LinksOf(book);
        await UntilArrivedAsync(links, seed);

        book.Update("a1", port.Address, AddressSource.Frame);

        await UntilArrivedAsync(links, port);
    }

    [Fact]
    public async Task A_known_member_at_the_address_of_another_gets_nothing_and_is_named()
    {
        await using var heir = await PeerPort.StartAsync(name: "a2");
        var book = new AddressBook([]);
        book.Update("a1", heir.Address, AddressSource.Gossip);
        book.OnLinked("a2", heir.Address);
        var refusals = new PeerRefusals(TimeProvider.System);
        await using var links = new PeerLinks(PeerPort.ContextOf("p1", book) with { Refusals = refusals });

        await Wait.UntilAsync("the link is refused", () => Send(links) && refusals.Sentences.Count > 0);

        Assert.Contains($"{heir.Address} is a2", refusals.Sentences[0], StringComparison.Ordinal);
        Assert.Null(heir.Addresses.Find("p1"));
    }

    private static PeerLinks LinksOf(AddressBook book, HostResolver? resolver = null)
    {
        var context = PeerPort.ContextOf("p1", book) with { Dialler = TestDialler.Create(resolver ?? HostResolver.Default) };
        context.Cluster.SetClusterId(Cluster);
        return new PeerLinks(context);
    }

    // A link loses what is queued whenever it fails, so the roles send again too.
    private static Task UntilArrivedAsync(PeerLinks links, PeerPort port) =>
        Wait.UntilAsync("a frame arrives", () => Send(links) && port.Addresses.Find("p1") is not null);

    private static bool Send(PeerLinks links)
    {
        links.Send(Sample, MessageCodec.Encode(Sample.Message));
        links.Flush();
        return true;
    }
}
