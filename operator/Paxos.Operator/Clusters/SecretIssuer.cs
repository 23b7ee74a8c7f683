using System.Diagnostics;
using System.Security.Cryptography;
using System.Text;
using k8s.Models;
using Paxos.Deployment.Certificates;
using Paxos.Operator.Planning.Actions;
using Paxos.Operator.Planning.Issuing;

namespace Paxos.Operator.Clusters;

/// <summary>Generates the keys and passwords that a plan describes.</summary>
internal static class SecretIssuer
{
    /// <summary>128 bits, in characters that need no quoting in a shell or a URL.</summary>
    private const int PasswordDigits = 32;

    public static V1Secret Build(WriteSecret write)
    {
        var secret = new V1Secret
        {
            ApiVersion = "v1",
            Kind = "Secret",
            Metadata = write.Metadata,
            Data = write.Parts.SelectMany(Generate).ToDictionary(part => part.Name, part => Encoding.UTF8.GetBytes(part.Text)),
        };
        if (write.FreshFor is { } uid)
        {
            secret.SetAnnotation(FreshSecrets.GeneratedAnnotation, FreshSecrets.MarkOf(uid, new(secret)));
        }

        return secret;
    }

    // Turns a planned part of the Secret into literal entries (KnownText: a key and its value).
    private static IEnumerable<KnownText> Generate(SecretPart part) => part switch
    {
        KnownText literal => [literal],
        NewPassword => [new(part.Name, RandomNumberGenerator.GetHexString(PasswordDigits, lowercase: true))],
        NewAuthority request => KnownText.Of(part.Name, CertificateAuthority.Create(request.CommonName, request.Validity).Pair),
        NewCertificate request =>
            KnownText.Of(part.Name, new CertificateAuthority(request.Issuer).Issue(request.Profile, request.Validity)),
        _ => throw new UnreachableException($"Unknown part {part.GetType().Name}."),
    };
}
