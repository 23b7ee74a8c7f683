using Paxos.Primitives;
using Paxos.Store.Views;

namespace Paxos.Node.EventLoop;

/// <summary>
/// Runs a learner's work on views (immutable point-in-time versions of the store), a step at a time. It has its own thread, because short
/// calls would queue behind this work in the small thread pool. The learner bounds the queue. The thread starts on demand.
/// </summary>
internal sealed class ViewThread(Inbox inbox, NodeFailure failure) : IHostMessageHandler
{
    private readonly Queue<(NodeId Learner, ViewWork Work)> queue = new();
    private Thread? thread;

    public bool TryHandle(NodeId from, Message message)
    {
        if (message is not ViewWork work)
        {
            return false;
        }

        Enqueue(from, work);
        return true;
    }

    private void Enqueue(NodeId learner, ViewWork work)
    {
        lock (queue)
        {
            queue.Enqueue((learner, work));
            Monitor.Pulse(queue);
            if (thread is null)
            {
                thread = new Thread(() => failure.ExitOnException(Run)) { Name = "views", IsBackground = true };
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

        if (next.Work.RunStep(SliceBuffers.Rent) is { } done)
        {
            inbox.PostFromHost(next.Learner, done);
        }
        else
        {
            Enqueue(next.Learner, next.Work);
        }
    }
}
