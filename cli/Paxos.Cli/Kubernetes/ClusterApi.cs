using System.Net;
using System.Net.WebSockets;
using System.Text.Json.Nodes;
using k8s.Models;
using Paxos.Administration.Failures;
using Paxos.Api.Text;
using Paxos.Deployment.Resource;
using Paxos.Kubernetes;

namespace Paxos.Cli.Kubernetes;

/// <summary>The Kubernetes API client of paxosctl's operator commands.</summary>
internal sealed class ClusterApi : IDisposable
{
    /// <summary>The name under which this program owns the fields that it writes.</summary>
    public const string FieldManager = "paxosctl";
    private const string PageSize = "500";

    /// <summary>The maximum number of pages read for one list; ten times what a real cluster needs.</summary>
    private const int PagesMax = 20;

    private readonly k8s.Kubernetes connection;
    private readonly KubernetesApi api;

    /// <summary>Prepares the connection without using it.</summary>
    /// <param name="timeout">The longest time for one request.</param>
    /// <exception cref="CommandFailure">Usage: the kubeconfig has an invalid address or certificate.</exception>
    public ClusterApi(ApiTarget target, TimeSpan timeout)
    {
        Target = target;
        try
        {
            connection = new k8s.Kubernetes(target.Connection);
        }
        catch (Exception failure) when (failure is UriFormatException or System.Security.Cryptography.CryptographicException)
        {
            throw CommandFailure.Usage($"The kubeconfig has an invalid address or certificate for {target}: {failure.Message}");
        }

        api = new KubernetesApi(connection, TimeProvider.System)
        {
            UserAgent = FieldManager,
            Timeout = timeout,
            ServerName = target.Connection.TlsServerName,
        };
    }

    /// <summary>The resource PaxosCluster.</summary>
    public static EntityType Clusters { get; } =
        new(PaxosCluster.Group, PaxosCluster.Version, PaxosCluster.KindName, "paxosclusters");

    public ApiTarget Target { get; }

    /// <exception cref="ApiServerException">The request failed.</exception>
    public Task<JsonObject> GetAsync(EntityType type, string? @namespace, string name, CancellationToken cancellationToken) =>
        api.SendAsync(new ApiRequest(HttpMethod.Get, type, type.ObjectPath(@namespace, name)), cancellationToken);

    /// <summary>Reads a document that is not an object, such as the server's version.</summary>
    /// <exception cref="ApiServerException">The request failed.</exception>
    public Task<JsonObject> GetAsync(string path, CancellationToken cancellationToken) =>
        api.SendAsync(new ApiRequest(HttpMethod.Get, new EntityType("", "", "", path), path), cancellationToken);

    /// <summary>Returns the values of a Secret in the target's namespace; a binary value is empty.</summary>
    /// <exception cref="ApiServerException">The request failed.</exception>
    public async Task<Dictionary<string, string>> ReadSecretAsync(string name, CancellationToken cancellationToken)
    {
        var secret = await GetAsync(new EntityType("", "v1", "Secret", "secrets"), Target.Namespace, name, cancellationToken);
        return (secret["data"] as JsonObject ?? []).ToDictionary(
            pair => pair.Key,
            pair => TextFile.TryRead(Convert.FromBase64String((string?)pair.Value ?? ""), out var text, out _) ? text : "");
    }

    /// <summary>Merges changes into an object in the target's namespace, and returns the object.</summary>
    /// <exception cref="ApiServerException">The request failed.</exception>
    public Task<JsonObject> MergeAsync(EntityType type, string name, JsonObject changes, CancellationToken cancellationToken) =>
        api.SendAsync(
            new ApiRequest(HttpMethod.Patch, type, type.ObjectPath(Target.Namespace, name))
            {
                Query = [("fieldManager", FieldManager)],
                Body = changes,
                ContentType = KubernetesApi.MergePatch,
            },
            cancellationToken);

