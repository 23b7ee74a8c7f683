using System.Buffers.Binary;
using System.Text;
using Google.Protobuf;
using Google.Protobuf.Reflection;
using Grpc.Core;
using Paxos.Node.Protos.Etcd;
using Lock = Paxos.Node.Protos.Etcd.Lock;

namespace Paxos.Node.Tests.Processes.SmallRequests;

/// <summary>A request, and what is known of its response.</summary>
/// <param name="BytesMin">The keys and values that a whole response has at least.</param>
/// <param name="Check">Asserts that the messages of a response are right.</param>
internal sealed record Call(MethodDescriptor Method, IMessage Request, long BytesMin, Action<IReadOnlyList<IMessage>> Check)
{
    private static readonly MethodDescriptor[] Methods =
    [
        .. new[]
        {
            KV.Descriptor, Watch.Descriptor, Lease.Descriptor, Maintenance.Descriptor, Cluster.Descriptor, Auth.Descriptor,
            Lock.Descriptor, Election.Descriptor, Protos.Store.Descriptor, Protos.ClientNode.Descriptor, Protos.Usage.Descriptor,
        }.SelectMany(service => service.Methods),
    ];

    /// <summary>The key that a transaction puts, which shows whether and when it was executed.</summary>
    public ByteString? Marker { get; init; }

    /// <summary>An error that is a right answer, such as for a lease that another caller has revoked.</summary>
    public StatusCode Accepted { get; init; }

    /// <summary>Whether the response does not end, so that the caller leaves when it has <see cref="BytesMin"/>.</summary>
    public bool IsEndless { get; init; }

    /// <summary>What the caller sends after an answer.</summary>
    public Func<IMessage, Call>? Then { get; init; }

    /// <summary>Null where etcd's gateway has none.</summary>
    public string? JsonPath => Method.Service.File.Package == "paxos.v1" ? null : Method.Name switch
    {
        "RangeStream" => null,
        "Compact" => "kv/compaction",
        "Watch" => "watch",
        "MemberList" => "cluster/member/list",
        "AuthStatus" => "auth/status",
        var name when Method.Service == Lease.Descriptor => $"lease/{name["Lease".Length..]}".ToLowerInvariant(),
        var name => $"{Method.Service.Name}/{name}".ToLowerInvariant(),
    };

    /// <summary>A call of the method that has these types of request and response.</summary>
    public static Call Of<TResponse>(IMessage request, long bytesMin = 0, Action<TResponse>? check = null) =>
        OfStream<TResponse>(request, bytesMin, responses => check?.Invoke(Assert.Single(responses)));

    public static Call OfStream<TResponse>(IMessage request, long bytesMin, Action<IReadOnlyList<TResponse>> check) => new(
        Methods.First(method => method.InputType == request.Descriptor && method.OutputType.ClrType == typeof(TResponse)),
        request,
        bytesMin,
        responses => check([.. responses.Cast<TResponse>()]));

    public HttpRequestMessage Encode(string endpoint, bool asJson)
    {
        var path = asJson ? $"v3/{JsonPath}" : $"{Method.Service.FullName}/{Method.Name}";
        var body = asJson ? Encoding.UTF8.GetBytes(JsonFormatter.Default.Format(Request)) : [0, 0, 0, 0, 0, .. Request.ToByteArray()];
        if (!asJson)
        {
            BinaryPrimitives.WriteInt32BigEndian(body.AsSpan(1), body.Length - ResponseReader.PrefixBytes);
        }

        return new(HttpMethod.Post, $"http://{endpoint}/{path}")
        {
            Content = new ByteArrayContent(body) { Headers = { ContentType = new(asJson ? "application/json" : "application/grpc") } },
            Version = asJson ? System.Net.HttpVersion.Version11 : System.Net.HttpVersion.Version20,
            VersionPolicy = HttpVersionPolicy.RequestVersionExact,
        };
    }
}
