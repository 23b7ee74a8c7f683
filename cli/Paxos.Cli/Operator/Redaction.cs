using System.Text.Json.Nodes;
using System.Text.RegularExpressions;

namespace Paxos.Cli.Operator;

/// <summary>
/// Removes whatever looks like a credential from objects and strings, and remembers where. The names of Secrets stay. It may remove
/// harmless words, and it cannot recognise every credential, as the support archive's manifest warns.
/// </summary>
internal sealed partial class Redaction
{
    public const string Placeholder = "REDACTED";
    private const string LastApplied = "kubectl.kubernetes.io/last-applied-configuration";
    private const string CredentialWords =
        "passw(or)?d|passphrase|secret|token|credential|authorization|(api|access|private|signing)[-_.]?key";

    private readonly SortedSet<string> redactedLocations = new(StringComparer.Ordinal);

    /// <summary>
    /// The JSON paths of removed values, such as <c>spec.containers[0].env[3].value</c>. For plain text, the kinds of credential.
    /// </summary>
    public IReadOnlyCollection<string> Places => redactedLocations;

    /// <summary>Removes credentials, and the server's own <c>managedFields</c>.</summary>
    public JsonObject Clean(JsonObject value)
    {
        var clean = value.DeepClone().AsObject();
        (clean["metadata"] as JsonObject)?.Remove("managedFields");
        if ((clean["metadata"]?["annotations"] as JsonObject)?.Remove(LastApplied) == true)
        {
            redactedLocations.Add($"metadata.annotations[{LastApplied}]");
        }

        Clean(clean, "");
        return clean;
    }

    public string Clean(string text)
    {
        var clean = PrivateKey().Replace(text, _ => Redact("a private key"));
        clean = PasswordInUrl().Replace(clean, match => $"{match.Groups["before"]}{Redact("a password in an address")}@");
        clean = Bearer().Replace(clean, match => $"{match.Groups["before"]} {Redact("a bearer token")}");
        clean = WebToken().Replace(clean, _ => Redact("a signed token"));
        return Assignment().Replace(clean, match => match.Groups["value"].Value == Placeholder
            ? match.Value
            : $"{match.Groups["before"]}{Redact("a value after a word such as password or token")}");
    }

    private void Clean(JsonNode? node, string path)
    {
        if (node is JsonArray items)
        {
            for (var i = 0; i < items.Count; i++)
            {
                CleanChild(items[i], $"{path}[{i}]", isCredential: false, clean => items[i] = clean);
            }
        }
        else if (node is JsonObject fields)
        {
            // The name of an environment variable shows whether its value is a credential.
            var isCredentialVariable = fields["name"] is JsonValue name && name.TryGetValue<string>(out var text) && IsCredential(text);
            foreach (var (key, child) in fields.ToList())
            {
                CleanChild(
                    child,
                    path.Length == 0 ? key : $"{path}.{key}",
                    (key == "value" && isCredentialVariable) || (IsCredential(key) && !IsReference(key)),
                    clean => fields[key] = clean);
            }
        }
    }

    private void CleanChild(JsonNode? child, string path, bool isCredential, Action<JsonNode> replace)
    {
        if (child is not JsonValue value)
        {
            Clean(child, path);
        }
        else if (value.TryGetValue<string>(out var text) && text.Length > 0)
        {
            var clean = isCredential ? Placeholder : new Redaction().Clean(text);
            if (clean != text)
            {
                redactedLocations.Add(path);
                replace(JsonValue.Create(clean));
            }
        }
    }

    private string Redact(string credentialKind)
    {
        redactedLocations.Add(credentialKind);
        return Placeholder;
    }

    private static bool IsCredential(string name) => CredentialName().IsMatch(name);

    // The value is the name of a Secret, or of a key in one.
    private static bool IsReference(string key) =>
        key.EndsWith("Name", StringComparison.Ordinal) || key.EndsWith("Ref", StringComparison.Ordinal)
        || key.EndsWith("Policy", StringComparison.Ordinal);

    [GeneratedRegex(CredentialWords, RegexOptions.IgnoreCase | RegexOptions.CultureInvariant)]
    private static partial Regex CredentialName();

    [GeneratedRegex(
        $"""(?<before>(?:{CredentialWords})\w*["']?\s*[=:]\s*["']?)(?<value>[^\s"',;&]+)""",
        RegexOptions.IgnoreCase | RegexOptions.CultureInvariant | RegexOptions.ExplicitCapture)]
    private static partial Regex Assignment();

    [GeneratedRegex(@"(?<before>bearer|basic)\s+[\w\-.~+/]{8,}=*", RegexOptions.IgnoreCase | RegexOptions.CultureInvariant)]
    private static partial Regex Bearer();

    [GeneratedRegex(@"\beyJ[\w\-]{8,}\.[\w\-]+\.[\w\-]*|\bpaxos1\.[\w\-]{44,}", RegexOptions.CultureInvariant)]
    private static partial Regex WebToken();

    [GeneratedRegex(@"(?<before>\w://[^\s/:@]*:)[^\s/@]+@", RegexOptions.CultureInvariant)]
    private static partial Regex PasswordInUrl();

    [GeneratedRegex("-----BEGIN [A-Z ]*PRIVATE KEY-----.*?(-----END [A-Z ]*PRIVATE KEY-----|$)", RegexOptions.Singleline)]
    private static partial Regex PrivateKey();
}
