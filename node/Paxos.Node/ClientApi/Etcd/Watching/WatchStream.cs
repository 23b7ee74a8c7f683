using System.Runtime.CompilerServices;
using System.Threading.Channels;
using Paxos.Node.ClientApi.Users;
using Paxos.Serving.Watching;

namespace Paxos.Node.ClientApi.Etcd.Watching;

/// <summary>
/// Shares a <see cref="WatchSession"/>, the state of one etcd Watch stream, between a receiving and a sending task. Dispose it after both
/// have finished.
/// </summary>
internal sealed class WatchStream : IDisposable
{
    private readonly WatchRegistry registry;
    private readonly WatchSession session;
    private readonly CancellationTokenRegistration onEnded;
    private readonly Channel<bool> hasReplies = Channel.CreateBounded<bool>(1);
    private readonly Channel<bool> acceptsCommands = Channel.CreateBounded<bool>(1);
    private readonly TaskCompletionSource evicted = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly CancellationToken ended;

    /// <param name="ended">Cancels both waits without throwing, because an exception would dominate the cost of a short stream.</param>
    public WatchStream(WatchRegistry registry, Credentials credentials, CancellationToken ended)
    {
        this.registry = registry;
        this.ended = ended;

        // Run calls the hub, the state machine that serves all of the node's watches, under its lock.
        session = registry.Run(credentials.Connection?.Number ?? 0, (hub, connection, _) => hub.Open(this, connection));
        onEnded = ended.Register(() =>
        {
            OnSignal(SessionSignal.HasReplies);
            OnSignal(SessionSignal.TakesCommands);
        });
    }

    /// <summary>Completes when the stream is evicted because its caller stopped reading while watch memory was exhausted.</summary>
    public Task Evicted => evicted.Task;

    /// <summary>Submits a command, and waits until another one may follow or the stream has ended.</summary>
    public async ValueTask SubmitAsync(WatchCommand command)
    {
        if (!registry.Run((session, command), static (hub, state, now) => hub.Submit(state.session, state.command, now))
            && !ended.IsCancellationRequested)
        {
            await acceptsCommands.Reader.ReadAsync(CancellationToken.None);
        }
    }

    /// <summary>
    /// Frees the replies that the previous call returned, and waits for more. Returns an empty list once the stream has ended.
    /// </summary>
    [AsyncMethodBuilder(typeof(PoolingAsyncValueTaskMethodBuilder<>))]
    public async ValueTask<IReadOnlyList<WatchReply>> TakeAsync()
    {
        while (!ended.IsCancellationRequested)
        {
            if (registry.Run(session, static (hub, session, now) => hub.Take(session, now)) is { Count: > 0 } replies)
            {
                return replies;
            }

            await hasReplies.Reader.ReadAsync(CancellationToken.None);
        }

        return [];
    }

    /// <summary>Reports that the caller is still reading, so that the stream is not evicted as stalled.</summary>
    public void OnBytesTaken() => registry.Run(session, static (_, session, _) =>
    {
        WatchHub.OnBytesTaken(session);
        return true;
    });

    public void OnSignal(SessionSignal signal) => _ = signal switch
    {
        SessionSignal.HasReplies => hasReplies.Writer.TryWrite(true),
        SessionSignal.TakesCommands => acceptsCommands.Writer.TryWrite(true),
        _ => evicted.TrySetResult(),
    };

    public void Dispose()
    {
        onEnded.Dispose();
        registry.Run((hub, now) => hub.Close(session, now));
    }
}
