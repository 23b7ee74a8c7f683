using System.Security.Cryptography;
using System.Text;
using System.Text.RegularExpressions;

namespace Paxos.Deployment;

/// <summary>The names and keys of the Secrets that the operator keeps for a cluster with TLS. Certificates and keys are PEM.</summary>
/// <param name="Cluster">The name of the resource.</param>
public sealed record ClusterSecrets(string Cluster)
{
    public const string CertificateKey = "tls.crt";
    public const string PrivateKeyKey = "tls.key";

    /// <summary>In <see cref="Trust"/> and in a user's Secret: the CAs by which applications verify the client and web ports.</summary>
    public const string AuthorityKey = "ca.crt";

    /// <summary>In <see cref="Trust"/>: the CAs that the peer port trusts.</summary>
    public const string NodesTrustKey = "nodes-ca.crt";

    /// <summary>In <see cref="Trust"/>: the CAs that issue users' client certificates.</summary>
    public const string ClientsTrustKey = "clients-ca.crt";

    /// <summary>In <see cref="Trust"/>: the server certificates of other CAs, which the operator trusts by exact match (pinning).</summary>
    public const string ServersKey = "servers.crt";

    /// <summary>In a user's Secret: the URL of the client service, as etcd's clients take it.</summary>
    public const string EndpointsKey = "endpoints";

    public const string HostKey = "host";
    public const string PortKey = "port";
    public const string UserNameKey = "username";
    public const string PasswordKey = "password";

    /// <summary>The user of the web port.</summary>
    public const string WebUser = "paxos";

    private static readonly Regex ObjectName = TextPatterns.ToRegex(TextPatterns.ObjectPattern);

    /// <summary>Certificate and key of the nodes' CA.</summary>
    public string NodesAuthority => $"{Cluster}-nodes-ca";

    /// <summary>Certificate and key of the applications' CA.</summary>
    public string ClientsAuthority => $"{Cluster}-clients-ca";

    /// <summary>The trusted certificates, without any key.</summary>
    public string Trust => $"{Cluster}-trust";

    /// <summary>Name and password of root. It exists while the operator keeps authentication enabled.</summary>
    public string Root => $"{Cluster}-root";

    /// <summary>Name and password for the web port.</summary>
    public string Web => $"{Cluster}-web";

    /// <summary>Returns the Secret with the certificates and keys of a StatefulSet's nodes.</summary>
    public static string OfWorkload(string workload) => $"{workload}-tls";

    /// <summary>Returns the Secret with which an application connects as a user.</summary>
    public string OfUser(string user)
    {
        if (user.Split('.').All(ObjectName.IsMatch))
        {
            return $"{Cluster}-user-{user}";
        }

        // Users' names may have characters that those of Secrets may not. The hash keeps Billing and BILLING apart.
        var sanitized = string.Concat(user.Select(one => char.IsAsciiLetterOrDigit(one) ? char.ToLowerInvariant(one) : '-'));
        return $"{Cluster}-user-{sanitized}-{Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(user)))[..8]}";
    }
}
