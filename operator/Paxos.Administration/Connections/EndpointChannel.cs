using System.Net;
using System.Net.Security;
using System.Net.Sockets;
using Grpc.Core;
using Grpc.Net.Client;
using Paxos.Administration.Security;
using Paxos.Api.Network;
using Paxos.Node.Protos;
using Paxos.Node.Protos.Etcd;

namespace Paxos.Administration.Connections;

/// <summary>
/// paxosctl's gRPC channel to one endpoint, with clients for etcd's services and for this store's own. It makes the TCP, TLS and HTTP/2
/// handshakes itself, to know whether the server has ever responded. Until then no request can have been executed, so even a write is safe
/// to retry elsewhere.
/// </summary>
public sealed class EndpointChannel : IDisposable
{
    // While users or roles are being modified, etcd may reject a token that it has just issued.
    private const int LoginAttemptsMax = 3;

    // What a later connection may take beyond four times the first one's time, where another endpoint could take the call.
    private static readonly TimeSpan ReconnectAllowance = TimeSpan.FromSeconds(1.5);

    // Pings detect a process that hangs but keeps its connections. etcd closes connections with more than one ping in five seconds.
    private static readonly TimeSpan PingDelay = TimeSpan.FromSeconds(6);
    private static readonly TimeSpan PingTimeout = TimeSpan.FromSeconds(3);

    // Short, because the cluster's health is read only after a request has failed, when the user has already waited.
    private static readonly TimeSpan StatusTimeout = TimeSpan.FromSeconds(1);

    private readonly GrpcChannel channel;
    private readonly ClientTls? tls;
    private readonly TimeSpan connectTimeout;
    private readonly TaskCompletionSource handshake = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private TimeSpan? firstConnectTime;
    private volatile string? connectError;
    private volatile string? handshakeError;

    /// <summary>Creates a channel that connects at the first call.</summary>
    /// <param name="connectTimeout">The longest time for one attempt to connect.</param>
    public EndpointChannel(Endpoint endpoint, TimeSpan connectTimeout)
    {
        Endpoint = endpoint;
        tls = endpoint.Tls;
        var settings = endpoint.Settings;
        this.connectTimeout = settings.DialTimeout ?? connectTimeout;
        var handler = new SocketsHttpHandler
        {
            ConnectCallback = (_, cancellationToken) => ConnectAsync(cancellationToken),
            PlaintextStreamFilter = (context, _) => new((context.PlaintextStream as TlsStream)?.Http2 ?? context.PlaintextStream),
            EnableMultipleHttp2Connections = true,
            KeepAlivePingDelay = settings.KeepAliveTime > PingDelay ? settings.KeepAliveTime.Value : PingDelay,
            KeepAlivePingTimeout = TimeSpan.FromSeconds(Math.Max(1, (settings.KeepAliveTimeout ?? PingTimeout).TotalSeconds)),
            KeepAlivePingPolicy = HttpKeepAlivePingPolicy.WithActiveRequests,
            UseProxy = false,
        };
        channel = GrpcChannel.ForAddress(endpoint.Uri, new GrpcChannelOptions
        {
            HttpHandler = settings.Credentials is { } credentials ? new LoginHandler(handler, credentials, AuthenticateAsync) : handler,
            DisposeHttpClient = true,

            // Unlimited by default, as in etcd's own client, because a whole range arrives in one message.
            MaxReceiveMessageSize = settings.ResponseBytesMax,
            MaxSendMessageSize = settings.RequestBytesMax,
        });
        Rescue = new Rescue.RescueClient(channel);
        Backups = new Backups.BackupsClient(channel);
        Usage = new Usage.UsageClient(channel);
        Activity = new Activity.ActivityClient(channel);
        Store = new Node.Protos.Store.StoreClient(channel);
        Node = new ClientNode.ClientNodeClient(channel);
        Acceptors = new Acceptors.AcceptorsClient(channel);
        Etcd = new EtcdServices(channel);

        Task<AuthenticateResponse> AuthenticateAsync(AuthenticateRequest request) =>
            Etcd!.Auth.AuthenticateAsync(request, deadline: DateTime.UtcNow + connectTimeout).ResponseAsync;
    }

