using Paxos.Consensus.Gossip;
using Paxos.Node.Telemetry.Writes;
using Paxos.Primitives;
using Paxos.Primitives.Timing;
using Paxos.Serving.Roles;

namespace Paxos.Node.EventLoop;

/// <summary>
/// The event loop of all roles in the process. One thread at a time owns it. A run takes a bounded number of messages from the inbox,
/// advances time if a tick is due, and handles every role's effects (its output: events, messages and journal records). A message that
/// depends on a record is sent only when that record is durable (rule D1 in protocol.md); other messages are sent at once.
/// </summary>
/// <remarks>
/// The thread that delivers a message runs the loop itself, because waking another thread costs more than most messages do. If another
/// thread owns the loop, that one sees the message before it gives up ownership. The host's own thread handles ticks and whatever is left
/// over.
/// </remarks>
/// <param name="router">Delivers what the roles send.</param>
/// <param name="heartbeat">The roles' shortest timer interval. The loop ticks at least twice per interval.</param>
internal sealed class NodeHost(
    HostedRoles hostedRoles,
    Inbox inbox,
    MessageRouter router,
    IEnumerable<ITickObserver> tickObservers,
    IEnumerable<IRoleEventObserver> eventObservers,
    TimeSpan heartbeat,
    TimeProvider timeProvider,
    StepTimer? timer = null,
    WriteRecorder? writes = null)
{
    /// <summary>The maximum number of messages per run: a few milliseconds of work, so that effects and ticks are not delayed.</summary>
    public const int MessagesPerRunMax = 1_024;

    /// <summary>
    /// The maximum number of runs on a thread that delivers a message. It has other work, so the host's thread does the rest.
    /// </summary>
    public const int PendingRunsMax = 16;

    /// <summary>
    /// The longest time between two ticks. Messages never wait for one, so it only limits how precisely the roles measure time. More
    /// frequent ticks would be a large part of what an idle node costs.
    /// </summary>
    public static readonly TimeSpan TickIntervalMax = TimeSpan.FromMilliseconds(50);

    private readonly HostedRole[] roles = [.. hostedRoles.All];
    private readonly Dictionary<Role, HostedRole> hostedByRole = hostedRoles.All.ToDictionary(hosted => hosted.Role.Id.Role);
    private readonly Learner? learner = hostedRoles.All.Select(hosted => hosted.Role).OfType<Learner>().FirstOrDefault();
    private readonly List<Envelope> messages = new(MessagesPerRunMax);
    private readonly long tickMilliseconds = (long)Math.Min(heartbeat.TotalMilliseconds / 2, TickIntervalMax.TotalMilliseconds);
    private readonly long startedAt = timeProvider.GetTimestamp();
    private readonly BatchHasher hasher = new();
    private readonly RoleClock clock = new(start: default);

    // In milliseconds of the monotonic clock, which any thread may read to check whether a tick is due.
    private long nextTickAt;
    private int isLoopOwned;
    private volatile bool hasPendingWork;

    private bool HasWork => inbox.Count > 0 || hasPendingWork || Now().Milliseconds >= Volatile.Read(ref nextTickAt);

    /// <summary>
    /// Runs the loop until <paramref name="cancellationToken"/> is cancelled; to be called on a thread of its own. It keeps the ownership
    /// at its end, so that no other thread runs the loop any more.
    /// </summary>
    public void Run(CancellationToken cancellationToken)
    {
        using var registration = cancellationToken.Register(inbox.Wake);
        while (!cancellationToken.IsCancellationRequested)
        {
            RunRepeatedly(int.MaxValue, continuesBatch: true);

            // At least a millisecond: another thread may own the loop just when a tick is due, and handles it.
            var untilTick = Volatile.Read(ref nextTickAt) - Now().Milliseconds;
            inbox.Wait(TimeSpan.FromMilliseconds(Math.Clamp(untilTick, 1, tickMilliseconds)));
        }

        SpinWait.SpinUntil(TryTakeOwnership);
    }

    /// <summary>Processes pending messages on the calling thread, unless another thread owns the loop.</summary>
    public void RunPending()
    {
        if (RunRepeatedly(PendingRunsMax, continuesBatch: false) == PendingRunsMax || hasPendingWork)
        {
            inbox.Wake();
        }
    }

    /// <summary>One run of the loop, by its owner.</summary>
    public void RunOnce()
    {
        writes?.BeginRun();
        messages.Clear();
        inbox.Take(messages, MessagesPerRunMax);
        foreach (var envelope in messages)
        {
            timer?.Begin(envelope.Message.GetType());
            Dispatch(envelope);
            hasher.Observe(envelope.Message);
        }

        var monotonic = Now();
        var isTick = monotonic.Milliseconds >= nextTickAt;
        var now = isTick ? clock.Tick(monotonic) : clock.Read(monotonic);
        for (var index = 0; index < roles.Length; index++)
        {
            roles[index].Role.AdvanceClock(now);
        }

        if (isTick)
        {
            timer?.Begin("the roles' timers");
            Volatile.Write(ref nextTickAt, monotonic.Milliseconds + tickMilliseconds);
            foreach (var hosted in roles)
            {
                hosted.Role.ObserveStalls(clock, now);
                hosted.Role.Tick(now);
            }
        }

        timer?.Begin(learner?.HasPausedBatch == true ? "applying a batch" : "waiting reads and the roles' output");
        HandleEffects();
        hasPendingWork = learner?.HasPendingWork == true;
        if (isTick)
        {
            // Messages must not wait for the observers.
            router.Flush();
            timer?.Begin("status reports");
            foreach (var observer in tickObservers)
            {
                observer.AfterTick(hostedRoles, now);
            }
        }

        timer?.EndStep();
    }

    /// <summary>Handles the roles' last effects, after <see cref="Run"/> has returned.</summary>
    public void Drain()
    {
        HandleEffects();
        router.Flush();
    }

    private void HandleEffects()
    {
        foreach (var hosted in roles)
        {
            var effects = hosted.Role.TakeEffects();
            foreach (var roleEvent in effects.Events)
            {
                foreach (var observer in eventObservers)
                {
                    observer.OnEvent(hosted.Role.Id, roleEvent);
                }
            }

            router.Deliver(effects.AtOnce, hosted.Disk);
            for (var index = 0; index < effects.AtOnce.Count; index++)
            {
                hasher.Observe(effects.AtOnce[index].Message);
            }

            // The barrier appends the records to the journal, and holds these messages back until the records are durable.
            hosted.Barrier.Pass(effects.Records, effects.AfterDurable);
        }
    }

    // A long batch is left to the host's thread. Any other thread is needed for the requests that are served meanwhile.
    private int RunRepeatedly(int runsMax, bool continuesBatch)
    {
        // A message that arrives while another thread owns the loop is seen by that thread: it looks again after it has given up ownership.
        var runs = 0;
        while (runs < runsMax && (continuesBatch || !hasPendingWork) && HasWork && TryTakeOwnership())
        {
            runs++;
            RunOnce();
            Interlocked.Exchange(ref isLoopOwned, 0);

            // Frames are encoded and written here, while another thread may run the loop.
            router.Flush();
        }

        return runs;
    }

    private bool TryTakeOwnership() => Interlocked.Exchange(ref isLoopOwned, 1) == 0;

    /// <summary>
    /// Gossip runs once per process, in the first role. A message for a role that is not here is dropped, and so are messages from the
    /// network for a role whose disk is far behind: the others repeat them.
    /// </summary>
    private void Dispatch(Envelope envelope)
    {
        if (envelope.Message is GossipMessage)
        {
            roles[0].Role.Receive(envelope);
        }
        else if (hostedByRole.TryGetValue(envelope.To.Role, out var hosted)
            && (envelope.From == NodeId.Host || hosted.Barrier.HasCapacity))
        {
            hosted.Role.Receive(envelope);
        }
    }

    private Instant Now() => new((long)timeProvider.GetElapsedTime(startedAt).TotalMilliseconds);
}
