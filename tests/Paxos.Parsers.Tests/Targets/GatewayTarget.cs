using System.Net;
using System.Text;
using System.Text.Json.Nodes;
using Grpc.Core;
using Paxos.Node.ClientApi;
using Paxos.Parsers.Tests.Inputs;

namespace Paxos.Parsers.Tests.Targets;

/// <summary>
/// The body of a request to the JSON gateway; the first byte chooses the path. The response must be JSON, and an error must blame the
/// caller and say why.
/// </summary>
internal sealed class GatewayTarget : PortTarget
{
    private static readonly string[] Paths =
        ["kv/range", "kv/put", "kv/deleterange", "kv/txn", "lease/grant", "lease/timetolive", "lease/keepalive", "kv/compaction"];

    public override IReadOnlyList<byte[]> Samples { get; } =
    [
        .. ProtoMessages.KvSamples.Select(request =>
            Sample($"kv/{request.Descriptor.Name[..^"Request".Length].ToLowerInvariant()}", JsonMessages.Format(request))),
        Sample("lease/grant", """{"TTL": 60, "ID": 9007199254740993}"""),
        Sample("lease/timetolive", """{"ID": "7", "keys": true, "newer": [{"field": null}, 1.5e3, "\u00e9"]}"""),
        Sample("lease/keepalive", """{"ID": 7} {"ID": "8"}"""),
    ];

    protected override bool Read(byte[] input)
    {
        if (input is not [var choice, .. var body])
        {
            return false;
        }

        var response = Post($"/v3/{Paths[choice % Paths.Length]}", "application/json", body);
        var lines = Encoding.UTF8.GetString(response.Body).Split('\n', StringSplitOptions.RemoveEmptyEntries)
            .Select(line => JsonNode.Parse(line, documentOptions: new() { MaxDepth = 1_000 })!).ToList();

        Assert.True(response.Http < HttpStatusCode.InternalServerError, $"{response.Http}: {lines.LastOrDefault()}");
        if (lines is not [.., { } last] || last["error"] is not { } error)
        {
            Assert.Equal(HttpStatusCode.OK, response.Http);
            return true;
        }

        // A stream has its status within "error", and a response beside it.
        var status = error is JsonObject ? error : last;
        Assert.DoesNotContain((StatusCode)(int)status["code"]!, (StatusCode[])[StatusCode.OK, StatusCode.Unknown, StatusCode.Internal]);
        Assert.NotEmpty((string)status["message"]!);
        return false;
    }

    private static byte[] Sample(string path, string json) => [(byte)Array.IndexOf(Paths, path), .. Encoding.UTF8.GetBytes(json)];
}
