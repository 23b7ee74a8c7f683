using System.Net;
using System.Net.Http.Headers;
using System.Security.Authentication;
using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;
using k8s;
using k8s.Exceptions;

namespace Paxos.Kubernetes;

/// <summary>
/// Sends requests to the API server, as JSON. It uses the connection, TLS and authentication of <see cref="k8s.Kubernetes"/>, but not that
/// class's thousand methods: the same few methods here serve all kinds, support field managers, bookmarks and versions, and dispose
/// streams.
/// </summary>
public sealed class KubernetesApi(k8s.Kubernetes connection, TimeProvider time)
{
    /// <summary>The media type of server-side apply.</summary>
    public const string ApplyPatch = "application/apply-patch+yaml";

    public const string MergePatch = "application/merge-patch+json";

    private const string Json = "application/json";
    private const string AnyType = "*/*";

    /// <summary>The name of the program, which the server logs.</summary>
    public required string UserAgent { get; init; }

    public required TimeSpan Timeout { get; init; }

    /// <summary>The name that the server's certificate must have; null for that of its address.</summary>
    public string? ServerName { get; init; }

    /// <summary>Called for each response.</summary>
    public Action<ApiRequest, HttpStatusCode> ResponseReceived { get; init; } = (_, _) => { };

    /// <summary>Sends a request and returns the body of the response.</summary>
    /// <exception cref="ApiServerException">The server rejected the request, or did not respond in time.</exception>
    public Task<JsonObject> SendAsync(ApiRequest request, CancellationToken cancellationToken) => SendWithTimeoutAsync(
        request,
        Json,
        async (content, token) =>
            await JsonNode.ParseAsync(await content.ReadAsStreamAsync(token), cancellationToken: token) as JsonObject
                ?? throw ApiServerException.NoResponse(request.ToString(), "the response is not an object", null),
        cancellationToken);

    /// <summary>Like <see cref="SendAsync"/>, but returns null if the object does not exist.</summary>
    public async Task<JsonObject?> SendUnlessMissingAsync(ApiRequest request, CancellationToken cancellationToken)
    {
        try
        {
            return await SendAsync(request, cancellationToken);
        }
        catch (ApiServerException e) when (e.IsNotFound)
        {
            return null;
        }
    }

    /// <summary>
    /// Sends a request and deserializes the response directly, without a tree of nodes, which would take many times the memory of the text.
    /// </summary>
    /// <exception cref="ApiServerException">The server rejected the request, or did not respond in time.</exception>
    public Task<TResponse> ReadAsync<TResponse>(ApiRequest request, CancellationToken cancellationToken) => SendWithTimeoutAsync(
        request,
        Json,
        async (content, token) =>
        {
            // KubernetesJson reads only what the stream has already received.
            await content.LoadIntoBufferAsync(token);
            return KubernetesJson.Deserialize<TResponse>(await content.ReadAsStreamAsync(token));
        },
        cancellationToken);

    /// <summary>Sends a request for plain text, such as a log.</summary>
    /// <returns>The text, and whether it was truncated.</returns>
    /// <exception cref="ApiServerException">The server rejected the request, or did not respond in time.</exception>
    public Task<(string Text, bool IsTruncated)> ReadTextAsync(ApiRequest request, int bytesMax, CancellationToken cancellationToken) =>
        SendWithTimeoutAsync(
            request,
            AnyType,
            async (content, token) =>
            {
                await using var stream = await content.ReadAsStreamAsync(token);
                var buffer = new byte[bytesMax + 1];
                var length = await stream.ReadAtLeastAsync(buffer, buffer.Length, throwOnEndOfStream: false, token);
                return (Encoding.UTF8.GetString(buffer, 0, Math.Min(length, bytesMax)), length > bytesMax);
            },
            cancellationToken);

