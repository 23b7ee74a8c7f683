using System.Security.Cryptography;
using System.Text;
using k8s.Models;
using Paxos.Deployment;
using Paxos.Deployment.Resource;
using Paxos.Operator.Planning.Observing;

namespace Paxos.Operator.Planning.Issuing;

/// <summary>
/// Tells the credentials that the operator has made for a new cluster from those that applications may have. Nodes need a CA and passwords
/// to start, and only then can they read the archive. So the first ones are provisional, and the archive's take their place.
/// </summary>
/// <remarks>Both facts are annotations of the Secrets themselves, and so are written together with what they describe.</remarks>
public static class FreshSecrets
{
    /// <summary>
    /// On a Secret that was generated meanwhile: a hash of its random value and the resource's uid. A saved Secret never matches it,
    /// however it is put back.
    /// </summary>
    public const string GeneratedAnnotation = $"{ClusterLabels.Prefix}generated";

    public static bool IsFresh(PaxosCluster cluster, StoredSecret? secret) =>
        secret?.Secret.GetAnnotation(GeneratedAnnotation) is { } mark && mark == MarkOf(cluster.Metadata.Uid, secret);

    public static string MarkOf(string uid, StoredSecret secret)
    {
        var value = secret.Password() ?? secret.Text(ClusterSecrets.PrivateKeyKey) ?? secret.Text($"{Authority.NextPairName}.key") ?? "";
        return Convert.ToHexStringLower(HMACSHA256.HashData(Encoding.UTF8.GetBytes(uid), Encoding.UTF8.GetBytes(value)));
    }

    /// <summary>Names the Secrets whose CA or password no application of an earlier cluster has.</summary>
    public static IReadOnlyList<string> List(PaxosCluster cluster, ObservedSecrets secrets) =>
    [
        .. ArchivedSecrets.ListPasswords(cluster, secrets.Names).Select(it => it.Secret).Append(secrets.Names.Web)
            .Prepend(secrets.Names.ClientsAuthority).Where(name => IsFresh(cluster, secrets.Own(name))),
    ];
}
