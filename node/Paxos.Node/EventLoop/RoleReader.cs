using System.Threading.Channels;
using Paxos.Consensus.Nodes;
using Paxos.Primitives;

namespace Paxos.Node.EventLoop;

/// <summary>
/// Lets any thread read the state of the node's roles (proposer, acceptor, learner, client), which are not thread-safe. The caller queues a
/// function, and the event loop runs it after its next timer tick.
/// </summary>
internal sealed class RoleReader : ITickObserver
{
    private const int QueuedReadsMax = 16;

    // When it is full, callers wait.
    private readonly Channel<Action<IEnumerable<BaseNode>>> reads = Channel.CreateBounded<Action<IEnumerable<BaseNode>>>(QueuedReadsMax);

    /// <param name="read">Must return a copy or an immutable value.</param>
    public async Task<T> ReadAsync<T>(Func<IEnumerable<BaseNode>, T> read, CancellationToken cancellationToken)
    {
        var result = new TaskCompletionSource<T>(TaskCreationOptions.RunContinuationsAsynchronously);
        await reads.Writer.WriteAsync(roles => result.SetResult(read(roles)), cancellationToken);
        return await result.Task.WaitAsync(cancellationToken);
    }

    public void AfterTick(HostedRoles roles, Instant now)
    {
        for (var count = 0; count < QueuedReadsMax && reads.Reader.TryRead(out var read); count++)
        {
            read(roles.All.Select(hosted => hosted.Role));
        }
    }
}
