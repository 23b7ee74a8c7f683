using Microsoft.AspNetCore.Http;

namespace Paxos.ControlPlane.Faults;

/// <summary>One request.</summary>
/// <param name="Verb">The API's verb: get, list, watch, create, update, patch, apply, delete.</param>
/// <param name="Resource">Plural, group and subresource, such as <c>statefulsets.apps/status</c>.</param>
/// <param name="Namespace">The namespace; empty for none.</param>
/// <param name="Name">The object; empty for a collection.</param>
/// <param name="Code">The HTTP status of the answer; 0 before there is one.</param>
internal sealed record RequestRecord(string Verb, string Resource, string Namespace, string Name, int Code)
{
    /// <summary>Whether it was a write.</summary>
    public bool IsWrite => Verb is not ("get" or "list" or "watch");

    /// <summary>Reads a request for a path such as <c>/apis/apps/v1/namespaces/prod/statefulsets/a/scale</c>.</summary>
    public static RequestRecord From(HttpRequest request)
    {
        var (group, rest) = request.Path.Value!.Split('/', StringSplitOptions.RemoveEmptyEntries) switch
        {
            ["api", _, .. var tail] => ("", tail),
            ["apis", var named, _, .. var tail] => ($".{named}", tail),
            var other => ("", other),
        };
        var (@namespace, parts) = rest is ["namespaces", var within, _, ..] ? (within, rest[2..]) : ("", rest);
        var name = parts.ElementAtOrDefault(1) ?? "";
        var verb = request.Method switch
        {
            "GET" when request.Query["watch"] == "true" => "watch",
            "GET" => name.Length == 0 ? "list" : "get",
            "POST" => "create",
            "PUT" => "update",
            "PATCH" => request.ContentType?.StartsWith("application/apply-patch", StringComparison.Ordinal) == true ? "apply" : "patch",
            _ => "delete",
        };
        return new RequestRecord(verb, string.Join('/', [parts.FirstOrDefault() + group, .. parts.Skip(2)]), @namespace, name, Code: 0);
    }
}
