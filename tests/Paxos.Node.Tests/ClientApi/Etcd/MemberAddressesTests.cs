using Microsoft.Extensions.Logging.Abstractions;
using Paxos.Consensus.Log;
using Paxos.Consensus.Reports;
using Paxos.Node.ClientApi.Etcd.Services;
using Paxos.Node.Network.Peers;
using Paxos.Node.Settings;
using Paxos.Node.Settings.Etcd;
using Paxos.Node.Telemetry;
using Paxos.Node.Telemetry.Logging;
using Paxos.Node.Tests.Disk;
using Paxos.Node.Tests.Observability.Pages;

namespace Paxos.Node.Tests.ClientApi.Etcd;

/// <summary>A node that ends during its first save, and meets an update after its restart.</summary>
public sealed class MemberAddressesTests : IDisposable
{
    private static readonly string[] Names = ["a1", "a2"];
    private static readonly NodeStatus Starting = StatusSamples.Everything with
    {
        Assessment = StatusSamples.NotReady(NodeCondition.Starting, "starting"),
    };

    private readonly ScratchFolder folder = new();
    private readonly string data;

    public MemberAddressesTests() => data = Directory.CreateDirectory(folder.Sub("data")).FullName;

    public void Dispose() => folder.Dispose();

    [Fact]
    public async Task Addresses_are_saved_only_with_the_updates_that_the_node_has_seen()
    {
        var status = new FakeStatusSource(Starting);
        var addresses = Start(status);

        addresses.Follow();
        await addresses.SaveAsync(Names);
        Assert.Empty(MembersFile.Read(data, []));

        status.Current = StatusSamples.Everything;
        addresses.Follow();
        await addresses.SaveAsync(Names);
        Assert.Equal(Names, MembersFile.Read(data, []).Select(node => node.Name));
        Assert.Equal(["http://new:1"], ListAfterRestart("new:1"));
    }

    // A folder in the place of a temporary file ends the save there, as a crash would.
    [Theory]
    [InlineData(MembersFile.Name)]
    [InlineData(MembersFile.UpdatesName)]
    public async Task A_first_save_that_is_cut_off_leaves_no_addresses_without_the_updates(string unwritten)
    {
        Directory.CreateDirectory($"{data}/{unwritten}.new");
        var addresses = Start(new FakeStatusSource(StatusSamples.Everything));

        addresses.Follow();
        await addresses.SaveAsync(Names);

        Assert.Empty(MembersFile.Read(data, []));
    }

    [Fact]
    public async Task An_update_is_saved_also_by_a_node_that_is_not_ready()
    {
        var acceptors = Names.Select(name => Starting.Acceptors[0] with { Name = name }).ToList();
        var addresses = Start(new FakeStatusSource(WithUpdate(Starting, "new:1") with { Acceptors = acceptors }));

        await addresses.OnUpdatedAsync("a2", "http://new:1");

        Assert.Equal(["http://new:1"], ListAfterRestart("new:1"));
        Assert.Equal(["http://newer:1"], ListAfterRestart("newer:1"));
    }

    [Fact]
    public async Task A_url_that_a_copy_has_found_in_its_log_stays_unused()
    {
        var addresses = Start(new FakeStatusSource(WithUpdate(StatusSamples.Everything, "original:1")));

        addresses.Follow();
        await addresses.SaveAsync(Names);

        Assert.Empty(ListAfterRestart("original:1"));
    }

    private static NodeStatus WithUpdate(NodeStatus status, string address) =>
        status with { Expected = new ExpectMembers(1, [new ExpectedMember(2, [$"http://{address}"], AwaitsPromotion: false, "a2")]) };

    private IReadOnlyList<string> ListAfterRestart(string addressInLog)
    {
        var addresses = Start(new FakeStatusSource(WithUpdate(StatusSamples.Everything, addressInLog)));
        addresses.Follow();
        return addresses.FindUrls("a2");
    }

    private MemberAddresses Start(INodeStatusSource status)
    {
        var options = NodeOptionsReader.Read(
            ["--name", "a1", "--role", "acceptor,client", "--data", data, "--acceptors", "a1=127.0.0.1:1,a2=127.0.0.1:2"],
            new Dictionary<string, string>(),
            out _)!;
        var book = AddressBook.For("a1", "127.0.0.1:1", options.Acceptors, MembersFile.Read(data, []));
        return new MemberAddresses(options, book, status, new LogThrottle(TimeProvider.System), NullLogger<MemberAddresses>.Instance);
    }
}
