using Google.Protobuf;
using Grpc.Core;
using Grpc.Net.Client;
using Paxos.Administration.Security;
using Paxos.Node.Protos;
using Paxos.Processes.Load;
using Paxos.Store;

namespace Paxos.Processes;

/// <summary>
/// A client of the store: one connection to one client node, and a deadline on every call. It never repeats a call.
/// </summary>
internal sealed class StoreClient : IRoute, IDisposable
{
    private const int MessageBytesMax = 16 * 1024 * 1024;

    private readonly string host;
    private readonly int port;
    private readonly TimeSpan callTimeout;
    private readonly ClientTls? tls;
    private readonly Node.Protos.Store.StoreClient store;

    /// <summary>A client of a client node; connects with the first call.</summary>
    /// <param name="host">The client node's host.</param>
    /// <param name="port">Its client port.</param>
    /// <param name="callTimeout">How long a call may take.</param>
    /// <param name="tls">Null for plaintext.</param>
    public StoreClient(string host, int port, TimeSpan callTimeout, ClientTls? tls = null)
    {
        this.tls = tls;
        this.host = host;
        this.port = port;
        this.callTimeout = callTimeout;
        Channel = GrpcChannel.ForAddress($"http://{Endpoint}", new GrpcChannelOptions
        {
            HttpHandler = TestHandler.Create(tls),
            DisposeHttpClient = true,
            MaxReceiveMessageSize = MessageBytesMax,

            // Tests continue at once with a node that was killed and started again.
            InitialReconnectBackoff = TimeSpan.FromMilliseconds(50),
            MaxReconnectBackoff = TimeSpan.FromMilliseconds(200),
        });
        store = new Node.Protos.Store.StoreClient(Channel);
    }

    /// <summary>Longer than the cluster needs to find a new leader on a busy machine.</summary>
    public static TimeSpan LongTimeout { get; } = TimeSpan.FromSeconds(15);

    /// <summary>host:port of the client node.</summary>
    public string Endpoint => $"{host}:{port}";

    /// <summary>Its connection, for the other services of the port.</summary>
    public GrpcChannel Channel { get; }

    /// <summary>Another client of the same client node, with a connection of its own.</summary>
    public StoreClient Another(TimeSpan callTimeout) => new(host, port, callTimeout, tls);

    /// <summary>The same with other certificates, or with null in plaintext.</summary>
    public StoreClient With(ClientTls? other) => new(host, port, callTimeout, other);

    /// <summary>Appends a value.</summary>
    /// <returns>The revision that stored it.</returns>
    /// <exception cref="RpcException">It was not acknowledged.</exception>
    public async Task<long> AppendAsync(ReadOnlyMemory<byte> value, CancellationToken cancellationToken = default) =>
        (await store.AppendAsync(new AppendRequest { Value = Wrap(value) }, Options(cancellationToken))).Revision;

    /// <summary>Appends a text.</summary>
    /// <returns>The revision that stored it.</returns>
    /// <exception cref="RpcException">It was not acknowledged.</exception>
    public Task<long> AppendAsync(string value, CancellationToken cancellationToken = default) =>
        AppendAsync(System.Text.Encoding.UTF8.GetBytes(value), cancellationToken);

    /// <summary>Writes a key.</summary>
    /// <returns>The revision that stored it.</returns>
    /// <exception cref="RpcException">It was not acknowledged.</exception>
    public async Task<long> PutAsync(string key, string value, CancellationToken cancellationToken = default)
    {
        var request = new PutRequest { Key = ByteString.CopyFromUtf8(key), Value = ByteString.CopyFromUtf8(value) };
        return (await store.PutAsync(request, Options(cancellationToken))).Revision;
    }

    /// <summary>Compacts the store to <paramref name="revision"/>.</summary>
    /// <exception cref="RpcException">It was not acknowledged.</exception>
    public async Task CompactAsync(long revision, CancellationToken cancellationToken = default) =>
        await store.CompactAsync(new CompactRequest { Revision = revision }, Options(cancellationToken));

    /// <summary>The store's revision, by a linearizable read.</summary>
    /// <exception cref="RpcException">It was not answered.</exception>
    public async Task<long> ReadRevisionAsync() => (await ReadAsync(StoreCalls.RevisionOnly)).Revision;

    /// <summary>Every appended value, oldest first, by linearizable reads.</summary>
    /// <exception cref="RpcException">A read was not answered.</exception>
    public async Task<IReadOnlyList<StoredValue>> ReadValuesAsync()
    {
        var values = new List<StoredValue>();
        RangeOperation? next = StoreCalls.AllValues;
        while (next is not null)
        {
            var page = await ReadAsync(next);
            values.AddRange(page.KeyValues.Select(pair =>
                new StoredValue(pair.ModRevision, System.Text.Encoding.UTF8.GetString(pair.Value.Span))));
            next = StoreCalls.After(next, page);
        }

        return values;
    }

    /// <inheritdoc/>
    public Task<T> CallAsync<T>(CallKind kind, Func<CallInvoker, CallOptions, Task<T>> call, CancellationToken cancellationToken) =>
        call(Channel.CreateCallInvoker(), Options(cancellationToken));

    /// <inheritdoc/>
    public void Dispose() => Channel.Dispose();

    private static ByteString Wrap(ReadOnlyMemory<byte> bytes) => UnsafeByteOperations.UnsafeWrap(bytes);

    private async Task<RangeResult> ReadAsync(RangeOperation range) =>
        StoreCalls.FromWire(await store.RangeAsync(StoreCalls.RequestOf(range), Options(CancellationToken.None)));

    private CallOptions Options(CancellationToken cancellationToken) =>
        new(deadline: DateTime.UtcNow + callTimeout, cancellationToken: cancellationToken);
}
