using Paxos.Disk;

namespace Paxos.Node.Disk.Threads;

/// <summary>A disk whose calls are monitored while they are in flight.</summary>
/// <param name="monitor">The monitor of the one thread that uses this object.</param>
internal sealed class MonitoredDisk(IDisk disk, DiskStallMonitor monitor) : IDisk
{
    public string Path => disk.Path;

    public IReadOnlyList<string> List()
    {
        using var call = monitor.Begin("readdir");
        return disk.List();
    }

    public IDiskFile Open(string name)
    {
        using var call = monitor.Begin("open");
        return new MonitoredFile(disk.Open(name), monitor);
    }

    public IDiskFile Create(string name)
    {
        using var call = monitor.Begin("open");
        return new MonitoredFile(disk.Create(name), monitor);
    }

    public void Rename(string from, string to)
    {
        using var call = monitor.Begin("rename");
        disk.Rename(from, to);
    }

    public void Delete(string name)
    {
        using var call = monitor.Begin("unlink");
        disk.Delete(name);
    }

    public void DeleteGradually(string name)
    {
        using var call = monitor.Begin("unlink");
        disk.DeleteGradually(name);
    }

    public void SyncFolder()
    {
        using var call = monitor.Begin("fsync");
        disk.SyncFolder();
    }

    private sealed class MonitoredFile(IDiskFile file, DiskStallMonitor monitor) : IDiskFile
    {
        public string Path => file.Path;

        public bool IsReserved => file.IsReserved;

        public long Length => file.Length;

        public int Read(long offset, Span<byte> buffer)
        {
            using var call = monitor.Begin("pread");
            return file.Read(offset, buffer);
        }

        public void Write(long offset, ReadOnlySpan<byte> bytes)
        {
            using var call = monitor.Begin("pwrite");
            file.Write(offset, bytes);
        }

        public void Sync()
        {
            using var call = monitor.Begin("fdatasync");
            file.Sync();
        }

        public void Allocate(long length)
        {
            using var call = monitor.Begin("fallocate");
            file.Allocate(length);
        }

        public void Dispose() => file.Dispose();
    }
}
