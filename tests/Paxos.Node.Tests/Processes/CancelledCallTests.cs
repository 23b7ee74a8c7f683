using System.Diagnostics;
using System.Net.Security;
using System.Net.Sockets;
using Grpc.Net.Client;
using Paxos.Node.FlowControl.Admission;
using Paxos.Node.Protos.Etcd;
using Paxos.Node.Tests.Network.Connections;

namespace Paxos.Node.Tests.Processes;

/// <summary>A timer ends the wait for a call's message at each interval, and may do so while that call is being cancelled.</summary>
[Collection(ProcessCollection.Name)]
[Trait("Area", "node")]
public sealed class CancelledCallTests(TenNodes ten)
{
    private const string Loopback = "127.0.0.1";
    private const int Connections = 8;

    private static readonly byte[] Streams = [.. Enumerable.Range(0, 100).Select(index => (byte)((2 * index) + 1))];

    // Nothing, half of a message's prefix, and the prefixes of a small message, a large one and a compressed one.
    private static readonly byte[][] Beginnings = [[], [0, 0], [0, 0, 0, 0, 9], [0, 0, 8, 0, 0], [1, 0, 0, 0, 9]];

    [Fact]
    public async Task A_node_survives_calls_that_are_cancelled_before_their_message()
    {
        var node = (await ten.HealAsync())["client2"];

        var failure = await RepeatAsync(async _ =>
        {
            using var client = new TcpClient(node.Host, node.ClientPort!.Value) { NoDelay = true };
            await StartAndCancelAsync(client.GetStream(), stream => Http2Frames.Call(stream, node.Host));
        });

        Assert.True(failure is null && node.IsRunning, $"{failure?.Message}\n{node.LogTail(3)}");
    }

    [Theory]
    [InlineData(null)]
    [InlineData("root")]
    public async Task A_node_with_TLS_and_users_serves_after_calls_of_every_method_were_cancelled_within_their_message(string? user)
    {
        using var node = new TlsNode();
        await node.StartAsync([.. node.Arguments, $"--initial-root-password-file={node.Files.Folder}/password"]);
        var options = node.Options("client", user is null ? null : node.Files.User(user));
        options.TargetHost = Loopback;
        options.ApplicationProtocols = [SslApplicationProtocol.Http2];

        var failure = await RepeatAsync(async round =>
        {
            using var client = new TcpClient(Loopback, node.Ports["client"]) { NoDelay = true };
            await using var connection = new SslStream(client.GetStream());
            await connection.AuthenticateAsClientAsync(options);
            await StartAndCancelAsync(connection, stream => BeginCall(stream, (round * Streams.Length) + (stream / 2)));
        });

        Assert.True(failure is null, $"{failure?.Message}\n{string.Join('\n', node.Log.Split('\n').TakeLast(20))}");
        using var http = node.Connect("client", node.Files.User("root"));
        using var channel = GrpcChannel.ForAddress(http.BaseAddress!, new() { HttpClient = http });
        Assert.True((await new Auth.AuthClient(channel).AuthStatusAsync(new())).Enabled);
    }

    // Consecutive numbers go through every pair of a method and a beginning.
    private static byte[] BeginCall(byte stream, int number)
    {
        var (rest, beginning) = Math.DivRem(number, Beginnings.Length);
        var method = AllMethods.Methods[rest % AllMethods.Methods.Length];
        var headers = Http2Frames.Call(stream, Loopback, $"/{method.Service.FullName}/{method.Name}", isTls: true);
        return [.. headers, .. Http2Frames.Part(stream, Beginnings[beginning])];
    }

    // With several connections at once, cancelled calls queue for a thread, and the timer is likely to meet one.
    private static Task<Exception?> RepeatAsync(Func<int, Task> round)
    {
        var elapsed = Stopwatch.StartNew();
        var rounds = Enumerable.Range(0, int.MaxValue).TakeWhile(_ => elapsed.Elapsed < 10 * ReceiveDeadline.CheckInterval);
        var options = new ParallelOptions { MaxDegreeOfParallelism = Connections };
        return Record.ExceptionAsync(() => Parallel.ForEachAsync(rounds, options, async (number, _) => await round(number)));
    }

    private static async Task StartAndCancelAsync(Stream connection, Func<byte, byte[]> begin)
    {
        await SendAsync(connection, [.. Http2Frames.Preface, .. Streams.SelectMany(begin)]);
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
