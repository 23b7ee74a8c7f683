using System.Net;
using System.Net.Sockets;
using Paxos.Api.Network;
using Paxos.Node.Network.Peers;

namespace Paxos.Node.Tests.Network.Peers;

public sealed class PeerDiallerTests
{
    // The lookup's own limit is an upper bound on wall-clock time, which a busy machine can exceed.
    [LongFact]
    public async Task The_lookup_of_a_name_does_not_use_up_the_time_for_connecting()
    {
        using var peer = new TcpListener(IPAddress.Loopback, 0);
        peer.Start();
        var dialler = TestDialler.Create(new HostResolver(_ =>
        {
            Thread.Sleep(PeerTimes.ConnectTimeout * 1.2);
            return [IPAddress.Loopback];
        }));

        using var connection = await dialler.ConnectAsync(
            "far", [$"far:{((IPEndPoint)peer.LocalEndpoint).Port}"], PeerTimes.ConnectTimeout, CancellationToken.None);

        using var accepted = await peer.AcceptSocketAsync().WaitAsync(TimeLimits.Response);
    }
}
