using System.Collections.Concurrent;
using System.Runtime.InteropServices;
using Microsoft.Win32.SafeHandles;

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

    private readonly BlockingCollection<SafeFileHandle> waiting = new(WaitingMax);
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
        if (!waiting.TryAdd(file))
        {
            file.Dispose();
        }
    }

    /// <summary>Frees what is left at once.</summary>
    public void Dispose()
    {
        if (thread.IsAlive)
        {
            waiting.CompleteAdding();
            thread.Join();
            waiting.Dispose();
        }
    }

    // Somebody may have linked the file elsewhere as a backup, or be copying it. It must stay intact for them.
    private static bool IsUnshared(SafeFileHandle file)
    {
        Span<byte> status = stackalloc byte[LibC.StatusBytes];
        if (LibC.Status(file, string.Empty, LibC.EmptyPath, LibC.StatusLinks, ref MemoryMarshal.GetReference(status)) != 0
            || MemoryMarshal.Read<uint>(status[LibC.StatusLinksOffset..]) != 0)
        {
            return false;
        }

        // The kernel grants a write lease only for the sole descriptor of a file. Whoever opens it meanwhile causes a signal, which must
        // not be the usual one, because that terminates the process.
        return LibC.Control(file, LibC.SetSignal, LibC.IgnoredSignal) == 0
            && LibC.Control(file, LibC.SetLease, LibC.WriteLease) == 0
            && LibC.Control(file, LibC.SetLease, LibC.NoLease) == 0;
    }

    // Otherwise a power loss might undo the unlink and leave a truncated file. The journal's own descriptor still gets any error.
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
        foreach (var file in waiting.GetConsumingEnumerable())
        {
            using (file)
            {
                var left = IsUnshared(file) && TrySyncFolder() ? LibC.Seek(file, 0, LibC.SeekEnd) - StepBytes : 0;
                for (; left > 0 && !waiting.IsAddingCompleted && LibC.SetLength(file, left) == 0; left -= StepBytes)
                {
                    afterStep(left);
                }
            }
        }
    }
}
