using System.Net;
using Paxos.Node.Tests.ClientApi.Etcd;
using Paxos.Serving.Messages;

namespace Paxos.Parsers.Tests.Targets;

/// <summary>A parser behind a client port on loopback. Each call meets an empty store, so that an input alone repeats a failure.</summary>
internal abstract class PortTarget : ParserTarget
{
    private readonly EtcdPort port = Wait(EtcdPort.StartAsync());
    private readonly HttpClient http = new(new SocketsHttpHandler { UseProxy = false });
    private StoreRole store = new();
    private List<string> writes = [];

    protected PortTarget() => port.Role.Instead = (request, _) =>
    {
        if (request.Kind == RequestKind.Write)
        {
            writes.Add(Convert.ToHexString(request.Operation.Span));
        }

        return store.Take(request).FirstOrDefault();
    };

    public override void Dispose()
    {
        http.Dispose();
        port.DisposeAsync().AsTask().Wait();
        base.Dispose();
    }

    protected PortResponse Post(string path, string contentType, byte[] body) => Wait(PostAsync(path, contentType, body));

    // The fuzzer calls a target synchronously.
    private static TResult Wait<TResult>(Task<TResult> task) => task.GetAwaiter().GetResult();

    private async Task<PortResponse> PostAsync(string path, string contentType, byte[] body)
    {
        store = new StoreRole();
        writes = [];
        using var request = new HttpRequestMessage(HttpMethod.Post, port.Address + path)
        {
            Version = HttpVersion.Version20,
            VersionPolicy = HttpVersionPolicy.RequestVersionExact,
            Content = new ByteArrayContent(body) { Headers = { { "content-type", contentType } } },
        };
        using var response = await http.SendAsync(request);
        var headers = response.Headers.Concat(response.TrailingHeaders).ToLookup(header => header.Key, header => header.Value.Single());
        return new PortResponse(
            response.StatusCode,
            headers["grpc-status"].SingleOrDefault(),
            headers["grpc-message"].SingleOrDefault(),
            await response.Content.ReadAsByteArrayAsync(),
            writes);
    }
}

/// <param name="Writes">The operations that have reached the store as writes, in hexadecimal.</param>
internal sealed record PortResponse(
    HttpStatusCode Http, string? GrpcStatus, string? GrpcMessage, byte[] Body, IReadOnlyList<string> Writes);