    /// <summary>Sends a request for a stream without a timeout. The caller disposes the response.</summary>
    /// <exception cref="ApiServerException">The server rejected the request, or did not respond.</exception>
    public async Task<HttpResponseMessage> OpenAsync(ApiRequest request, CancellationToken cancellationToken)
    {
        try
        {
            return await SendMessageAsync(request, Json, cancellationToken);
        }
        catch (Exception e) when (e is HttpRequestException or KubeConfigException)
        {
            throw ApiServerException.NoResponse(request.ToString(), Explain(e), e);
        }
    }

    private async Task<TResult> SendWithTimeoutAsync<TResult>(
        ApiRequest request,
        string acceptType,
        Func<HttpContent, CancellationToken, Task<TResult>> read,
        CancellationToken cancellationToken)
    {
        using var timeout = new CancellationTokenSource(Timeout, time);
        using var linked = CancellationTokenSource.CreateLinkedTokenSource(timeout.Token, cancellationToken);
        try
        {
            using var response = await SendMessageAsync(request, acceptType, linked.Token);
            return await read(response.Content, linked.Token);
        }
        catch (OperationCanceledException e) when (!cancellationToken.IsCancellationRequested)
        {
            throw ApiServerException.NoResponse(request.ToString(), $"no response within {Timeout.TotalSeconds} s", e);
        }
        catch (Exception e) when (e is HttpRequestException or IOException or JsonException or KubeConfigException)
        {
            throw ApiServerException.NoResponse(request.ToString(), Explain(e), e);
        }
    }

    // Only the inner exception says that a certificate is not trusted.
    private static string Explain(Exception e) => e.InnerException is AuthenticationException tls ? tls.Message : e.Message;

    private async Task<HttpResponseMessage> SendMessageAsync(ApiRequest request, string acceptType, CancellationToken cancellationToken)
    {
        using var message = new HttpRequestMessage(request.Method, new Uri(connection.BaseUri, request.PathAndQuery));
        message.Version = HttpVersion.Version20;

        // The TLS handshake checks the server's certificate for this name.
        message.Headers.Host = string.IsNullOrEmpty(ServerName) ? null : ServerName;
        message.Headers.Accept.Add(new MediaTypeWithQualityHeaderValue(acceptType));
        message.Headers.UserAgent.Add(new ProductInfoHeaderValue(UserAgent, null));
        if (request.Header is var (name, value))
        {
            message.Headers.Add(name, value);
        }

        if (request.Body is { } body)
        {
            message.Content = new StringContent(body.ToJsonString(), Encoding.UTF8);
            message.Content.Headers.ContentType = new MediaTypeHeaderValue(request.ContentType ?? Json);
        }

        if (connection.Credentials is { } credentials)
        {
            await credentials.ProcessHttpRequestAsync(message, cancellationToken);
        }

        var response = await connection.HttpClient.SendAsync(message, HttpCompletionOption.ResponseHeadersRead, cancellationToken);
        ResponseReceived(request, response.StatusCode);
        if (response.IsSuccessStatusCode)
        {
            return response;
        }

        using (response)
        {
            throw await ApiServerException.FromAsync(request.ToString(), response, cancellationToken);
        }
    }
}

/// <summary>One request to the API server.</summary>
/// <param name="Path">The path, relative to the server.</param>
public sealed record ApiRequest(HttpMethod Method, EntityType Type, string Path)
{
    /// <summary>The query parameters. Those with the value null are left out.</summary>
    public IReadOnlyList<(string Name, string? Value)> Query { get; init; } = [];

    public JsonObject? Body { get; init; }

    /// <summary>The media type of the body; null for JSON.</summary>
    public string? ContentType { get; init; }

    /// <summary>A further header, for a pod behind the server's proxy.</summary>
    public (string Name, string Value)? Header { get; init; }

    public string PathAndQuery
    {
        get
        {
            var withValue = Query.Where(parameter => parameter.Value is not null).ToList();
            return withValue.Count == 0
                ? Path
                : $"{Path}?{string.Join('&', withValue.Select(parameter => $"{parameter.Name}={Uri.EscapeDataString(parameter.Value!)}"))}";
        }
    }

    public override string ToString() => $"{Method} {Path}";
}
