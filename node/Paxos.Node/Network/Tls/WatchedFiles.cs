using System.Formats.Asn1;
using System.Security.Cryptography;
using Paxos.Node.Settings;

namespace Paxos.Node.Network.Tls;

/// <summary>
/// Files that belong together and are reloaded while the node runs. Their contents are compared, because inotify and timestamps miss the
/// symbolic link that Kubernetes swaps above them. One thread refreshes; any may read.
/// </summary>
internal abstract class WatchedFiles(IReadOnlyList<SettingFile> files)
{
    private FileContent[] lastRead = [];
    private FileContent[] applied = [];
    private volatile string? loadError;

    public SettingFile File => files[0];

    /// <summary>Why the files' present contents are not in use; null if they are.</summary>
    public string? Refused => loadError;

    /// <summary>What is in use, for the log.</summary>
    public abstract string Summary { get; }

    /// <summary>What an administrator should act on; null if nothing.</summary>
    public virtual string? FindWarning() => loadError is { } reason ? $"{reason} The previously loaded version stays in use." : null;

    /// <exception cref="TlsFileException">A file cannot be used.</exception>
    public void Load()
    {
        lastRead = [.. files.Select(FileContent.Read)];
        ApplyLastRead();
    }

    /// <summary>Loads new contents once two reads agree, so that a half-written file is never used.</summary>
    /// <returns>Whether new contents were loaded.</returns>
    public bool Refresh()
    {
        var previousRead = lastRead;
        lastRead = [.. files.Select(FileContent.Read)];
        if (!AreSame(lastRead, previousRead))
        {
            return false;
        }

        try
        {
            // Refused contents are retried: they may become valid, or their CA may be added.
            var isNew = !AreSame(lastRead, applied);
            if (isNew)
            {
                ApplyLastRead();
            }

            loadError = null;
            return isNew;
        }
        catch (TlsFileException failure)
        {
            loadError = failure.Message;
            return false;
        }
    }

    /// <summary>Puts the contents in use, or throws <see cref="TlsFileException"/> and changes nothing.</summary>
    protected abstract void Apply(IReadOnlyList<FileContent> contents, bool isFirst);

    private static bool AreSame(FileContent[] left, FileContent[] right) => left.Zip(right).All(pair => pair.First.IsSameAs(pair.Second));

    private void ApplyLastRead()
    {
        try
        {
            Apply(lastRead, isFirst: applied.Length == 0);
            applied = lastRead;
        }
        catch (Exception failure) when (failure is CryptographicException or AsnContentException or NotSupportedException)
        {
            throw new TlsFileException($"{File} is damaged, or has the wrong format. Replace it. ({failure.Message})");
        }
    }
}

/// <summary>A file of TLS cannot be used. The message names the file, what it has, and what it should have.</summary>
internal sealed class TlsFileException(string message) : Exception(message);
