namespace Paxos.Backup.Storage;

/// <summary>The storage behind an archive: a folder or an S3 bucket. Every call may throw <see cref="BackupException"/>.</summary>
public interface IObjectStore : IDisposable
{
    /// <summary>Whether this is a folder: requests cost nothing, and it looks empty while its volume is not mounted.</summary>
    public bool IsFolder => false;

    /// <summary>Whether several threads may read at once.</summary>
    public bool IsThreadSafe => true;

    /// <summary>Makes an object durable. Readers see all of it or nothing.</summary>
    public void Write(string name, ArraySegment<byte> content);

    /// <returns>Null if there is no such object.</returns>
    public byte[]? Read(string name);

    /// <summary>The names directly in a folder, in ordinal order, relative to it. Subfolders end with a slash.</summary>
    /// <param name="folder">Ends with a slash, or is empty.</param>
    /// <param name="after">Only names that sort after this one are listed.</param>
    /// <returns>Read page by page while it is enumerated.</returns>
    public IEnumerable<string> List(string folder, string after = "");

    /// <summary>Like <see cref="List"/>, with each object's size; that is null for a subfolder, or if the store does not tell.</summary>
    public IEnumerable<(string Name, long? Bytes)> ListWithSizes(string folder, string after = "") =>
        List(folder, after).Select(name => (name, (long?)null));

    /// <summary>Deletes an object if it is there.</summary>
    public void Delete(string name);
}

/// <summary>An archive or a file cannot be used. The message has the cause and the next step, in whole sentences.</summary>
public class BackupException(string message, Exception? cause = null) : Exception(message, cause)
{
    /// <summary>The intact object that could not be decrypted, and the id of its key; null for any other failure.</summary>
    internal (string Path, ulong Id)? MissingKey { get; init; }
}

/// <summary>An object of an archive is missing, or is not what was written.</summary>
internal sealed class DamagedArchiveException(string message) : BackupException(message);
