using System.Net;
using Google.Protobuf;
using Grpc.Core;
using Grpc.Net.Client;
using Paxos.Api.Network;
using Paxos.Node.ClientApi.Users;
using Paxos.Node.Protos.Etcd;
using Paxos.Node.Settings;
using Paxos.Replication;
using Paxos.Store;
using Paxos.Store.Codecs;

namespace Paxos.Node.Replication.Source;

/// <summary>A connection to one member of the source, which logs in when it has to. Thread-safe.</summary>
internal sealed class SourceConnection : IDisposable
{
    public const string AuthNotEnabled = "etcdserver: authentication is not enabled";

    /// <summary>The time for a call whose response may have megabytes.</summary>
    public static readonly TimeSpan LongTimeout = TimeSpan.FromSeconds(60);

    private const int MessageBytesMax = 16 << 20;
    private const int WindowBytes = 1 << 20;

    // A little longer than etcd's own limit, so that its reason arrives.
    private static readonly TimeSpan CallTimeout = TimeSpan.FromSeconds(8);

    private readonly ReplicaOptions options;
    private readonly HttpMessageInvoker http;
    private volatile string? token;
    private SourceKind? kind;

    /// <param name="urls">The list that <paramref name="url"/> is from.</param>
    public SourceConnection(string url, string urls, ReplicaOptions options)
    {
        Url = url;
        Urls = urls;
        this.options = options;
        var handler = new SocketsHttpHandler
        {
            SslOptions = SourceCredentials.ReadTls(options),
            ConnectCallback = SocketDialler.ConnectAsync,
            ConnectTimeout = CallTimeout,
            InitialHttp2StreamWindowSize = WindowBytes,
            AllowAutoRedirect = false,
            UseProxy = false,
        };
        http = new HttpMessageInvoker(handler);
        Channel = GrpcChannel.ForAddress(url, new GrpcChannelOptions { HttpHandler = handler, MaxReceiveMessageSize = MessageBytesMax });
        Kv = new KV.KVClient(Channel);
    }

    /// <summary>The lowest key, and also the range end that means no bound.</summary>
    public static ByteString ZeroKey { get; } = ByteString.CopyFrom(0);

    public string Url { get; }

    public string Urls { get; }

    public GrpcChannel Channel { get; }

    public KV.KVClient Kv { get; }

    /// <summary>Known after <see cref="IdentifyAsync"/>.</summary>
    public SourceKind Kind => kind ?? SourceKind.Etcd;

    public bool IsLoggedIn => token is not null;

    /// <summary>A member without a leader fails the call at once, and cancels a watch.</summary>
    public Metadata Headers => token is { } current
        ? [new("hasleader", "true"), new(Credentials.TokenHeader, current)]
        : [new("hasleader", "true")];

    public async Task<TResponse> CallAsync<TResponse>(Func<CallOptions, AsyncUnaryCall<TResponse>> start, TimeSpan? timeout = null)
    {
        try
        {
            return await start(new CallOptions(Headers, DateTime.UtcNow + (timeout ?? CallTimeout)));
        }
        catch (RpcException failure) when (options.PasswordFile is not null && SourceException.IsAboutLogin(failure.Status))
        {
            await LogInAsync();
            return await start(new CallOptions(Headers, DateTime.UtcNow + (timeout ?? CallTimeout)));
        }
    }

    /// <summary>Makes a linearizable read, and checks that the right cluster has responded. It does not read etcd's alarms.</summary>
    public async Task<SourceProbe> IdentifyAsync(SourceIdentity target)
    {
        if (kind != SourceKind.Etcd)
        {
            try
            {
                var (response, result) = await SendAsync<ReplicaResult>(new ReadReplicaState(), target, CallTimeout);
                kind = SourceKind.Paxos;
                return SourceProbe.Of(response.ClusterId, Urls, result) with
                {
                    Learners = response.Learners,
                    Name = SourceException.ToDetail(response.Name),
                };
            }
            catch (RpcException failure) when (failure.StatusCode == StatusCode.Unimplemented)
            {
                kind = kind is null ? await DetectKindAsync() : SourceKind.OlderPaxos;
            }
        }

        var header = await ReadHeaderAsync(target);
        return new SourceProbe(header.ClusterId, header.Revision, Kind, Urls);
    }

