using System.Formats.Asn1;
using System.Security.Cryptography;
using Paxos.Node.Settings;

namespace Paxos.Node.Network.Tls;

/// <summary>
/// Files that belong together and are read again while the node runs. Their contents are compared, because inotify and times miss the
/// link that Kubernetes swaps above them. One thread refreshes; any may read.
/// </summary>
internal abstract class WatchedFiles(IReadOnlyList<SettingFile> files)
{
    private FileContent[] seen = [];
    private FileContent[] taken = [];
    private volatile string? refused;

    public SettingFile File => files[0];

    /// <summary>Why the files' present contents are not in use; null if they are.</summary>
    public string? Refused => refused;

    /// <summary>What is in use, for the log.</summary>
    public abstract string Summary { get; }

    /// <summary>What a person should act on; null if nothing.</summary>
    public virtual string? FindWarning() => refused is { } reason ? $"{reason} The former contents stay in use." : null;

    /// <exception cref="TlsFileException">The files are of no use.</exception>
    public void Load()
    {
        seen = [.. files.Select(FileContent.Read)];
        TakeSeen();
    }

    /// <summary>Takes new contents once two readings agree, so never a file that is half written.</summary>
    /// <returns>Whether it took any.</returns>
    public bool Refresh()
    {
        var before = seen;
        seen = [.. files.Select(FileContent.Read)];
        if (!AreSame(seen, before))
        {
            return false;
        }

        try
        {
            // Refused contents are tried again: their time may come, or their CA.
            var isNew = !AreSame(seen, taken);
            if (isNew)
            {
                TakeSeen();
            }

            refused = null;
            return isNew;
        }
        catch (TlsFileException failure)
        {
            refused = failure.Message;
            return false;
        }
    }

    /// <summary>Puts the contents in use, or throws <see cref="TlsFileException"/> and changes nothing.</summary>
    protected abstract void Take(IReadOnlyList<FileContent> contents, bool isFirst);

    private static bool AreSame(FileContent[] left, FileContent[] right) => left.Zip(right).All(pair => pair.First.IsSameAs(pair.Second));

    private void TakeSeen()
    {
        try
        {
            Take(seen, isFirst: taken.Length == 0);
            taken = seen;
        }
        catch (Exception failure) when (failure is CryptographicException or AsnContentException or NotSupportedException)
        {
            throw new TlsFileException($"{File} is damaged, or of another kind. Replace it. ({failure.Message})");
        }
    }
}

/// <summary>A file of TLS cannot be used. The message names the file, what it has, and what it should have.</summary>
internal sealed class TlsFileException(string message) : Exception(message);