    /// <param name="namespace">Null for all namespaces.</param>
    /// <param name="labels">A label selector; null for all.</param>
    /// <param name="fields">A field selector; null for all.</param>
    /// <exception cref="ApiServerException">The request failed.</exception>
    public async Task<IReadOnlyList<JsonObject>> ListAsync(
        EntityType type, string? @namespace, string? labels, string? fields, CancellationToken cancellationToken)
    {
        var items = new List<JsonObject>();
        string? continueToken = null;
        for (var page = 0; page < PagesMax; page++)
        {
            var response = await api.SendAsync(
                new ApiRequest(HttpMethod.Get, type, type.CollectionPath(@namespace))
                {
                    Query = [("limit", PageSize), ("labelSelector", labels), ("fieldSelector", fields), ("continue", continueToken)],
                },
                cancellationToken);
            foreach (var item in (response["items"] as JsonArray ?? []).OfType<JsonObject>())
            {
                // In lists of built-in kinds the items have no kind of their own.
                item["apiVersion"] ??= type.GroupVersion;
                item["kind"] ??= type.Kind;
                items.Add(item);
            }

            continueToken = (string?)response["metadata"]?["continue"];
            if (string.IsNullOrEmpty(continueToken))
            {
                break;
            }
        }

        return items;
    }

    /// <summary>
    /// Reads a pod's subresource as text, such as its log or a proxied status page. <c>IsTruncated</c> is true if the text was truncated at
    /// <paramref name="bytesMax"/>.
    /// </summary>
    /// <param name="pod">The pod's name, followed by a colon and a port for a web page.</param>
    /// <param name="subresource">Such as <c>log</c>.</param>
    /// <exception cref="ApiServerException">The request failed.</exception>
    public Task<(string Text, bool IsTruncated)> PodTextAsync(
        string @namespace,
        string pod,
        string subresource,
        IReadOnlyList<(string Name, string? Value)> query,
        int bytesMax,
        (string Name, string Value)? header,
        CancellationToken cancellationToken)
    {
        var type = EntityType.Of<V1Pod>();
        var path = $"{type.ObjectPath(@namespace, pod)}/{subresource}";
        var request = new ApiRequest(HttpMethod.Get, type, path) { Query = query, Header = header };
        return api.ReadTextAsync(request, bytesMax, cancellationToken);
    }

    /// <summary>Reads a page of a pod through a <see cref="PodTunnel"/>; null if that fails. Only the API server is verified.</summary>
    public async Task<string?> TryReadPageAsync(
        string pod, Uri page, int bytesMax, (string Name, string Value)? header, CancellationToken cancellationToken)
    {
        using var handler = new SocketsHttpHandler
        {
            UseProxy = false,
#pragma warning disable CA5359 // The API server's own proxy does not verify a pod either.
            SslOptions = { RemoteCertificateValidationCallback = (_, _, _, _) => true },
#pragma warning restore CA5359
            ConnectCallback = async (_, token) => await PodTunnel.OpenAsync(connection, Target, pod, page.Port, token),
        };
        using var http = new HttpClient(handler) { Timeout = api.Timeout, MaxResponseContentBufferSize = bytesMax };
        if (header is var (name, value))
        {
            http.DefaultRequestHeaders.Add(name, value);
        }

        try
        {
            return await http.GetStringAsync(page, cancellationToken);
        }
        catch (Exception failure) when (!cancellationToken.IsCancellationRequested
            && failure is HttpRequestException or WebSocketException or OperationCanceledException)
        {
            return null;
        }
    }

    /// <summary>Explains a failed request to the user.</summary>
    /// <param name="action">The request, such as <c>to read paxosclusters in namespace 'prod'</c>.</param>
    public CommandFailure ToCommandFailure(ApiServerException failure, string action)
    {
        var detail = failure.Detail.TrimEnd('.');
        return failure.Code switch
        {
            null => CommandFailure.Unreachable($"{Target} cannot be reached: {detail}."),
            HttpStatusCode.Unauthorized => CommandFailure.Rejected($"{Target} does not accept these credentials: {detail}."),
            HttpStatusCode.Forbidden => CommandFailure.Rejected($"{Target} denies permission {action}: {detail}."),
            _ => CommandFailure.Rejected($"{Target} refused the request {action}: {(int)failure.Code} {detail}."),
        };
    }

    public void Dispose() => connection.Dispose();
}