    /// <summary>The header of a linearizable read.</summary>
    public async Task<ResponseHeader> ReadHeaderAsync(SourceIdentity target) =>
        Check((await CallAsync(call => Kv.RangeAsync(new RangeRequest { Key = ZeroKey, CountOnly = true }, call))).Header, target);

    /// <summary>Runs an operation at a source of this store.</summary>
    public async Task<TResult> ExchangeAsync<TResult>(Operation operation, SourceIdentity target)
        where TResult : OperationResult => (await SendAsync<TResult>(operation, target, LongTimeout)).Result;

    /// <exception cref="SourceException">The response is from another cluster.</exception>
    public ResponseHeader Check(ResponseHeader? header, SourceIdentity target)
    {
        if (header is not { ClusterId: not 0 })
        {
            throw new InvalidDataException("a response has no cluster id, as from a proxy; give the URLs of the members themselves");
        }

        return target.Check(header.ClusterId, Url) is { } problem ? throw new SourceException(problem) : header;
    }

    /// <summary>Starts a gRPC call whose response the caller parses itself.</summary>
    public async Task<HttpResponseMessage> PostAsync(string path, byte[] body, CancellationToken cancellationToken)
    {
        using var request = new HttpRequestMessage(HttpMethod.Post, Url + path)
        {
            Version = HttpVersion.Version20,
            VersionPolicy = HttpVersionPolicy.RequestVersionExact,
            Content = new ByteArrayContent(body) { Headers = { ContentType = new("application/grpc") } },
        };
        request.Headers.TE.Add(new("trailers"));
        foreach (var header in Headers)
        {
            request.Headers.TryAddWithoutValidation(header.Key, header.Value);
        }

        return await http.SendAsync(request, cancellationToken);
    }

    public void Dispose()
    {
        Channel.Dispose();
        http.Dispose();
    }

    private async Task<(Protos.ReplicaMessage Response, TResult Result)> SendAsync<TResult>(
        Operation operation, SourceIdentity target, TimeSpan timeout)
        where TResult : OperationResult
    {
        var payload = ByteString.CopyFrom(OperationCodec.Encode(operation).Span);
        var request = new Protos.ReplicaMessage { Payload = payload, ClusterId = target.OwnId, ReadsFields = true };
        var response = await CallAsync(call => new Protos.Replica.ReplicaClient(Channel).ExchangeAsync(request, call), timeout);
        var result = OperationResultCodec.Decode(response.Payload.Memory);

        // A cluster that has no data yet has not replaced the source.
        Check(new ResponseHeader { ClusterId = response.ClusterId }, result is FailedResult ? target with { ClusterId = 0 } : target);
        return result is TResult expected
            ? (response, expected)
            : throw new InvalidDataException((result as FailedResult)?.Message ?? $"the response is not a {typeof(TResult).Name}");
    }

    private async Task<SourceKind> DetectKindAsync()
    {
        try
        {
            await CallAsync(call => new Protos.ClientNode.ClientNodeClient(Channel).NodesAsync(new(), call));
            return SourceKind.OlderPaxos;
        }
        catch (RpcException failure) when (failure.StatusCode == StatusCode.Unimplemented)
        {
            return SourceKind.Etcd;
        }
    }

    private async Task LogInAsync()
    {
        var request = new AuthenticateRequest { Name = options.User, Password = SourceCredentials.ReadPassword(options) };
        try
        {
            token = (await new Auth.AuthClient(Channel).AuthenticateAsync(request, deadline: DateTime.UtcNow + CallTimeout)).Token;
        }
        catch (RpcException failure) when (failure.Status.Detail == AuthNotEnabled)
        {
            token = null;
        }
        catch (RpcException failure) when (SourceException.IsAboutLogin(failure.Status) && request.Password != request.Password?.Trim())
        {
            var hint = "the password in replica-password-file begins or ends with white space, which counts as part of it";
            throw new RpcException(new Status(failure.StatusCode, $"{failure.Status.Detail}; {hint}"));
        }
    }
}
