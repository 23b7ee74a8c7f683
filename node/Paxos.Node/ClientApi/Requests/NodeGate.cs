using System.Collections.Immutable;

namespace Paxos.Node.ClientApi.Requests;

/// <summary>The first stage of a request: whether this node accepts any, between its start and its stop. Thread-safe.</summary>
internal sealed class NodeGate(TimeProvider time)
{
    public const string StoppingReason = "this node is shutting down";

    /// <summary>
    /// The startup grace period. A node without a leader after this time is presumed partitioned, so calls stop waiting for it.
    /// </summary>
    public static readonly TimeSpan StartTime = TimeSpan.FromSeconds(10);

    private readonly TaskCompletionSource started = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private ImmutableList<string> holds = [];
    private long startedAt = time.GetTimestamp();
    private volatile bool hasJoined;
    private volatile bool isRoleReady;
    private volatile bool isStopping;

    /// <summary>Whether the node has begun to accept requests.</summary>
    public bool IsOpen => hasJoined && Volatile.Read(ref holds).IsEmpty;

    /// <summary>Whether the client role has a leader and a learner at present.</summary>
    public bool IsRoleReady => isRoleReady;

    /// <summary>
    /// Takes the client role's state. Until that has been ready once, each request is refused, because another client node would serve it
    /// sooner. Later the role lets requests wait, because an election is soon over.
    /// </summary>
    public void Observe(bool isReady)
    {
        isRoleReady = isReady;
        hasJoined |= isReady;
        if (IsOpen)
        {
            started.TrySetResult();
        }
    }

    /// <summary>Refuses all requests until the same reason is released.</summary>
    public void Hold(string reason) => ImmutableInterlocked.Update(ref holds, it => it.Add(reason));

    public void Release(string reason) => ImmutableInterlocked.Update(ref holds, it => it.Remove(reason));

    public void Stop()
    {
        isStopping = true;
        started.TrySetResult();
    }

    /// <summary>Restarts the <see cref="StartTime"/>, so that it excludes recovery from the disks.</summary>
    public void OnDisksRead() => startedAt = time.GetTimestamp();

    /// <summary>Why a request is refused; null if it is not.</summary>
    public string? FindRefusal()
    {
        if (Volatile.Read(ref holds) is [var hold, ..])
        {
            return hold;
        }

        if (!hasJoined)
        {
            return "this node is starting and has not found a leader and a learner yet";
        }

        return isStopping ? StoppingReason : null;
    }

    /// <summary>Waits until the node accepts requests or stops, but not beyond the <see cref="StartTime"/>.</summary>
    public async Task WaitForStartAsync(TimeSpan timeout, CancellationToken cancellationToken)
    {
        var ticks = Math.Clamp((StartTime - time.GetElapsedTime(startedAt)).Ticks, 0, timeout.Ticks);
        await await Task.WhenAny(started.Task, Task.Delay(TimeSpan.FromTicks(ticks), time, cancellationToken));
    }
}
