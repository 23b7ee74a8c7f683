using System.Security.Cryptography;
using Paxos.Administration.Failures;
using Paxos.Administration.Reporting;
using Paxos.Administration.Security;
using Paxos.Deployment.Certificates;

namespace Paxos.Administration.Tls;

/// <summary>The steps of a CA rotation. All nodes and clients must have the files of one step before the next is taken.</summary>
public enum ReplacementStep
{
    /// <summary>Creates the new CA, and trusts it beside the old one.</summary>
    Trust,

    /// <summary>Issues every certificate again, from the new CA.</summary>
    Issue,

    /// <summary>Stops trusting the old CA.</summary>
    Drop,
}

/// <summary>The files of one of a cluster's two CAs. The progress of a CA rotation is derived from which of them exist.</summary>
/// <param name="name"><c>nodes</c> or <c>clients</c>.</param>
public sealed class AuthorityFiles(string folder, string name)
{
    public string Name => name;

    /// <summary>The certificates to trust: two during a rotation.</summary>
    public string TrustFile => Path.Combine(folder, $"{name}-ca.crt");

    /// <summary>The CA's own certificate and private key, used to issue certificates.</summary>
    public string SignerFile => Path.Combine(folder, "private", $"{name}-ca.pem");

    /// <summary>The new CA's certificate and key during a rotation, until they replace <see cref="SignerFile"/>.</summary>
    public string SuccessorFile => Path.Combine(folder, "private", $"{name}-ca.next.pem");

    public IReadOnlyList<CertificateFacts> Trusted => TlsMaterial.ReadCertificates(SecretFile.Read("The CA", TrustFile));

    /// <summary>The next step of a rotation; <see cref="ReplacementStep.Trust"/> if none is in progress.</summary>
    public ReplacementStep NextRotationStep
    {
        get
        {
            if (File.Exists(SuccessorFile))
            {
                return ReplacementStep.Issue;
            }

            if (Trusted.Count > 1 && File.Exists(SignerFile))
            {
                return ReplacementStep.Drop;
            }

            return ReplacementStep.Trust;
        }
    }

    public string CommandFor(ReplacementStep step) =>
        $"paxosctl tls renew {ShellWord.Quote(folder)} --ca {name} --step {step.ToString().ToLowerInvariant()}";

    /// <exception cref="CommandFailure">The key is lost or damaged.</exception>
    public CertificateAuthority Open(string path)
    {
        try
        {
            var text = File.Exists(path) ? SecretFile.Read("The CA", path).Text : "";
            return new(new(text, text));
        }
        catch (CryptographicException)
        {
            throw CommandFailure.Rejected($"'{path}' must hold the CA's certificate and key, and is missing or damaged. "
                + $"Restore it, or remove it and replace the CA: {CommandFor(ReplacementStep.Trust)}");
        }
    }

    /// <summary>Creates a CA at <paramref name="path"/>, and adds it to those that are trusted.</summary>
    public void Create(string path, string cluster, DateTimeOffset now)
    {
        // A common name has at most 64 characters (RFC 5280, appendix A).
        var created = CertificateAuthority.Create(
            $"{cluster[..Math.Min(cluster.Length, 50)]} {name} CA", Validity.From(now, TlsFolder.DefaultLifetime));
        var trustedPem = File.Exists(TrustFile) ? string.Concat(Trusted.Select(facts => facts.Pem)) : "";
        SecretFile.WriteAll((TrustFile, trustedPem + created.Certificate), (path, created.Certificate + created.Pair.Key));
    }
}
