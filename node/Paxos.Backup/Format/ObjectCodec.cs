using System.Buffers.Binary;
using System.IO.Compression;
using System.IO.Hashing;
using System.Security.Cryptography;
using System.Text;
using Paxos.Backup.Storage;
using Paxos.Primitives;

namespace Paxos.Backup.Format;

/// <summary>
/// Compresses, encrypts and checks the objects (files) of a backup archive; see docs/internals/disk-format.md. An object is a header, the
/// Brotli-compressed content (encrypted with AES-GCM if there is a key), the GCM tag, and a checksum. Only decoding is thread-safe.
/// </summary>
internal sealed class ObjectCodec(ArchiveKeys keys)
{
    /// <summary>The size of an object without content.</summary>
    internal const int StoredBytesMin = HeaderBytes + TagBytes + ChecksumBytes;

    private const uint Version = 1;
    private const int VersionOffset = 8;
    private const int LengthOffset = 12;
    private const int KeyIdOffset = 16;
    private const int NonceOffset = 24;
    private const int HeaderBytes = 36;
    private const int TagBytes = 16;
    private const int ChecksumBytes = 16;

    private byte[] buffer = [];

    private static ReadOnlySpan<byte> Magic => "PAXARCHV"u8;

    /// <returns>Valid until the next call.</returns>
    public ArraySegment<byte> Encode(string name, ReadOnlySpan<byte> content)
    {
        var maxBytes = HeaderBytes + BrotliEncoder.GetMaxCompressedLength(content.Length) + TagBytes + ChecksumBytes;
        buffer = buffer.Length >= maxBytes ? buffer : new byte[maxBytes + (maxBytes / 8)];
        Invariant.Check(
            BrotliEncoder.TryCompress(content, buffer.AsSpan(HeaderBytes), out var length, quality: 1, window: 22),
            $"{name} exceeds its buffer");
        var stored = buffer.AsSpan(0, HeaderBytes + length + TagBytes + ChecksumBytes);
        Magic.CopyTo(stored);
        BinaryPrimitives.WriteUInt32LittleEndian(stored[VersionOffset..], Version);
        BinaryPrimitives.WriteInt32LittleEndian(stored[LengthOffset..], content.Length);
        BinaryPrimitives.WriteUInt64LittleEndian(stored[KeyIdOffset..], ArchiveKeys.IdOf(keys.Keys[0]));
        RandomNumberGenerator.Fill(stored[NonceOffset..HeaderBytes]);
        var body = stored.Slice(HeaderBytes, length);
        var tag = stored.Slice(HeaderBytes + length, TagBytes);
        tag.Clear();
        if (keys.Keys[0] is { } key)
        {
            using var cipher = new AesGcm(key, TagBytes);
            cipher.Encrypt(stored[NonceOffset..HeaderBytes], body, body, tag, AssociatedData(name, stored));
        }

        Checksum(name, stored).CopyTo(stored[^ChecksumBytes..]);
        return new ArraySegment<byte>(buffer, 0, stored.Length);
    }

    /// <param name="stored">The stored object. It is decrypted in place.</param>
    /// <exception cref="BackupException">It is damaged, of a newer format, or needs another key.</exception>
    public byte[] Decode(string name, Span<byte> stored)
    {
        if (!IsIntact(name, stored))
        {
            throw new DamagedArchiveException($"{name} is damaged: its checksum does not match its content and name.");
        }

        if (BinaryPrimitives.ReadUInt32LittleEndian(stored[VersionOffset..]) is not Version and var version)
        {
            throw new BackupException(
                $"{name} has format version {version}, and this program supports version {Version}. Use the version that wrote it.");
        }

        var body = stored[HeaderBytes..^(TagBytes + ChecksumBytes)];
        if (FindKey(name, BinaryPrimitives.ReadUInt64LittleEndian(stored[KeyIdOffset..])) is { } key)
        {
            try
            {
                using var cipher = new AesGcm(key, TagBytes);
                cipher.Decrypt(
                    stored[NonceOffset..HeaderBytes], body, stored[^(TagBytes + ChecksumBytes)..^ChecksumBytes], body,
                        AssociatedData(name, stored));
            }
            catch (AuthenticationTagMismatchException)
            {
                throw new DamagedArchiveException($"{name} is damaged: it fails the AES-GCM authentication check, "
                    + "so it was modified by somebody who did not have its encryption key.");
            }
        }

        var content = new byte[ObjectSize.Check(name, BinaryPrimitives.ReadInt32LittleEndian(stored[LengthOffset..]))];
        return BrotliDecoder.TryDecompress(body, content, out var length) && length == content.Length
            ? content
            : throw new DamagedArchiveException($"{name} is damaged: it cannot be decompressed.");
    }

    /// <summary>The checksum needs no key and is the same in every format, so damage is never taken for a wrong key or version.</summary>
    internal static bool IsIntact(string name, ReadOnlySpan<byte> stored) =>
        stored.Length >= StoredBytesMin && stored.StartsWith(Magic) && stored.EndsWith(Checksum(name, stored));

    // The associated data includes the name, so that one object cannot be substituted for another.
    private static byte[] AssociatedData(string name, ReadOnlySpan<byte> stored) =>
        [.. stored[..HeaderBytes], .. Encoding.UTF8.GetBytes(name)];

    private static byte[] Checksum(string name, ReadOnlySpan<byte> stored) =>
        XxHash128.Hash(stored[..^ChecksumBytes], (long)XxHash3.HashToUInt64(Encoding.UTF8.GetBytes(name)));

    private byte[]? FindKey(string name, ulong id) =>
        keys.Keys.Where(key => ArchiveKeys.IdOf(key) == id).ToList() is [var found, ..]
            ? found
            : throw new BackupException(DescribeMissingKey(name, id)) { MissingKey = (name, id) };

    private string DescribeMissingKey(string name, ulong id) => id switch
    {
        0 => $"{name} is not encrypted, so anybody may have written it. "
            + $"To accept unencrypted objects, add the key '{ArchiveKeys.NoKeyWord}' as the last line of the archive's key file.",
        _ when keys == ArchiveKeys.None => $"{name} is encrypted. Give the archive's key file.",
        _ => $"{name} is intact, but encrypted with a key that the key file lacks. Add the key that was in use when it was written.",
    };
}
