using System.Security.Cryptography;

namespace Paxos.Api.Backups;

/// <summary>The SHA-256 that ends a saved snapshot.</summary>
public static class SnapshotTrailer
{
    private const int BlockBytes = 512;
    private const int ChunkBytes = 1 << 16;

    /// <summary>
    /// Whether the file ends with a hash. The content's length is a multiple of 512. A plain copy of etcd's database has no hash.
    /// </summary>
    public static bool IsPresent(FileStream file) => Fits(file.Length);

    /// <summary>Whether a file of this length ends with a hash.</summary>
    public static bool Fits(long length) => length % BlockBytes == SHA256.HashSizeInBytes;

    /// <param name="advance">Receives the number of bytes that were just read.</param>
    public static bool Matches(FileStream file, Action<int> advance)
    {
        using var hash = IncrementalHash.CreateHash(HashAlgorithmName.SHA256);
        var buffer = new byte[ChunkBytes];
        file.Position = 0;
        for (var remaining = file.Length - SHA256.HashSizeInBytes; remaining > 0; remaining -= ChunkBytes)
        {
            var chunk = buffer.AsSpan(0, (int)Math.Min(remaining, ChunkBytes));
            file.ReadExactly(chunk);
            hash.AppendData(chunk);
            advance(chunk.Length);
        }

        var expected = buffer.AsSpan(0, SHA256.HashSizeInBytes);
        file.ReadExactly(expected);
        return expected.SequenceEqual(hash.GetHashAndReset());
    }
}
