using Google.Protobuf;
using Google.Protobuf.Reflection;
using Grpc.Core;
using Grpc.Net.Client;
using Paxos.Node.Protos.Etcd;

namespace Paxos.Etcd.Tests.Differential;

/// <summary>One connection to a server, through our own generated client.</summary>
internal sealed class EtcdConnection : IEtcdEndpoint, IDisposable
{
    private static readonly ILookup<MessageDescriptor, MethodDescriptor> Methods =
        KV.Descriptor.File.Services.SelectMany(service => service.Methods).ToLookup(method => method.InputType);

    private readonly GrpcChannel channel;
    private readonly Lease.LeaseClient leases;
    private AsyncDuplexStreamingCall<LeaseKeepAliveRequest, LeaseKeepAliveResponse>? renewals;

    /// <summary>Connects with the first request.</summary>
    /// <param name="endpoint">host:port.</param>
    public EtcdConnection(string endpoint)
    {
        channel = GrpcChannel.ForAddress(
            $"http://{endpoint}",
            new GrpcChannelOptions { HttpHandler = new SocketsHttpHandler { UseProxy = false }, DisposeHttpClient = true });
        leases = new Lease.LeaseClient(channel);
    }

    /// <summary>Sent with each call; a login sets it.</summary>
    public string? Token
    {
        get;
        set
        {
            field = value;
            renewals?.Dispose();
            renewals = null;
        }
    }

    private Metadata Headers => Token is null ? [] : [new("token", Token)];

    /// <inheritdoc/>
    public async Task<Answer> SendAsync(IMessage request)
    {
        try
        {
            return Comparable.ToAnswer(await CallAsync(request));
        }
        catch (RpcException exception)
        {
            return new Answer($"{exception.StatusCode}: {exception.Status.Detail}", IsError: true, Revision: 0);
        }
    }

    /// <summary>Opens a stream of watches.</summary>
    public WatchStream OpenWatches() => new(new Watch.WatchClient(channel).Watch(Headers));

    /// <inheritdoc/>
    public void Dispose()
    {
        renewals?.Dispose();
        channel.Dispose();
    }

    /// <exception cref="RpcException">The request is refused.</exception>
    public async Task<IMessage> CallAsync(IMessage request) => request switch
    {
        LeaseKeepAliveRequest renewal => await RenewAsync(renewal),
        WatchCreateRequest watch => await BeginWatchAsync(watch),
        _ => await CallAsync(Methods[request.Descriptor].First(method => !method.IsServerStreaming), request),
    };

    private async Task<IMessage> CallAsync(MethodDescriptor descriptor, IMessage request)
    {
        var marshaller = Marshallers.Create<IMessage>(message => message.ToByteArray(), descriptor.OutputType.Parser.ParseFrom);
        var method = new Method<IMessage, IMessage>(MethodType.Unary, descriptor.Service.FullName, descriptor.Name, marshaller, marshaller);
        var options = new CallOptions(Headers, DateTime.UtcNow + TimeLimits.Response);
        var response = await channel.CreateCallInvoker().AsyncUnaryCall(method, null, options, request);
        if (response is AuthenticateResponse login)
        {
            (Token, login.Token) = (login.Token, string.Empty);
        }

        return response;
    }

    // Only whether the watch is accepted.
    private async Task<WatchResponse> BeginWatchAsync(WatchCreateRequest watch)
    {
        using var call = new Watch.WatchClient(channel).Watch(Headers, DateTime.UtcNow + TimeLimits.Response);
        await call.RequestStream.WriteAsync(new WatchRequest { CreateRequest = watch });
        await call.ResponseStream.MoveNext(CancellationToken.None);
        var response = call.ResponseStream.Current;
        return response.Canceled && response.CancelReason.Split(["rpc error: code = ", " desc = "], default) is ["", var code, var text]
            ? throw new RpcException(new Status(Enum.Parse<StatusCode>(code), text))
            : response;
    }

    private async Task<LeaseKeepAliveResponse> RenewAsync(LeaseKeepAliveRequest renewal)
    {
        renewals ??= leases.LeaseKeepAlive(Headers);
        await renewals.RequestStream.WriteAsync(renewal);
        return await renewals.ResponseStream.MoveNext(CancellationToken.None).WaitAsync(TimeLimits.Response)
            ? renewals.ResponseStream.Current
            : throw new InvalidOperationException("The server ended the stream of renewals.");
    }
}
