using System.Net;
using Amazon.S3;
using Paxos.Backup.Format;
using Paxos.Backup.Storage;

namespace Paxos.Node.Tests.Archiving;

/// <summary>Objects in memory, for faults at a chosen call. ObjectStoreTests has the real stores.</summary>
internal sealed class MemoryObjects : IObjectStore
{
    public SortedDictionary<string, byte[]> Objects { get; } = new(StringComparer.Ordinal);

    public List<string> Written { get; } = [];

    /// <summary>Is called after each call has had its effect.</summary>
    public Action AfterCall { get; set; } = () => { };

    /// <summary>How many of the last writes a listing does not show yet.</summary>
    public int ListingDelay { get; set; }

    /// <summary>How many names callers have taken from listings.</summary>
    public int ListedNames { get; set; }

    /// <summary>What a gateway that encrypts adds to the sizes in a listing.</summary>
    public int ListedExtraBytes { get; set; }

    public List<string> NamesRead { get; } = [];

    public bool IsFull { get; set; }

    /// <summary>Whether it refuses to overwrite, as a locked bucket of Google Cloud Storage or Cloudflare R2 does.</summary>
    public bool IsLocked { get; init; }

    public Archive Open(ArchiveKeys? keys = null) => new(this, keys ?? ArchiveKeys.None, "memory", CancellationToken.None);

    public void Write(string name, ArraySegment<byte> content)
    {
        if (IsLocked && Objects.ContainsKey(name))
        {
            throw new BackupException($"{name} is locked.", new AmazonS3Exception("No.") { StatusCode = HttpStatusCode.Forbidden });
        }

        Objects[name] = IsFull ? throw new BackupException("It is full.", new IOException()) : [.. content];
        Written.Add(name);
        AfterCall();
    }

    public byte[]? Read(string name)
    {
        AfterCall();
        NamesRead.Add(name);
        return Objects.GetValueOrDefault(name)?.ToArray();
    }

    public IEnumerable<string> List(string folder, string after = "")
    {
        AfterCall();
        string[] names =
        [
            .. Objects.Keys.Except(Written.TakeLast(ListingDelay).Except(Written.SkipLast(ListingDelay)))
                .Where(name => name.StartsWith(folder, StringComparison.Ordinal)).Select(name => name[folder.Length..])
                .Select(name => name.Contains('/') ? name[..(name.IndexOf('/') + 1)] : name).Distinct()
                .Where(name => string.CompareOrdinal(name, after) > 0),
        ];
        foreach (var name in names)
        {
            ListedNames++;
            yield return name;
        }
    }

    public IEnumerable<(string Name, long? Bytes)> ListWithSizes(string folder, string after = "") =>
        List(folder, after).Select(name => (name, Objects.GetValueOrDefault(folder + name)?.LongLength + ListedExtraBytes));

    public void Delete(string name)
    {
        Objects.Remove(name);
        AfterCall();
    }

    public void Dispose()
    {
    }
}
