using Paxos.Node.Memory;
using Paxos.Protocol;
using Paxos.Protocol.Store.Views;

namespace Paxos.Node.Loop;

/// <summary>
/// Runs a learner's work on frozen views, in the order of arrival. It is a thread of its own, because the thread pool is small and small
/// calls would wait behind this work there. The learner bounds how much waits. The thread starts with the first work.
/// </summary>
/// <param name="guard">Runs the thread's loop, and ends the process if that throws.</param>
internal sealed class ViewThread(Inbox inbox, Action<Action> guard)
{
    private readonly Queue<(NodeId Learner, ViewWork Work)> queue = new();
    private Thread? thread;

    public void Enqueue(NodeId learner, ViewWork work)
    {
        lock (queue)
        {
            queue.Enqueue((learner, work));
            Monitor.Pulse(queue);
            if (thread is null)
            {
                thread = new Thread(() => guard(Run)) { Name = "views", IsBackground = true };
                thread.Start();
            }
        }
    }

    private void Run()
    {
        while (true)
        {
            RunNext();
        }
    }

    // A method of its own, so that no local variable keeps the last view alive while the thread waits.
    [System.Runtime.CompilerServices.MethodImpl(System.Runtime.CompilerServices.MethodImplOptions.NoInlining)]
    private void RunNext()
    {
        (NodeId Learner, ViewWork Work) next;
        lock (queue)
        {
            while (!queue.TryDequeue(out next))
            {
                Monitor.Wait(queue);
            }
        }

        inbox.PostFromHost(next.Learner, next.Work.Run(SliceBuffers.Rent));
    }
}
