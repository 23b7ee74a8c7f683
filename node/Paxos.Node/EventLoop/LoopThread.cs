namespace Paxos.Node.EventLoop;

/// <summary>Starts and stops the event loop's own thread, and the threads of the roles' disks.</summary>
internal sealed class LoopThread(NodeHost host, HostedRoles roles, Inbox inbox, NodeFailure failure) : IDisposable
{
    private readonly CancellationTokenSource stopping = new();
    private Thread? thread;

    public void Start()
    {
        foreach (var hosted in roles.All)
        {
            hosted.Disk?.Start();
        }

        // From here on, a thread that delivers a message runs the event loop. That must not happen before the disk threads have started.
        Action runPending = host.RunPending;
        inbox.OnArrival = () => failure.ExitOnException(runPending);
        thread = new Thread(() => failure.ExitOnException(Run)) { Name = "node", IsBackground = true };
        thread.Start();
    }

    /// <summary>Announces by gossip that the node leaves, and flushes and closes the journals.</summary>
    public async Task StopAsync()
    {
        await stopping.CancelAsync();
        thread?.Join();
        foreach (var hosted in roles.All)
        {
            hosted.Disk?.Dispose();
        }
    }

    public void Dispose() => stopping.Dispose();

    private void Run()
    {
        host.Run(stopping.Token);
        roles.Membership.Leave();
        host.Drain();
    }
}
