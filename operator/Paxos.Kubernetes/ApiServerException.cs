using System.Net;
using System.Text.Json;
using System.Text.Json.Nodes;

namespace Paxos.Kubernetes;

/// <summary>The API server rejected a request or did not respond.</summary>
public sealed class ApiServerException(string message, Exception? inner) : Exception(message, inner)
{
    /// <summary>The HTTP status; null without a response.</summary>
    public HttpStatusCode? Code { get; private init; }

    /// <summary>The server's reason, such as <c>AlreadyExists</c>; empty without a response.</summary>
    public string Reason { get; private init; } = "";

    /// <summary>The server's message, or why there was no response. <see cref="Exception.Message"/> also names the request.</summary>
    public string Detail { get; private init; } = "";

    /// <summary>How long the server asks clients to wait; null if it does not.</summary>
    public TimeSpan? RetryAfter { get; private init; }

    /// <summary>Whether the object or its kind does not exist.</summary>
    public bool IsNotFound => Code == HttpStatusCode.NotFound;

    /// <summary>Whether the object has changed, already exists, or has a field of another manager.</summary>
    public bool IsConflict => Code == HttpStatusCode.Conflict;

    /// <summary>Whether the server no longer has the requested version, so that a new list is needed.</summary>
    public bool IsExpired => Code == HttpStatusCode.Gone;

    public static ApiServerException NoResponse(string request, string reason, Exception? inner) =>
        new($"{request}: {reason}", inner) { Detail = reason };

    /// <summary>Creates the exception of a response with an error status.</summary>
    public static async Task<ApiServerException> FromAsync(
        string request, HttpResponseMessage response, CancellationToken cancellationToken)
    {
        var text = await response.Content.ReadAsStringAsync(cancellationToken);
        var hint = IsWithoutCredentials(response)
            ? " No credentials were sent, because an http address is not encrypted."
            : "";
        return From(request, response.StatusCode, ParseStatus(text), text, response.Headers.RetryAfter?.Delta, hint);
    }

    /// <summary>Creates the exception of an error that a watch reported.</summary>
    public static ApiServerException From(string request, JsonObject status)
    {
        var code = status["code"]?.GetValue<int>() ?? (int)HttpStatusCode.InternalServerError;
        return From(request, (HttpStatusCode)code, status, status.ToJsonString(), null);
    }

    // Without the hint, users would look for an error in their kubeconfig's credentials.
    private static bool IsWithoutCredentials(HttpResponseMessage response) => response.StatusCode == HttpStatusCode.Unauthorized
        && response.RequestMessage is { Headers.Authorization: null, RequestUri.Scheme: "http" };

    private static ApiServerException From(
        string request, HttpStatusCode code, JsonObject? status, string text, TimeSpan? retryAfter, string hint = "")
    {
        // After the sentence about an immutable field the server prints a diff of its own structures.
        var message = (((string?)status?["message"])?.Split('\n')[0] ?? text) + hint;
        return new ApiServerException($"{request}: {(int)code} {code}: {message}", null)
        {
            Code = code,
            Detail = message,
            Reason = (string?)status?["reason"] ?? "",
            RetryAfter = retryAfter,
        };
    }

    // A proxy may respond with its own error page.
    private static JsonObject? ParseStatus(string text)
    {
        try
        {
            return JsonNode.Parse(text) as JsonObject;
        }
        catch (JsonException)
        {
            return null;
        }
    }
}
