using System.Buffers.Binary;
using System.Security.Cryptography;
using Paxos.Backup.Storage;

namespace Paxos.Backup.Format;

/// <summary>The encryption keys of an archive. The first encrypts new objects, and any of them may decrypt.</summary>
/// <param name="Keys">A null entry means "no encryption". In a key file it is written as <c>none</c>.</param>
public sealed record ArchiveKeys(IReadOnlyList<byte[]?> Keys)
{
    public const string NoKeyWord = "none";

    private const int KeyBytes = 32;

    public static ArchiveKeys None { get; } = new([null]);

    /// <summary>The id of the key that encrypts new objects.</summary>
    internal ulong FirstId => IdOf(Keys[0]);

    /// <summary>Reads a file with a key on each line, in base64 or hexadecimal.</summary>
    /// <exception cref="BackupException">The file cannot be read, or has a line that is not a key.</exception>
    public static ArchiveKeys Read(string? path)
    {
        const string Advice = "Generate a key with 'openssl rand -base64 32'.";
        if (path is null)
        {
            return None;
        }

        if (SecretText.ReadLines(path) is [_, ..] lines)
        {
            return new([.. lines.Select(Parse)]);
        }

        throw new BackupException($"{path} has no key. {Advice}");

        byte[]? Parse((int Number, string Text) line)
        {
            var key = new byte[KeyBytes];
            if (line.Text == NoKeyWord)
            {
                return null;
            }

            if (line.Text.Length == 2 * KeyBytes && line.Text.All(char.IsAsciiHexDigit))
            {
                return Convert.FromHexString(line.Text);
            }

            if (Convert.TryFromBase64String(line.Text, key, out var length) && length == KeyBytes)
            {
                return key;
            }

            throw new BackupException($"Line {line.Number} of {path} must be {KeyBytes} bytes in base64 or hexadecimal. {Advice}");
        }
    }

    /// <summary>A fingerprint that identifies a key without revealing it; 0 for no key.</summary>
    public static ulong IdOf(byte[]? key) =>
        key is null ? 0 : BinaryPrimitives.ReadUInt64LittleEndian(HMACSHA256.HashData(key, "paxos archive key"u8)) | 1;

    public bool Has(ulong id) => Keys.Any(key => IdOf(key) == id);
}
