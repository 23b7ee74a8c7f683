using System.Globalization;
using Paxos.Backup.Storage;

namespace Paxos.Backup.Format;

/// <summary>
/// The location of an archive and the files needed to access it. The files are read each time the archive is opened, so keys and
/// credentials can be rotated while a node runs.
/// </summary>
public sealed record ArchiveAccess(
    ArchiveLocation Location, string? KeyFile = null, string? Credentials = null, string? CaFile = null)
{
    /// <exception cref="BackupException">A file cannot be used.</exception>
    public Archive Open(Func<string, string?> readVariable, CancellationToken cancellationToken)
    {
        var keys = ArchiveKeys.Read(KeyFile);
        IObjectStore store = Location.Bucket is null
            ? new FolderStore(Location.Path)
            : new S3Store(Location, new AwsSettings(readVariable, Credentials, CaFile), cancellationToken);
        return new Archive(store, keys, Location.ToString(), cancellationToken);
    }
}

/// <summary>
/// An open backup archive, with one folder per history (a timeline of a cluster). Every call may throw <see cref="BackupException"/>.
/// </summary>
/// <param name="url">The location to show in messages.</param>
public sealed class Archive(IObjectStore store, ArchiveKeys keys, string url, CancellationToken cancellationToken) : IDisposable
{
    private readonly ObjectCodec codec = new(keys);

    public string Url => url;

    /// <inheritdoc cref="IObjectStore.IsFolder"/>
    public bool IsFolder => store.IsFolder;

    /// <inheritdoc cref="IObjectStore.IsThreadSafe"/>
    internal bool IsThreadSafe => store.IsThreadSafe;

    public ArchiveKeys Keys => keys;

    /// <summary>Parses a cluster ID of 16 hexadecimal digits; null for any other text.</summary>
    public static ulong? ParseClusterId(string text) =>
        text.Length == 16 && ulong.TryParse(text, NumberStyles.AllowHexSpecifier, CultureInfo.InvariantCulture, out var id) ? id : null;

    public IReadOnlyList<HistoryId> ListHistories() => [.. List("").Select(HistoryId.ParseFolder).OfType<HistoryId>()];

    public IReadOnlyList<ulong> ListClusters() => [.. ListHistories().Select(id => id.ClusterId).Distinct()];

    /// <summary>Gives access to one history's folder.</summary>
    public ClusterArchive Of(HistoryId id) => new(this, id);

    public void Dispose() => store.Dispose();

    /// <summary>The archive as a reader with other keys sees it. Both share one connection, which this one owns.</summary>
    internal Archive WithKeys(ArchiveKeys others) => new(store, others, url, cancellationToken);

    internal IEnumerable<string> List(string folder, string after = "") => StoreUnlessCancelled().List(folder, after);

    internal IEnumerable<(string Name, long? Bytes)> ListWithSizes(string folder, string after = "") =>
        StoreUnlessCancelled().ListWithSizes(folder, after);

    /// <summary>Reads an object and checks its checksum. One that is gone is not damaged: retention may have deleted it.</summary>
    internal bool IsDamaged(string name)
    {
        try
        {
            return StoreUnlessCancelled().Read(name) is { } stored && !ObjectCodec.IsIntact(name, stored);
        }
        catch (DamagedArchiveException)
        {
            return true;
        }
    }

    internal void Delete(string name) => StoreUnlessCancelled().Delete(name);

    /// <returns>The object's size.</returns>
    internal int Write(string name, ReadOnlySpan<byte> content)
    {
        var encoded = codec.Encode(name, content);
        try
        {
            StoreUnlessCancelled().Write(name, encoded);
        }
        catch (BackupException failure) when (S3Failures.IsRefusal(failure))
        {
            // A locked bucket refuses to overwrite, which happens whenever a step is repeated or a response was lost.
            if (!Has(name, content))
            {
                throw;
            }
        }

        return encoded.Count;
    }

    internal byte[] Read(string name) =>
        codec.Decode(name, StoreUnlessCancelled().Read(name) ?? throw new DamagedArchiveException($"{name} is missing."));

    private bool Has(string name, ReadOnlySpan<byte> content)
    {
        try
        {
            return content.SequenceEqual(Read(name));
        }
        catch (BackupException)
        {
            return false;
        }
    }

    private IObjectStore StoreUnlessCancelled()
    {
        cancellationToken.ThrowIfCancellationRequested();
        return store;
    }
}