    public Endpoint Endpoint { get; }

    /// <summary>
    /// Whether a call can go to another endpoint. A reconnection then ends early: the address of a node that has closed its connection is
    /// often gone, and would take all of the call's time.
    /// </summary>
    public bool HasAlternative { get; init; }

    public CallInvoker Invoker => channel.CreateCallInvoker();

    /// <summary>The calls of client.proto on the store.</summary>
    public Node.Protos.Store.StoreClient Store { get; }

    public ClientNode.ClientNodeClient Node { get; }

    /// <summary>Reads and changes the cluster's voting members.</summary>
    public Acceptors.AcceptorsClient Acceptors { get; }

    public EtcdServices Etcd { get; }

    /// <summary>The calls of <c>paxosctl rescue</c>: disaster recovery after the quorum is lost.</summary>
    public Rescue.RescueClient Rescue { get; }

    public Backups.BackupsClient Backups { get; }

    public Usage.UsageClient Usage { get; }

    public Activity.ActivityClient Activity { get; }

    /// <summary>Whether the endpoint has responded on a connection.</summary>
    public bool IsHandshakeDone => handshake.Task.IsCompleted;

    /// <summary>Completes when the endpoint has responded on a connection, or after the time that a working endpoint needs.</summary>
    public Task WaitForHandshakeAsync(CancellationToken cancellationToken) =>
        Task.WhenAny(handshake.Task, Task.Delay(SocketDialler.AttemptDelay, cancellationToken));

    /// <summary>Makes the handshakes on a connection that carries no call.</summary>
    /// <exception cref="IOException">A handshake failed.</exception>
    /// <exception cref="SocketException">Nothing listens.</exception>
    /// <exception cref="OperationCanceledException">The endpoint did not respond in time.</exception>
    public async Task ProbeAsync(CancellationToken cancellationToken) => await (await ConnectAsync(cancellationToken)).DisposeAsync();

    /// <summary>Makes a call, and repeats it after a new login if the token is rejected: such a call was not executed.</summary>
    public Task<TResult> RunAsync<TResult>(Func<EndpointChannel, CallOptions, Task<TResult>> run, CallOptions options) =>
        Endpoint.Settings.Credentials is { CanLogIn: true } credentials ? RunAsUserAsync(credentials, run, options) : run(this, options);

    /// <summary>Explains a failed call. Without a connection the request was not sent, even if there were connections before.</summary>
    public CallFailure ToCallFailure(RpcException exception) =>
        IsHandshakeDone && exception.Status.DebugException is not HttpRequestException
        {
            HttpRequestError: HttpRequestError.ConnectionError or HttpRequestError.NameResolutionError,
        }
            ? CallFailure.FromException(Endpoint, exception)
            : CallFailure.NotConnected(Endpoint, handshakeError ?? connectError) with { WasClosedByServer = handshakeError is not null };

    /// <summary>
    /// Why the cluster is unavailable, such as <c>does not serve: no majority, …</c>; null if it is available or its state is unknown.
    /// </summary>
    public async Task<string?> ReadServiceProblemAsync()
    {
        try
        {
            var status = await Node.StatusAsync(new(), deadline: DateTime.UtcNow + StatusTimeout);
            return status.Service is { Sentence.Length: > 0 } service && service.State != "Serves"
                ? service.Sentence.TrimEnd('.', ' ')
                : null;
        }
        catch (RpcException)
        {
            // etcd does not know this call, and a hanging node does not respond.
            return null;
        }
    }

    public void Dispose() => channel.Dispose();

    private async Task<TResult> RunAsUserAsync<TResult>(
        Credentials credentials, Func<EndpointChannel, CallOptions, Task<TResult>> run, CallOptions options)
    {
        for (var attempt = 1; ; attempt++)
        {
            var token = credentials.Token;
            try
            {
                return await run(this, options);
            }
            catch (RpcException exception) when (attempt < LoginAttemptsMax && LoginHandler.IsStaleToken(exception.Status.Detail))
            {
                credentials.Forget(token ?? credentials.Token);
            }
        }
    }

