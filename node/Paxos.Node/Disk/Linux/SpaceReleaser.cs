using System.Collections.Concurrent;
using System.Runtime.InteropServices;
using Microsoft.Win32.SafeHandles;
using Paxos.Disk;

namespace Paxos.Node.Disk.Linux;

/// <summary>
/// Frees the blocks of deleted files a little at a time, on a thread of its own. Freeing a whole segment at once can hold up every sync
/// on the device for a tenth of a second, and all acceptors trim at the same moment. Files are already unlinked, so if the process exits,
/// the kernel frees the rest.
/// </summary>
internal sealed class SpaceReleaser : IDisposable
{
    /// <summary>The bytes that are freed at once.</summary>
    public const int StepBytes = 1 << 20;

    /// <summary>The maximum number of queued files, each holding a descriptor. Further files are freed at once.</summary>
    public const int WaitingMax = 16;

    // Lets waiting syncs reach the device between two steps.
    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(5);

    private readonly BlockingCollection<SafeFileHandle> queue = new(WaitingMax);
    private readonly string folder;
    private readonly Action<long> afterStep;
    private readonly Thread thread;

    /// <param name="folder">The folder that the files were deleted from.</param>
    /// <param name="afterStep">Replaces the pause, and gets the bytes that the file has left.</param>
    public SpaceReleaser(string folder, Action<long>? afterStep = null)
    {
        this.folder = folder;
        this.afterStep = afterStep ?? (_ => Thread.Sleep(Pause));
        thread = new Thread(Run) { Name = "releaser", IsBackground = true };
        thread.Start();
    }

    /// <summary>Takes over the descriptor of a deleted file, which is open for writing.</summary>
    public void Release(SafeFileHandle file)
    {
        if (!queue.TryAdd(file))
        {
            file.Dispose();
        }
    }

    /// <summary>Frees what is left at once.</summary>
    public void Dispose()
    {
        if (thread.IsAlive)
        {
            queue.CompleteAdding();
            thread.Join();
            queue.Dispose();
        }
    }

    // Somebody may have linked the file elsewhere as a backup, or be copying it. It must stay intact for them.
    private static bool IsUnshared(SafeFileHandle file)
    {
        Span<byte> statx = stackalloc byte[LibC.StatusBytes];
        if (LibC.Status(file, string.Empty, LibC.EmptyPath, LibC.StatusLinks, ref MemoryMarshal.GetReference(statx)) != 0
            || MemoryMarshal.Read<uint>(statx[LibC.StatusLinksOffset..]) != 0)
        {
            return false;
        }

        // The kernel grants a write lease only if no other descriptor has the file open. An open during the lease raises a signal, so the
        // default SIGIO, which would terminate the process, is first replaced by an ignored one.
        return LibC.Control(file, LibC.SetSignal, LibC.IgnoredSignal) == 0
            && LibC.Control(file, LibC.SetLease, LibC.WriteLease) == 0
            && LibC.Control(file, LibC.SetLease, LibC.NoLease) == 0;
    }

    // Makes the unlink durable before truncating, or a power loss could bring back a truncated file. Ignoring an error is safe: the kernel
    // also reports it on the journal's own descriptor of the folder.
    private bool TrySyncFolder()
    {
        try
        {
            LinuxDisk.SyncFolder(folder);
            return true;
        }
        catch (DiskException)
        {
            return false;
        }
    }

    // No error matters here: closing the file frees what is left.
    private void Run()
    {
        foreach (var file in queue.GetConsumingEnumerable())
        {
            using (file)
            {
                var newLength = IsUnshared(file) && TrySyncFolder() ? LibC.Seek(file, 0, LibC.SeekEnd) - StepBytes : 0;
                for (; newLength > 0 && !queue.IsAddingCompleted && LibC.SetLength(file, newLength) == 0; newLength -= StepBytes)
                {
                    afterStep(newLength);
                }
            }
        }
    }
}
