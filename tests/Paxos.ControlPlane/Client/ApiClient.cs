using System.Net;
using System.Runtime.CompilerServices;
using System.Security.Cryptography.X509Certificates;
using System.Text.Json.Nodes;

namespace Paxos.ControlPlane.Client;

/// <summary>
/// Reads and writes objects as JSON, in which tests also say what no type of the client package can. A refusal is an
/// <see cref="HttpRequestException"/> with the server's code and words.
/// </summary>
/// <param name="http">The connection.</param>
/// <param name="namespace">Where it reads and writes; null for all namespaces.</param>
internal sealed class ApiClient(HttpClient http, string? @namespace)
{
    /// <summary>Null for all.</summary>
    public string? Scope => @namespace;

    public string Namespace => @namespace ?? throw new InvalidOperationException("This client is for all namespaces.");

    /// <summary>Creates a client that trusts this server alone, and has no timeout, because watches last.</summary>
    public static HttpClient Connect(Uri address, X509Certificate2 certificate, string token) => new(new SocketsHttpHandler
    {
        UseProxy = false,
        SslOptions = { RemoteCertificateValidationCallback = (_, shown, _, _) => certificate.Equals(shown) },
    })
    {
        BaseAddress = address,
        Timeout = Timeout.InfiniteTimeSpan,
        DefaultRequestHeaders = { Authorization = new("Bearer", token) },
    };

    /// <summary>Issues a token of a service account.</summary>
    public async Task<string> TokenAsync(string account)
    {
        var request = new JsonObject { ["spec"] = new JsonObject { ["expirationSeconds"] = 24 * 60 * 60 } };
        var path = $"{Kind.ServiceAccount.PathOf(@namespace, account)}/token";
        return (string)(await SendAsync(HttpMethod.Post, path, request.ToJsonString(), "application/json"))["status"]!["token"]!;
    }

    public ApiClient In(string other) => new(http, other);

    public Task<JsonObject> GetAsync(Kind kind, string name) => SendAsync(HttpMethod.Get, kind.PathOf(@namespace, name));

    /// <returns>Null if there is none.</returns>
    public async Task<JsonObject?> FindAsync(Kind kind, string name)
    {
        try
        {
            return await GetAsync(kind, name);
        }
        catch (HttpRequestException refusal) when (refusal.StatusCode == HttpStatusCode.NotFound)
        {
            return null;
        }
    }

    public async Task<IReadOnlyList<JsonObject>> ListAsync(Kind kind) => Items(await SendAsync(HttpMethod.Get, kind.PathOf(@namespace)));

    /// <summary>Creates an object from YAML or JSON.</summary>
    public Task<JsonObject> CreateAsync(Kind kind, string text) =>
        SendAsync(HttpMethod.Post, kind.PathOf(@namespace), text, "application/yaml");

    /// <summary>Applies YAML or JSON on the server.</summary>
    /// <param name="kind">The object's kind.</param>
    /// <param name="name">Its name, and after a slash a subresource.</param>
    /// <param name="text">All fields that the manager sets.</param>
    /// <param name="manager">The field manager.</param>
    /// <param name="isDryRun">Whether the server only checks it.</param>
    public Task<JsonObject> ApplyAsync(Kind kind, string name, string text, string manager = "person", bool isDryRun = false) => SendAsync(
        HttpMethod.Patch,
        $"{kind.PathOf(@namespace, name)}?fieldManager={manager}&force=true{(isDryRun ? "&dryRun=All" : "")}",
        text,
        "application/apply-patch+yaml");

    /// <summary>Changes an object, or a subresource after a slash, by a JSON merge patch.</summary>
    public Task<JsonObject> MergeAsync(Kind kind, string name, string patch) =>
        SendAsync(HttpMethod.Patch, kind.PathOf(@namespace, name), patch, "application/merge-patch+json");

    /// <summary>Deletes an object; the options are <c>DeleteOptions</c> as JSON.</summary>
    public Task<JsonObject> DeleteAsync(Kind kind, string name, string? options = null) =>
        SendAsync(HttpMethod.Delete, kind.PathOf(@namespace, name), options, "application/json");

    public async Task<JsonObject> SendAsync(HttpMethod method, string path, string? body = null, string? mediaType = null)
    {
        using var limit = new CancellationTokenSource(TimeLimits.Kubernetes);
        using var request = new HttpRequestMessage(method, path);
        request.Content = body is null ? null : new StringContent(body, null, mediaType);
        using var response = await http.SendAsync(request, limit.Token);
        var text = await response.Content.ReadAsStringAsync(limit.Token);
        return response.IsSuccessStatusCode
            ? JsonNode.Parse(text)!.AsObject()
            : throw new HttpRequestException($"{method} {path}: {text}", inner: null, response.StatusCode);
    }

    /// <summary>Returns all objects of a kind, now and after each change.</summary>
    public async IAsyncEnumerable<IReadOnlyList<JsonObject>> WatchAsync(
        Kind kind, [EnumeratorCancellation] CancellationToken cancellationToken)
    {
        while (true)
        {
            var list = await SendAsync(HttpMethod.Get, kind.PathOf(@namespace));
            var objects = Items(list).ToDictionary(one => one.Uid);
            yield return [.. objects.Values];

            var watch = $"{kind.PathOf(@namespace)}?watch=true&resourceVersion={list["metadata"]!["resourceVersion"]}";
            using var lines = new StreamReader(await http.GetStreamAsync(new Uri(watch, UriKind.Relative), cancellationToken));

            // A server may end a watch, also with an error. A new list finds what has changed meanwhile.
            while (await lines.ReadLineAsync(cancellationToken) is { } line && JsonNode.Parse(line)! is var change
                && (string?)change["type"] != "ERROR")
            {
                var changed = change["object"]!.AsObject();
                objects[changed.Uid] = changed;
                if ((string?)change["type"] == "DELETED")
                {
                    objects.Remove(changed.Uid);
                }

                yield return [.. objects.Values];
            }
        }
    }

    /// <summary>Waits until the objects of a kind are as they should be.</summary>
    /// <exception cref="TimeoutException">They are not in time; the message says how they are.</exception>
    public async Task<IReadOnlyList<JsonObject>> UntilAsync(
        Kind kind, Func<IReadOnlyList<JsonObject>, bool> holds, [CallerArgumentExpression(nameof(holds))] string what = "")
    {
        using var limit = new CancellationTokenSource(TimeLimits.Kubernetes);
        await using var states = WatchAsync(kind, limit.Token).GetAsyncEnumerator(limit.Token);
        IReadOnlyList<JsonObject> last = [];
        try
        {
            while (await states.MoveNextAsync() && !holds(states.Current))
            {
                last = states.Current;
            }

            return states.Current;
        }
        catch (OperationCanceledException)
        {
            var found = last.Select(one => $"{one.Name}: {one["status"]?.ToJsonString()}");
            throw new TimeoutException(
                $"Not within {TimeLimits.Kubernetes.TotalSeconds} s: {what}. The {kind.Plural}:\n{string.Join('\n', found)}");
        }
    }

    /// <summary>Waits until an object exists and is as it should be.</summary>
    public async Task<JsonObject> UntilAsync(
        Kind kind, string name, Func<JsonObject, bool> holds, [CallerArgumentExpression(nameof(holds))] string what = "") =>
        (await UntilAsync(kind, all => all.Any(one => one.Name == name && holds(one)), what)).First(one => one.Name == name);

    private static List<JsonObject> Items(JsonObject list) => [.. list["items"]!.AsArray().Select(item => item!.AsObject())];
}
