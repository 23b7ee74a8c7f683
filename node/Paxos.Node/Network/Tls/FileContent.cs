using System.Security.Cryptography.X509Certificates;
using Paxos.Api.Text;
using Paxos.Node.Settings;

namespace Paxos.Node.Network.Tls;

/// <summary>
/// The contents of a TLS file. The accessors throw <see cref="TlsFileException"/> if it is unreadable or has the wrong format.
/// </summary>
internal sealed class FileContent(SettingFile file, byte[] bytes, string? failure)
{
    /// <summary>The file size limit: four times the size of a bundle of all public CAs.</summary>
    private const int BytesMax = 1 << 20;

    private readonly byte[] bytes = bytes;
    private readonly string? failure = failure;

    public SettingFile File => file;

    public static FileContent Read(SettingFile file)
    {
        try
        {
            using var stream = new FileStream(file.Path, FileMode.Open, FileAccess.Read, FileShare.ReadWrite, bufferSize: 0);
            if (!stream.CanSeek || stream.Length > BytesMax)
            {
                return new FileContent(file, [], $"It must be a regular file of at most {BytesMax} bytes.");
            }

            var bytes = new byte[stream.Length];
            stream.ReadExactly(bytes);
            return new FileContent(file, bytes, null);
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            var reason = Directory.Exists(file.Path) ? "It is a folder." : failure.Message;
            return new FileContent(file, [], $"{reason} Name a file that the node's user may read.");
        }
    }

    public bool IsSameAs(FileContent other) => failure == other.failure && bytes.AsSpan().SequenceEqual(other.bytes);

    public byte[] ToBytes() => failure is null ? bytes : throw new TlsFileException($"{file} cannot be read. {failure}");

    /// <param name="expected">What the file must have, for the error.</param>
    public string ToText(string expected) => TextFile.TryRead(ToBytes(), out var text, out var fault)
        ? text
        : throw new TlsFileException($"{file} must have {expected}. See {fault}");

    /// <summary>Parses the PEM certificates, in file order. There must be at least one.</summary>
    public X509Certificate2Collection ToCertificates()
    {
        const string Expected = "certificates in PEM (-----BEGIN CERTIFICATE-----)";
        var text = ToText(Expected);
        var certificates = new X509Certificate2Collection();
        certificates.ImportFromPem(text);

        // The runtime skips a damaged block, which would drop a CA silently.
        var blocks = text.AsSpan().Count("-----BEGIN CERTIFICATE-----");
        return blocks > 0 && blocks == certificates.Count
            ? certificates
            : throw new TlsFileException($"{file} must have {Expected}. {(blocks == 0 ? "It has none" : "One is truncated or damaged")}.");
    }
}
