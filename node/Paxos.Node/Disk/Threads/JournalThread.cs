using Paxos.Disk;
using Paxos.Disk.Journals;
using Paxos.Node.Disk.Linux;

namespace Paxos.Node.Disk.Threads;

/// <summary>The thread that writes a journal.</summary>
internal sealed class JournalThread : IDisposable
{
    private readonly JournalWriter writer;
    private readonly Action<DiskException> onFailure;
    private readonly WakeSignal wakeSignal;
    private readonly Thread thread;

    /// <summary>Creates the thread without starting it.</summary>
    /// <param name="wakeSignal">The one that the writer's <see cref="JournalWriter.OnWork"/> wakes.</param>
    /// <param name="onFailure">
    /// Called on the thread when the disk has failed, and expected to terminate the process: what waits will never be durable.
    /// </param>
    public JournalThread(JournalWriter writer, WakeSignal wakeSignal, Action<DiskException> onFailure)
    {
        this.writer = writer;
        this.onFailure = onFailure;
        this.wakeSignal = wakeSignal;
        thread = new Thread(Run) { Name = "journal", IsBackground = true };
    }

    public void Start() => thread.Start();

    /// <summary>
    /// Flushes the queue, writes the journal's end marker and joins the thread. Records that do not fit on a full disk are dropped; they
    /// were never acknowledged.
    /// </summary>
    public void Dispose()
    {
        writer.Stop();
        if (!thread.ThreadState.HasFlag(ThreadState.Unstarted))
        {
            thread.Join();
        }
    }

    private void Run()
    {
        try
        {
            for (var (work, delay) = writer.PlanWork(); work != JournalWork.End; (work, delay) = writer.PlanWork())
            {
                if (delay == TimeSpan.Zero)
                {
                    writer.Perform(work);
                }
                else
                {
                    wakeSignal.Wait(delay);
                }
            }
        }
        catch (DiskException failure)
        {
            // There is no second try: the kernel may have dropped what it could not write, and a retry would "succeed".
            writer.Stop();
            onFailure(failure);
        }
    }
}
