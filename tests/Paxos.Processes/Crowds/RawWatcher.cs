using System.Net;
using System.Net.Sockets;
using System.Net.WebSockets;
using System.Text;
using Google.Protobuf;
using Paxos.Node.Protos.Etcd;

namespace Paxos.Processes.Crowds;

internal enum WatchTransport
{
    Grpc,
    Json,
    WebSocket,
}

/// <summary>A watcher on a connection of its own. It counts the bytes of values and parses nothing, so thousands fit a machine.</summary>
internal sealed class RawWatcher(CrowdedNode node, WatchTransport transport) : IDisposable
{
    private readonly HttpMessageInvoker http = new(node.CreateHandler());
    private Stream events = Stream.Null;

    public static bool IsBroken(Exception failure) => failure
        is HttpRequestException or IOException or SocketException or WebSocketException or OperationCanceledException;

    /// <summary>Lets watchers read while the key is written.</summary>
    /// <returns>How many got all values.</returns>
    public static async Task<int> FanOutAsync(CrowdedNode node, WatchTransport transport, int count, int puts, TimeSpan limit)
    {
        using var timeout = new CancellationTokenSource(limit);
        var watchers = Enumerable.Range(0, count).Select(_ => new RawWatcher(node, transport)).ToList();
        try
        {
            var options = new ParallelOptions { MaxDegreeOfParallelism = 16, CancellationToken = timeout.Token };
            await Parallel.ForEachAsync(watchers, options, async (watcher, token) => await watcher.OpenAsync(token));
            var reading = Task.WhenAll(watchers.Select(watcher => watcher.TryReadAsync(puts, timeout.Token)));
            await node.PutAsync(puts);
            return (await reading).Count(hasAll => hasAll);
        }
        finally
        {
            watchers.ForEach(watcher => watcher.Dispose());
        }
    }

    /// <summary>Returns when the watch is created.</summary>
    /// <exception cref="HttpRequestException">It is refused; the message has the node's words, if there are any.</exception>
    public async Task OpenAsync(CancellationToken cancellationToken)
    {
        var create = new WatchRequest { CreateRequest = new() { Key = CrowdedNode.Key } };
        var json = Encoding.UTF8.GetBytes(JsonFormatter.Default.Format(create));
        if (transport == WatchTransport.WebSocket)
        {
            var socket = new ClientWebSocket();
            await socket.ConnectAsync(new Uri($"ws://{node.Client.Endpoint}/v3/watch"), http, cancellationToken);
            events = WebSocketStream.Create(socket, WebSocketMessageType.Text, closeTimeout: TimeSpan.Zero);
            await events.WriteAsync(json, cancellationToken);
        }
        else
        {
            byte[] message = [0, 0, 0, 0, (byte)create.CalculateSize(), .. create.ToByteArray()];
            events = await (transport == WatchTransport.Json
                ? PostAsync("v3/watch", json, cancellationToken)
                : PostAsync("etcdserverpb.Watch/Watch", message, cancellationToken));
        }

        await events.ReadExactlyAsync(new byte[1], cancellationToken);
    }

    /// <summary>Makes one short call, which leaves the connection idle.</summary>
    public async Task ConnectAsync(CancellationToken cancellationToken)
    {
        await using var response = await PostAsync("v3/kv/range", """{"key":"YQ=="}"""u8.ToArray(), cancellationToken);
        await response.CopyToAsync(Stream.Null, cancellationToken);
    }

    public void Dispose()
    {
        events.Dispose();
        http.Dispose();
    }

    private async Task<Stream> PostAsync(string path, byte[] body, CancellationToken cancellationToken)
    {
        var isGrpc = transport == WatchTransport.Grpc;
        using var request = new HttpRequestMessage(HttpMethod.Post, $"http://{node.Client.Endpoint}/{path}")
        {
            Content = new ByteArrayContent(body) { Headers = { ContentType = new(isGrpc ? "application/grpc" : "application/json") } },
            Version = isGrpc ? HttpVersion.Version20 : HttpVersion.Version11,
            VersionPolicy = HttpVersionPolicy.RequestVersionExact,
        };
        var response = await http.SendAsync(request, cancellationToken);
        return response.IsSuccessStatusCode
            ? await response.Content.ReadAsStreamAsync(cancellationToken)
            : throw new HttpRequestException(await response.Content.ReadAsStringAsync(cancellationToken));
    }

    public async Task<bool> TryReadAsync(int values, CancellationToken cancellationToken)
    {
        // A value's bits are all set, which is a slash in base64.
        var (mark, each) = transport == WatchTransport.Grpc
            ? (byte.MaxValue, CrowdedNode.ValueBytes)
            : ((byte)'/', CrowdedNode.ValueBytes * 4 / 3);
        var buffer = new byte[32 << 10];
        try
        {
            for (var left = values * each; left > 0;)
            {
                var length = await events.ReadAtLeastAsync(buffer, 1, throwOnEndOfStream: true, cancellationToken);
                left -= buffer.AsSpan(0, length).Count(mark);
            }

            return true;
        }
        catch (Exception failure) when (IsBroken(failure))
        {
            return false;
        }
    }
}