    private async ValueTask<Stream> ConnectAsync(CancellationToken cancellationToken)
    {
        using var timeoutSource = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        var reconnectTimeout = ReconnectAllowance + (4 * firstConnectTime);
        timeoutSource.CancelAfter(HasAlternative && reconnectTimeout < connectTimeout ? reconnectTimeout.Value : connectTimeout);
        handshakeError = null;
        var start = TimeProvider.System.GetTimestamp();
        try
        {
            var stream = Endpoint.Settings.Tunnel is { } tunnel
                ? await ShakeHandsAsync(await tunnel($"{Endpoint.Host}:{Endpoint.Port}", timeoutSource.Token), timeoutSource.Token)
                : await DialAsync(timeoutSource.Token);
            firstConnectTime ??= TimeProvider.System.GetElapsedTime(start);
            handshake.TrySetResult();
            return stream;
        }
        catch (Exception exception) when (exception is SocketException or IOException or OperationCanceledException)
        {
            connectError = exception is OperationCanceledException ? null : DescribeError(exception.GetBaseException());
            throw;
        }
    }

    private async Task<Stream> DialAsync(CancellationToken cancellationToken)
    {
        var addresses = await HostResolver.Default.ResolveAsync(Endpoint.Host, cancellationToken);
        return await SocketDialler.ConnectAsync(addresses, Endpoint.Port, AttemptAsync, cancellationToken);

        // Remember a handshake error: it is more informative than "connection refused" from another address of the same host.
        async Task<Stream> AttemptAsync(IPEndPoint target, CancellationToken token)
        {
            try
            {
                return await ShakeHandsAsync(await SocketDialler.OpenAsync(target, localAddress: null, token), token);
            }
            catch (IOException exception)
            {
                handshakeError = exception.Message;
                throw;
            }
        }
    }

    private static string DescribeError(Exception exception) => exception switch
    {
        SocketException { SocketErrorCode: SocketError.HostNotFound or SocketError.NoData } => "there is no host of that name",
        SocketException { SocketErrorCode: SocketError.TryAgain } => "no name server responds",
        _ => exception.Message,
    };

    private async Task<Stream> ShakeHandsAsync(Stream connection, CancellationToken cancellationToken)
    {
        try
        {
            return tls is not null ? await OpenTlsAsync(connection, tls, cancellationToken)
                : await Http2HandshakeStream.OpenAsync(connection, cancellationToken)
                    ?? throw new IOException("it closed the connection at once; perhaps it wants TLS: --tls-folder, --cacert or https://");
        }
        catch
        {
            await connection.DisposeAsync();
            throw;
        }
    }

    private async Task<Stream> OpenTlsAsync(Stream connection, ClientTls client, CancellationToken cancellationToken)
    {
        var stream = new TlsStream(connection);
        try
        {
            await client.AuthenticateAsync(stream, Endpoint.Host, cancellationToken);
            stream.Http2 = await Http2HandshakeStream.OpenAsync(stream, cancellationToken)
                ?? throw new IOException(client.ExplainRefusal());
            return stream;
        }
        catch
        {
            await stream.DisposeAsync();
            throw;
        }
    }

    // SocketsHttpHandler skips its own TLS handshake only if it is given an SslStream. PlaintextStreamFilter then replaces this stream with
    // Http2, which has buffered the server's HTTP/2 preface.
    private sealed class TlsStream(Stream connection) : SslStream(connection)
    {
        public Stream? Http2 { get; set; }
    }
}

/// <summary>The services of etcd's API at one endpoint.</summary>
public sealed class EtcdServices(GrpcChannel channel)
{
    public KV.KVClient Keys { get; } = new(channel);

    public Watch.WatchClient Watches { get; } = new(channel);

    public Lease.LeaseClient Leases { get; } = new(channel);

    public Cluster.ClusterClient Members { get; } = new(channel);

    public Maintenance.MaintenanceClient Maintenance { get; } = new(channel);

    public Auth.AuthClient Auth { get; } = new(channel);
}
