using Paxos.Node.Disk;

namespace Paxos.Node.Tests.Disk;

/// <summary>
/// A disk on which one kind of system call fails for as long as the test says so. What a write could not finish is half there.
/// </summary>
internal sealed class FaultyDisk(IDisk disk) : IDisk
{
    public string Path => disk.Path;

    /// <summary>The call that fails and how; null while none does.</summary>
    public (string Call, Errno Errno)? Fault { get; set; }

    /// <summary>Files that it is about; all, unless said otherwise.</summary>
    public Func<string, bool> IsAbout { get; set; } = _ => true;

    /// <summary>The failures so far, by file.</summary>
    public List<string> Failed { get; } = [];

    public List<string> DeletedGradually { get; } = [];

    public IReadOnlyList<string> List() => disk.List();

    public IDiskFile Open(string name)
    {
        Enter("open", name);
        return new FaultyFile(this, name, disk.Open(name));
    }

    public IDiskFile Create(string name)
    {
        Enter("open", name);
        return new FaultyFile(this, name, disk.Create(name));
    }

    public void Rename(string from, string to)
    {
        Enter("rename", from);
        disk.Rename(from, to);
    }

    public void Delete(string name)
    {
        Enter("unlink", name);
        disk.Delete(name);
    }

    public void DeleteGradually(string name)
    {
        Delete(name);
        DeletedGradually.Add(name);
    }

    public void SyncFolder()
    {
        Enter("fsync", string.Empty);
        disk.SyncFolder();
    }

    private bool Fails(string call, string name) => Fault?.Call == call && IsAbout(name);

    private void Enter(string call, string name)
    {
        if (Fails(call, name))
        {
            Failed.Add(name);
            throw new DiskException(call, name, Fault!.Value.Errno, "injected");
        }
    }

    private sealed class FaultyFile(FaultyDisk owner, string name, IDiskFile file) : IDiskFile
    {
        public string Path => file.Path;

        public long Length => file.Length;

        public int Read(long offset, Span<byte> buffer)
        {
            owner.Enter("pread", name);
            return file.Read(offset, buffer);
        }

        public void Write(long offset, ReadOnlySpan<byte> bytes)
        {
            if (owner.Fails("pwrite", name))
            {
                file.Write(offset, bytes[..(bytes.Length / 2)]);
            }

            owner.Enter("pwrite", name);
            file.Write(offset, bytes);
        }

        public void Sync()
        {
            owner.Enter("fdatasync", name);
            file.Sync();
        }

        public void Allocate(long length)
        {
            owner.Enter("fallocate", name);
            file.Allocate(length);
        }

        public void Dispose() => file.Dispose();
    }
}
