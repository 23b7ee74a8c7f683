using System.Buffers.Binary;
using System.Security.Cryptography;
using Paxos.Backup.Storage;

namespace Paxos.Backup.Format;

/// <summary>The keys of an archive. The first one writes, and all read.</summary>
/// <param name="Keys">Null stands for objects that are not encrypted.</param>
public sealed record ArchiveKeys(IReadOnlyList<byte[]?> Keys)
{
    public const string NoKeyWord = "none";

    private const int KeyBytes = 32;

    public static ArchiveKeys None { get; } = new([null]);

    /// <summary>Reads a file with a key on each line, in base64 or hexadecimal.</summary>
    /// <exception cref="BackupException">It cannot be read, or has something else.</exception>
    public static ArchiveKeys Read(string? path)
    {
        const string Advice = "Make a key by 'openssl rand -base64 32'.";
        return path is null ? None
            : SecretText.ReadLines(path) is [_, ..] lines ? new([.. lines.Select(Parse)])
            : throw new BackupException($"{path} has no key. {Advice}");

        byte[]? Parse((int Number, string Text) line)
        {
            var key = new byte[KeyBytes];
            return line.Text == NoKeyWord ? null
                : line.Text.Length == 2 * KeyBytes && line.Text.All(char.IsAsciiHexDigit) ? Convert.FromHexString(line.Text)
                : Convert.TryFromBase64String(line.Text, key, out var length) && length == KeyBytes ? key
                : throw new BackupException($"Line {line.Number} of {path} must be {KeyBytes} bytes in base64 or hexadecimal. {Advice}");
        }
    }

    /// <summary>Tells keys apart without telling them; 0 without a key.</summary>
    public static ulong IdOf(byte[]? key) =>
        key is null ? 0 : BinaryPrimitives.ReadUInt64LittleEndian(HMACSHA256.HashData(key, "paxos archive key"u8)) | 1;
}
