using System.Globalization;
using System.Security.Cryptography;

namespace Paxos.Api.Backups;

/// <summary>
/// Names a snapshot file by its content. A learner whose restore source has such a name takes the file over the network, from anybody,
/// because only one file fits.
/// </summary>
/// <param name="Hash">The SHA-256 that ends the file, in hexadecimal.</param>
public sealed record UploadName(long Bytes, string Hash)
{
    /// <param name="file">A snapshot that ends with a hash.</param>
    public static UploadName Of(FileStream file)
    {
        var trailer = new FileRegion(file.SafeFileHandle, file.Length - SHA256.HashSizeInBytes, SHA256.HashSizeInBytes);
        return new(file.Length, Convert.ToHexStringLower(trailer.Read()));
    }

    /// <summary>Reads the last part of a path; null if that is another name.</summary>
    public static UploadName? FromPath(string? path) =>
        Path.GetFileName(path)?.Split('-', '.') is ["upload", var size, var hash, "snapshot"]
        && long.TryParse(size, NumberStyles.None, CultureInfo.InvariantCulture, out var bytes)
        && bytes > SHA256.HashSizeInBytes && hash.Length == 2 * SHA256.HashSizeInBytes
            ? new(bytes, hash)
            : null;

    public override string ToString() => $"upload-{Bytes}-{Hash}.snapshot";
}
