using System.Security.Cryptography;
using System.Text;
using Paxos.Node.Settings;

namespace Paxos.Node.Network.Tls;

/// <summary>The web UI's password.</summary>
internal sealed class WebPassword(string path) : WatchedFiles([new SettingFile(SecuritySettings.WebPasswordFile.Name, path)])
{
    public const string User = "paxos";

    private const string Scheme = "Basic ";
    private const int CharactersMax = 1_024;

    private volatile string credentials = "";

    public override string Summary => "a password";

    /// <summary>The value of the Authorization header for HTTP Basic authentication (RFC 7617).</summary>
    public string Header => Scheme + credentials;

    public bool Accepts(string header) => header.StartsWith(Scheme, StringComparison.OrdinalIgnoreCase)
        && CryptographicOperations.FixedTimeEquals(Encoding.UTF8.GetBytes(header[Scheme.Length..]), Encoding.UTF8.GetBytes(credentials));

    protected override void Apply(IReadOnlyList<FileContent> contents, bool isFirst)
    {
        var expected = $"one line of 1 to {CharactersMax} characters";
        var password = contents[0].ToText(expected).TrimEnd('\n');
        credentials = password.Length is > 0 and <= CharactersMax && !password.Contains('\n', StringComparison.Ordinal)
            ? Convert.ToBase64String(Encoding.UTF8.GetBytes($"{User}:{password}"))
            : throw new TlsFileException($"{File} must have {expected}. It {(password.Length == 0 ? "is empty" : "has more")}.");
    }
}
