using System.Text.RegularExpressions;

namespace Paxos.Deployment;

/// <summary>Patterns that several fields share. The Text constants describe them, as the end of "it must be …".</summary>
public static class TextPatterns
{
    public const int LabelLengthMax = 63;

    /// <summary>A DNS label that begins with a letter, as the names of services must in Kubernetes and Swarm.</summary>
    public const string LabelPattern = "^[a-z]([-a-z0-9]*[a-z0-9])?$";

    public const string LabelText =
        "lower-case letters, digits and hyphens that begin with a letter and do not end with a hyphen (a DNS label)";

    public const int HostLengthMax = 253;

    /// <summary>A host's name, as <c>docker node ls</c> and <c>kubectl get nodes</c> print it.</summary>
    public const string HostPattern = "^[A-Za-z0-9]([-._A-Za-z0-9]{0,251}[A-Za-z0-9])?$";

    public const string HostText = "a host's name of letters, digits, hyphens, dots and underscores";

    /// <summary>The name of an object in Kubernetes, such as a Secret.</summary>
    public const string ObjectPattern = "^[a-z0-9]([-.a-z0-9]{0,251}[a-z0-9])?$";

    public const string ObjectText = "a name of lower-case letters, digits, hyphens and dots";

    /// <summary>The key of a label, with or without a DNS prefix.</summary>
    public const string KeyPattern =
        "^([a-z0-9]([-.a-z0-9]{0,251}[a-z0-9])?/)?[A-Za-z0-9]([-._A-Za-z0-9]{0,61}[A-Za-z0-9])?$";

    public const string KeyText = "a label's key: an optional DNS prefix with a slash, and 1 to 63 letters, digits, '-', '_' and '.'";

    public const string ValuePattern = "^([A-Za-z0-9]([-._A-Za-z0-9]{0,61}[A-Za-z0-9])?)?$";

    public const string ValueText = "a label's value: at most 63 letters, digits, '-', '_' and '.'";

    /// <summary>
    /// Returns the pattern for .NET. There <c>$</c> also matches before a final line break, which an API server would reject.
    /// </summary>
    internal static Regex ToRegex(string pattern) => new(pattern[..^1] + @"\z", RegexOptions.CultureInvariant);
}
