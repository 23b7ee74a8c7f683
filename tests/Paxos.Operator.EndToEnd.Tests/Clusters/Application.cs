using System.Text;
using System.Text.Json.Nodes;
using Google.Protobuf;
using Grpc.Core;
using Paxos.Administration.Security;
using Paxos.Node.Protos.Etcd;
using Paxos.Processes;

namespace Paxos.Operator.EndToEnd.Tests.Clusters;

/// <summary>What an application does with a cluster's Secrets.</summary>
internal static class Application
{
    /// <summary>Returns the values of a Secret; none if it does not exist.</summary>
    public static async Task<Dictionary<string, string>> SecretAsync(this TestCluster cluster, string name)
    {
        var (code, text) = await cluster.TryKubectlAsync(null, "get", "secret", name, "-o", "json");
        return code != 0 ? [] : JsonNode.Parse(text)!["data"]!.AsObject()
            .ToDictionary(value => value.Key, value => Encoding.UTF8.GetString(Convert.FromBase64String((string?)value.Value ?? "")));
    }

    public static Task GiveSecretAsync(this TestCluster cluster, string name, params (string Key, string Text)[] values)
    {
        var data = values.Select(value => $"{value.Key}: \"{Convert.ToBase64String(Encoding.UTF8.GetBytes(value.Text))}\"");
        return cluster.ApplyAsync($"apiVersion: v1\nkind: Secret\nmetadata: {{name: {name}}}\ndata: {{{string.Join(", ", data)}}}");
    }

    /// <summary>Loads the CAs of a Secret, and its certificate if it has one. The server must have the name of the service.</summary>
    public static async Task<ClientTls> LoadAsync(this TestCluster cluster, string secret)
    {
        var files = await cluster.SecretAsync(secret);
        return ClientTls.FromPem(
            files["ca.crt"],
            files.TryGetValue("tls.crt", out var certificate) ? new(certificate, files["tls.key"]) : null,
            $"{cluster.Name}-client.{cluster.Namespace}.svc");
    }

    /// <summary>Writes a key on a new connection.</summary>
    /// <returns><c>OK</c>, the text of a refusal by the store, or <c>no connection</c>.</returns>
    public static async Task<string> PutAsync(
        this TestCluster cluster, ClientTls? tls, string key, string? user = null, string password = "")
    {
        var address = (await cluster.PodsAsync())
            .First(pod => pod.IsClient && pod.Name.StartsWith($"{cluster.Name}-", StringComparison.Ordinal)).Address;
        using var client = new StoreClient(address, 6001, StoreClient.LongTimeout, tls);
        var options = new CallOptions([], DateTime.UtcNow + TimeSpan.FromMinutes(1));
        try
        {
            if (user is not null)
            {
                var auth = new Auth.AuthClient(client.Channel);
                options.Headers!.Add("token", (await auth.AuthenticateAsync(new() { Name = user, Password = password }, options)).Token);
            }

            await new KV.KVClient(client.Channel).PutAsync(new() { Key = ByteString.CopyFromUtf8(key) }, options);
            return "OK";
        }
        catch (RpcException failure)
        {
            return failure.Status.DebugException is null ? failure.Status.Detail : "no connection";
        }
    }
}
