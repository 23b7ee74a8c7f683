using System.Formats.Asn1;
using System.Net.Security;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using Paxos.Node.Settings;

namespace Paxos.Node.Network.Tls;

/// <summary>Validates the remote certificate of one connection, and keeps the details that .NET reduces to a boolean.</summary>
internal abstract class Handshake
{
    /// <summary>Who the other end is, once its certificate was accepted.</summary>
    public RemoteIdentity? Identity { get; protected set; }

    /// <summary>Why its certificate was refused.</summary>
    public TlsRefusal? Fault { get; private set; }

    /// <summary>The subject of the certificate that the remote side presented, trusted or not.</summary>
    public string? ShownSubject { get; private set; }

    /// <summary>Applies the lists of allowed names.</summary>
    public static TlsRefusal? CheckAllowed(X509Certificate2 leaf, PairOptions rules)
    {
        if (rules.AllowedCommonNames.Count > 0 && !rules.AllowedCommonNames.Contains(leaf.CommonName()))
        {
            return WrongName(leaf, $"the common name '{leaf.CommonName()}'", string.Join(" or ", rules.AllowedCommonNames));
        }

        if (rules.AllowedHostnames.Count > 0 && !rules.AllowedHostnames.Any(leaf.IsValidFor))
        {
            return WrongHost(leaf, string.Join(" or ", rules.AllowedHostnames));
        }

        return null;
    }

    public static TlsRefusal WrongHost(X509Certificate2 leaf, string expected) =>
        WrongName(leaf, $"the hosts [{string.Join(", ", leaf.Hosts())}]", expected);

    protected static TlsRefusal WrongName(X509Certificate2 leaf, string shown, string expected) =>
        new(RefusalReason.Name, $"The certificate '{leaf.Subject}' has {shown}. It must name {expected}.");

    /// <summary>Sets <see cref="Identity"/>. Returns why the certificate is refused, or null if it is accepted.</summary>
    protected abstract TlsRefusal? CheckCertificate(X509Certificate2? leaf, X509Certificate2Collection intermediates);

    protected bool Validate(object sender, X509Certificate? certificate, X509Chain? chain, SslPolicyErrors errors)
    {
        try
        {
            ShownSubject = certificate?.Subject;
            Fault = CheckCertificate((X509Certificate2?)certificate, chain?.ChainPolicy.ExtraStore ?? []);
        }
        catch (Exception failure) when (failure is CryptographicException or AsnContentException)
        {
            Fault = new TlsRefusal(RefusalReason.Untrusted, $"The certificate is malformed: {failure.Message}");
        }

        Identity = Fault is null ? Identity : null;
        return Fault is null;
    }
}
