using System.Reflection;
using System.Text.RegularExpressions;
using Google.Protobuf;
using Google.Protobuf.Reflection;
using Paxos.Node.Observability.Pages;

namespace Paxos.Operator.Tests.Strangers;

/// <summary>What a stranger asks for. Methods come from the protos and pages from the node's table, so new ones are tried too.</summary>
internal static partial class Requests
{
    // In base64: the whole range of keys, and the key "x".
    private const string AllKeys = """ "key": "AA==", "range_end": "AA==" """;
    private const string OwnKey = """ "key": "eA==" """;
    private const string Leader = $$""" "leader": { {{OwnKey}} } """;

    /// <summary>The fields of requests that an open store would refuse if they were empty.</summary>
    private static readonly Dictionary<string, string> Fields = new()
    {
        ["KV/Range"] = AllKeys,
        ["KV/RangeStream"] = AllKeys,
        ["KV/Put"] = OwnKey,
        ["KV/DeleteRange"] = OwnKey,
        ["KV/Txn"] = $$""" "success": [{"request_range": { {{AllKeys}} } }] """,
        ["Watch/Watch"] = $$""" "create_request": { {{AllKeys}}, "start_revision": 1 } """,
        ["Store/Range"] = OwnKey,
        ["Store/Put"] = OwnKey,
        ["Store/DeleteRange"] = OwnKey,
        ["Store/CompareAndSet"] = OwnKey,
        ["Usage/ListVersions"] = OwnKey,
        ["Lock/Unlock"] = OwnKey,
        ["Election/Proclaim"] = Leader,
        ["Election/Resign"] = Leader,
        ["Cluster/MemberAdd"] = $""" "peerURLs": ["http://{Site.StrangersAddress}:7001"], "isLearner": true """,
        ["Acceptors/ChangeAcceptors"] = """ "names": ["guest"], "dry_run": true """,
        ["Auth/Authenticate"] = """ "name": "root" """,
        ["Auth/UserAdd"] = """ "name": "root", "password": "stranger" """,
        ["Auth/UserChangePassword"] = """ "name": "root", "password": "stranger" """,
        ["Auth/UserGrantRole"] = """ "user": "root", "role": "root" """,
        ["Auth/RoleAdd"] = """ "name": "root" """,
    };

    public static IReadOnlyList<MethodDescriptor> Methods { get; } =
    [
        .. typeof(Node.Protos.Peer).Assembly.GetTypes()
            .Select(type => type.GetProperty("Descriptor", BindingFlags.Public | BindingFlags.Static)?.GetValue(null))
            .OfType<ServiceDescriptor>()
            .SelectMany(service => service.Methods),
    ];

    /// <summary>The JSON gateway shares its rules with gRPC, so one path of each kind shows that it has them.</summary>
    public static IReadOnlyDictionary<string, string> Gateway { get; } = new Dictionary<string, string>
    {
        ["/v3/kv/range"] = JsonOf("KV/Range"),
        ["/v3beta/kv/range"] = JsonOf("KV/Range"),
        ["/v3/watch"] = JsonOf("Watch/Watch"),
        ["/v3/maintenance/snapshot"] = "{}",
        ["/v3/kv/put"] = JsonOf("KV/Put"),
        ["/v3/auth/role/add"] = """{"name": "guest"}""",
    };

    public static IEnumerable<string> Pages(string node) =>
        RouteRules.ByPattern.Keys.Select(pattern => OptionalPart().Replace(pattern.Replace("{name}", node, StringComparison.Ordinal), ""))
            .Distinct();

    public static MethodDescriptor Find(string name) => Methods.Single(method => NameOf(method) == name);

    public static string NameOf(MethodDescriptor method) => $"{method.Service.Name}/{method.Name}";

    /// <summary>One message with gRPC's prefix, which has a length below 256.</summary>
    public static HttpContent ContentOf(MethodDescriptor method)
    {
        var message = JsonParser.Default.Parse(JsonOf(NameOf(method)), method.InputType).ToByteArray();
        return new ByteArrayContent([0, 0, 0, 0, checked((byte)message.Length), .. message])
        {
            Headers = { ContentType = new("application/grpc") },
        };
    }

    private static string JsonOf(string method) => $"{{{Fields.GetValueOrDefault(method)}}}";

    [GeneratedRegex(@"\{.*\}")]
    private static partial Regex OptionalPart();
}
