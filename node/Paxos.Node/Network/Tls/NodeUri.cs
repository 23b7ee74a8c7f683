using System.Formats.Asn1;
using System.Security.Cryptography.X509Certificates;

namespace Paxos.Node.Network.Tls;

/// <summary>
/// A certificate's URI SAN of the form <c>paxos://CLUSTER/ROLE/NAME</c>. The name <c>*</c> matches every node of the role.
/// </summary>
internal sealed record NodeUri(string Cluster, string Role, string Name)
{
    /// <summary>The role that may call the admin service and read the web UI, but cannot act as a node.</summary>
    public const string OperatorRole = "operator";

    private const string Scheme = "paxos:";

    // uniformResourceIdentifier of GeneralName (RFC 5280, section 4.2.1.6), which the runtime does not read.
    private static readonly Asn1Tag UriTag = new(TagClass.ContextSpecific, 6);

    /// <summary>
    /// Reads all paxos:// URIs. A malformed one is returned with empty fields: it matches no node, but still prevents the certificate from
    /// authenticating a user.
    /// </summary>
    /// <exception cref="AsnContentException">The extension is malformed.</exception>
    public static IReadOnlyList<NodeUri> ReadAll(X509Certificate2 certificate)
    {
        var uris = new List<NodeUri>();
        foreach (var extension in certificate.Extensions.OfType<X509SubjectAlternativeNameExtension>())
        {
            var names = new AsnReader(extension.RawData, AsnEncodingRules.DER).ReadSequence();
            while (names.HasData)
            {
                if (names.PeekTag() != UriTag)
                {
                    names.ReadEncodedValue();
                }
                else if (names.ReadCharacterString(UniversalTagNumber.IA5String, UriTag) is var text
                    && text.StartsWith(Scheme, StringComparison.OrdinalIgnoreCase))
                {
                    uris.Add(text.Split('/') is [Scheme, "", var cluster, var role, var name] ? new(cluster, role, name) : new("", "", ""));
                }
            }
        }

        return uris;
    }

    /// <summary>Formats the URIs for a message.</summary>
    public static string Describe(IReadOnlyList<NodeUri> uris) => uris.Count == 0 ? "no paxos:// URI" : string.Join(", ", uris);

    /// <summary>Whether it names that node of the cluster.</summary>
    public bool Names(string cluster, string node) =>
        Cluster == cluster && Role is "proposer" or "acceptor" or "learner" or "client" && (Name == node || Name == "*");

    public override string ToString() => $"{Scheme}//{Cluster}/{Role}/{Name}";
}
