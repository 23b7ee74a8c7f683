using System.Collections.Concurrent;
using Paxos.Consensus.Messages;
using Paxos.Disk;
using Paxos.Disk.Journals;
using Paxos.Disk.Segments;
using Paxos.Primitives;

namespace Paxos.Node.Disk.Threads;

/// <summary>
/// Reads an acceptor's votes from its journal, on a thread of its own, so that neither the roles nor new votes wait for that. The
/// acceptor has one request in flight at a time.
/// </summary>
internal sealed class VoteReaderThread : IDisposable
{
    private readonly BlockingCollection<JournalReadRequest> requests = [];
    private readonly Thread thread;

    /// <summary>Creates the thread without starting it.</summary>
    /// <param name="report">Takes the results for the acceptor; called on this thread.</param>
    /// <param name="onFailure">Called when the disk fails; terminates the process.</param>
    public VoteReaderThread(IDisk disk, JournalIndex index, Action<Message> report, Action<DiskException> onFailure)
    {
        thread = new Thread(Run) { Name = "votes", IsBackground = true };

        void Run()
        {
            try
            {
                foreach (var request in requests.GetConsumingEnumerable())
                {
                    report(new VoteReader(index, request).Read(disk));
                }
            }
            catch (DiskException failure)
            {
                onFailure(failure);
            }
        }
    }

    public void Start() => thread.Start();

    /// <summary>Takes a request; never waits for the disk.</summary>
    public void Enqueue(JournalReadRequest request) => requests.Add(request);

    /// <summary>Stops after the read in flight. No request may follow.</summary>
    public void Dispose()
    {
        requests.CompleteAdding();
        if (thread.IsAlive)
        {
            thread.Join();
        }

        requests.Dispose();
    }
}
