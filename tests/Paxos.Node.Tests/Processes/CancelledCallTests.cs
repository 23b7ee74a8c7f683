using System.Diagnostics;
using System.Net.Sockets;
using Paxos.Node.FlowControl.Admission;
using Paxos.Node.Tests.Network.Connections;

namespace Paxos.Node.Tests.Processes;

[Collection(ProcessCollection.Name)]
[Trait("Area", "node")]
public sealed class CancelledCallTests(TenNodes ten)
{
    private static readonly byte[] Streams = [.. Enumerable.Range(0, 100).Select(index => (byte)((2 * index) + 1))];

    // A timer ends the wait for a call's message at each interval, and may do so while that call is being cancelled.
    [Fact]
    public async Task A_node_survives_calls_that_are_cancelled_before_their_message()
    {
        var node = (await ten.HealAsync())["client2"];
        var elapsed = Stopwatch.StartNew();

        var failure = await Record.ExceptionAsync(async () =>
        {
            while (elapsed.Elapsed < 10 * ReceiveDeadline.CheckInterval)
            {
                await StartAndCancelCallsAsync(node.Host, node.ClientPort!.Value);
            }
        });

        Assert.True(failure is null && node.IsRunning, $"{failure?.Message}\n{node.LogTail(3)}");
    }

    private static async Task StartAndCancelCallsAsync(string host, int port)
    {
        using var client = new TcpClient(host, port) { NoDelay = true };
        await using var connection = client.GetStream();
        await SendAsync(connection, [.. Http2Frames.Preface, .. Streams.SelectMany(stream => Http2Frames.Call(stream, host))]);
        await SendAsync(connection, [.. Streams.SelectMany(Http2Frames.Cancel)]);
    }

    // The response to a ping shows that the node has read all frames before it.
    private static async Task SendAsync(Stream connection, byte[] frames)
    {
        byte[] withPing = [.. frames, .. Http2Frames.Frame(Http2Frames.Ping, 0, 0, new byte[8])];
        await connection.WriteAsync(withPing);
        await Http2Frames.ReadUntilAsync(connection, (type, _) => type == Http2Frames.Ping);
    }
}
