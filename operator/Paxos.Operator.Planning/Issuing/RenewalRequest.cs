using Paxos.Deployment;
using Paxos.Deployment.Resource;

namespace Paxos.Operator.Planning.Issuing;

/// <summary>
/// A CA rotation requested by an annotation, such as <c>paxos.dev/renew-ca: nodes,clients,drop</c>. The words nodes and clients select the
/// CAs, and drop skips the grace period. The operator cannot remove the annotation, so the CA's Secret records the last request handled. To
/// repeat a request, users add a word that starts with a digit, such as a date.
/// </summary>
internal sealed class RenewalRequest(PaxosCluster cluster)
{
    public const string Annotation = $"{ClusterLabels.Prefix}renew-ca";
    public const string Nodes = "nodes";
    public const string Clients = "clients";

    private const string Drop = "drop";

    private readonly string[] words = cluster.Metadata.Annotations.GetValueOrDefault(Annotation, "")
        .Split([',', ' ', '\r', '\n'], StringSplitOptions.RemoveEmptyEntries);

    /// <summary>Whether to skip the grace period in which applications load the new CA.</summary>
    public bool SkipsGracePeriod => UnknownWord is null && words.Contains(Drop);

    /// <summary>An unknown word, which invalidates the request; null if there is none.</summary>
    public string? UnknownWord => words.FirstOrDefault(word => word is not (Nodes or Clients or Drop) && !IsRepeatTag(word));

    /// <summary>Returns the request for one CA; empty if there is none.</summary>
    public string For(string authority) => words.Contains(authority) ? string.Join(',', words.Where(IsRepeatTag).Prepend(authority)) : "";

    private static bool IsRepeatTag(string word) => char.IsAsciiDigit(word[0]);
}
