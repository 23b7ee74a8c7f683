using System.Text.Json.Nodes;
using Google.Protobuf;
using Grpc.Core;
using Paxos.Node.Protos.Etcd;

namespace Paxos.Etcd.Tests.Differential;

/// <summary>Puts requests to a server's JSON gateway, each in a form that is drawn.</summary>
internal sealed class JsonConnection(string endpoint, JsonForms forms) : IEtcdEndpoint, IDisposable
{
    private readonly HttpClient http = new(new SocketsHttpHandler { UseProxy = false }) { Timeout = TimeLimits.Response };

    /// <inheritdoc/>
    public async Task<Answer> SendAsync(IMessage request)
    {
        var (path, type) = request switch
        {
            RangeRequest => ("kv/range", RangeResponse.Descriptor),
            PutRequest => ("kv/put", PutResponse.Descriptor),
            DeleteRangeRequest => ("kv/deleterange", DeleteRangeResponse.Descriptor),
            TxnRequest => ("kv/txn", TxnResponse.Descriptor),
            CompactionRequest => ("kv/compaction", CompactionResponse.Descriptor),
            LeaseGrantRequest => ("lease/grant", LeaseGrantResponse.Descriptor),
            LeaseRevokeRequest => ("lease/revoke", LeaseRevokeResponse.Descriptor),
            LeaseKeepAliveRequest => ("lease/keepalive", LeaseKeepAliveResponse.Descriptor),
            LeaseTimeToLiveRequest => ("lease/timetolive", LeaseTimeToLiveResponse.Descriptor),
            LeaseLeasesRequest => ("lease/leases", LeaseLeasesResponse.Descriptor),
            _ => throw new NotSupportedException($"{request.Descriptor.Name} has no path here."),
        };
        using var body = new StringContent(forms.Write(request));
        using var response = await http.PostAsync(new Uri($"http://{endpoint}/v3/{path}"), body);
        var json = JsonNode.Parse(await response.Content.ReadAsStringAsync())!;
        return response.IsSuccessStatusCode
            ? Comparable.ToAnswer(JsonParser.Default.Parse((json["result"] ?? json).ToJsonString(), type))
            : new Answer($"{(StatusCode?)(int?)json["code"]}: {json["message"] ?? json}", IsError: true, Revision: 0);
    }

    /// <inheritdoc/>
    public void Dispose() => http.Dispose();
}
