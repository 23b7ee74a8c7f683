using System.Buffers.Binary;
using System.IO.Compression;
using System.IO.Hashing;
using System.Security.Cryptography;
using System.Text;
using Paxos.Backup.Storage;

namespace Paxos.Backup.Format;

/// <summary>Compresses, encrypts and checks the objects of an archive; see docs/internals/disk-format.md. Any thread may decode.</summary>
public sealed class ObjectCodec(ArchiveKeys keys)
{
    private const uint Version = 1;
    private const int VersionAt = 8;
    private const int LengthAt = 12;
    private const int KeyAt = 16;
    private const int NonceAt = 24;
    private const int HeaderBytes = 36;
    private const int TagBytes = 16;
    private const int SumBytes = 16;

    private byte[] buffer = [];

    private static ReadOnlySpan<byte> Magic => "PAXARCHV"u8;

    /// <returns>Valid until the next call.</returns>
    public ArraySegment<byte> Encode(string name, ReadOnlySpan<byte> content)
    {
        var most = HeaderBytes + BrotliEncoder.GetMaxCompressedLength(content.Length) + TagBytes + SumBytes;
        buffer = buffer.Length >= most ? buffer : new byte[most + (most / 8)];
        Protocol.Invariant.Check(
            BrotliEncoder.TryCompress(content, buffer.AsSpan(HeaderBytes), out var length, quality: 1, window: 22), $"{name} has no room");
        var whole = buffer.AsSpan(0, HeaderBytes + length + TagBytes + SumBytes);
        Magic.CopyTo(whole);
        BinaryPrimitives.WriteUInt32LittleEndian(whole[VersionAt..], Version);
        BinaryPrimitives.WriteInt32LittleEndian(whole[LengthAt..], content.Length);
        BinaryPrimitives.WriteUInt64LittleEndian(whole[KeyAt..], ArchiveKeys.IdOf(keys.Keys[0]));
        RandomNumberGenerator.Fill(whole[NonceAt..HeaderBytes]);
        var body = whole.Slice(HeaderBytes, length);
        var tag = whole.Slice(HeaderBytes + length, TagBytes);
        tag.Clear();
        if (keys.Keys[0] is { } key)
        {
            using var cipher = new AesGcm(key, TagBytes);
            cipher.Encrypt(whole[NonceAt..HeaderBytes], body, body, tag, Describe(name, whole));
        }

        Sum(name, whole).CopyTo(whole[^SumBytes..]);
        return new ArraySegment<byte>(buffer, 0, whole.Length);
    }

    /// <param name="whole">Is overwritten.</param>
    /// <exception cref="BackupException">It is damaged, of a newer format, or needs another key.</exception>
    public byte[] Decode(string name, Span<byte> whole)
    {
        // The checksum needs no key and is the same in every format, so that neither a key nor a version is blamed for damage.
        if (whole.Length < HeaderBytes + TagBytes + SumBytes || !whole.StartsWith(Magic) || !whole.EndsWith(Sum(name, whole)))
        {
            throw new DamagedArchiveException($"{name} is damaged: its checksum does not fit its content and its name.");
        }

        if (BinaryPrimitives.ReadUInt32LittleEndian(whole[VersionAt..]) is not Version and var version)
        {
            throw new BackupException(
                $"{name} has format version {version}, and this program knows {Version}. Use the version that wrote it.");
        }

        var body = whole[HeaderBytes..^(TagBytes + SumBytes)];
        if (FindKey(name, BinaryPrimitives.ReadUInt64LittleEndian(whole[KeyAt..])) is { } key)
        {
            try
            {
                using var cipher = new AesGcm(key, TagBytes);
                cipher.Decrypt(whole[NonceAt..HeaderBytes], body, whole[^(TagBytes + SumBytes)..^SumBytes], body, Describe(name, whole));
            }
            catch (AuthenticationTagMismatchException)
            {
                throw new DamagedArchiveException($"{name} is damaged: it was changed by somebody without its key.");
            }
        }

        var content = new byte[ObjectSize.Check(name, BinaryPrimitives.ReadInt32LittleEndian(whole[LengthAt..]))];
        return BrotliDecoder.TryDecompress(body, content, out var length) && length == content.Length
            ? content
            : throw new DamagedArchiveException($"{name} is damaged: it cannot be decompressed.");
    }

    // With its name, so that no object can pass for another one.
    private static byte[] Describe(string name, ReadOnlySpan<byte> whole) => [.. whole[..HeaderBytes], .. Encoding.UTF8.GetBytes(name)];

    private static byte[] Sum(string name, ReadOnlySpan<byte> whole) =>
        XxHash128.Hash(whole[..^SumBytes], (long)XxHash3.HashToUInt64(Encoding.UTF8.GetBytes(name)));

    private byte[]? FindKey(string name, ulong id) =>
        keys.Keys.Where(key => ArchiveKeys.IdOf(key) == id).ToList() is [var found, ..] ? found : throw new BackupException(
            id == 0 ? $"{name} is not encrypted, so anybody may have written it. To take it, add the key '{ArchiveKeys.NoKeyWord}'."
            : keys == ArchiveKeys.None ? $"{name} is encrypted. Give the archive's key file."
            : $"{name} is whole, but encrypted with a key that the key file lacks. Add the key that the learners had then.");
}
