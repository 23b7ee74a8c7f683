using Paxos.Serving.Watching;
using Paxos.Store;

namespace Paxos.Simulator.Watching;

/// <summary>A caller with one stream. It pauses, and after a break it resumes its watches at any node, as Go's client does.</summary>
internal sealed class WatchClient(WatchWorld world, string name, ulong connection)
{
    private readonly SortedDictionary<long, WatchJudge> watches = [];
    private readonly Queue<WatchJudge> creating = new();
    private readonly Queue<WatchCommand> unsent = new();
    private readonly string user = world.Pick([.. StoreHistory.Users]);
    private WatchNode node = world.Nodes[0];
    private WatchSession? session;
    private bool maySubmit;
    private long pausedUntil;
    private long readAt;
    private long lastId;
    private long wantedProgress;

    public bool IsPaused => world.Agenda.Now < pausedUntil;

    public IReadOnlyCollection<WatchJudge> Watches => watches.Values;

    /// <summary>The revision in the last answer to a progress request.</summary>
    public long Progress { get; private set; }

    public void Connect()
    {
        Close();
        node = world.Pick([.. world.Nodes]);
        node.Step(hub => session = hub.Open(this, connection));
        world.Note(name, $"connects to {node}");
        maySubmit = true;
        Read(session!);
        Array.ForEach([.. watches.Values], Request);
        if (Progress < wantedProgress)
        {
            RequestProgress();
        }
    }

    public void Close()
    {
        if (session is { } open)
        {
            session = null;
            creating.Clear();
            unsent.Clear();
            node.Step(hub => hub.Close(open, world.Now));
        }
    }

    public void Pause(long milliseconds) => pausedUntil = world.Agenda.Now + milliseconds;

    /// <summary>Creates so many watches in the past at once that they share a pass.</summary>
    public void ResumeMany()
    {
        for (var count = 0; count < 6; count++)
        {
            CreateWatch(shareFromNow: 0);
        }
    }

    public void CreateWatch(double shareFromNow)
    {
        var key = world.Pick(StoreHistory.Keys.AsSpan());
        var end = world.Pick(default, default, StoreHistory.Bytes((char)(key + 2)), KeyRange.Unbounded);
        var start = world.Random.Chance(shareFromNow) ? 0 : Math.Max(1, world.History.Revision + world.Random.Next(-12, 4));
        var request = new CreateWatch(new KeyRange(StoreHistory.Bytes(key), end), start, user)
        {
            Id = ++lastId,
            Options = world.Pick(EventOptions.None, EventOptions.Previous, (EventOptions)world.Random.Next(0, 7)),
            NotifiesProgress = world.Random.Chance(0.2),
        };
        world.Note(name, $"creates watch {lastId} of {key} to {Convert.ToHexString(end.Span)} from {start} with {request.Options}");
        watches.Add(lastId, new WatchJudge(world, name, request));
        Request(watches[lastId]);
    }

    public void CancelWatch() => Submit(new CancelWatch(world.Pick([0, .. watches.Keys])));

    public void RequestProgress()
    {
        wantedProgress = world.History.Revision;
        Submit(new RequestProgress());
    }

    public void OnSignal(WatchSession signalled, SessionSignal signal)
    {
        var silence = world.Agenda.Now - readAt;
        WatchWorld.Expect(
            signal != SessionSignal.Evicted || silence >= WatchLimits.StallSeconds * 1_000,
            "watch-memory",
            () => $"{name} is evicted {silence} ms after it has read");
        After(world.Random.Next(0, 3), signalled, signal switch
        {
            SessionSignal.HasReplies => () => Read(signalled),
            SessionSignal.TakesCommands => ResumeSubmitting,
            _ => OnEvicted,
        });
    }

    private void After(long milliseconds, WatchSession? own, Action action) => world.Agenda.After(milliseconds, () =>
    {
        if (session == own)
        {
            action();
        }
    });

    private void OnEvicted()
    {
        world.Counters.EvictedStreams++;
        Close();
        After(Math.Max(0, pausedUntil - world.Agenda.Now), own: null, Connect);
    }

    private void Request(WatchJudge watch)
    {
        if (session is not null)
        {
            creating.Enqueue(watch);
            Submit(watch.Resume());
        }
    }

    private void Submit(WatchCommand command)
    {
        if (session is not null)
        {
            unsent.Enqueue(command);
            SubmitUnsent();
        }
    }

    private void ResumeSubmitting()
    {
        maySubmit = true;
        SubmitUnsent();
    }

    private void SubmitUnsent()
    {
        while (maySubmit && unsent.TryDequeue(out var command))
        {
            if (command is CreateWatch watch)
            {
                node.OnSubmitted(watch);
            }

            node.Step(hub => maySubmit = hub.Submit(session!, command, world.Now));
        }
    }

    private void Read(WatchSession own)
    {
        WatchReply[] replies = [];
        node.Step(hub => replies = [.. hub.Take(own, world.Now)]);
        readAt = world.Agenda.Now;
        if (replies.Length > 0)
        {
            After(Math.Max(world.Random.Next(0, 20), pausedUntil - world.Agenda.Now), own, () =>
            {
                Array.ForEach(replies, Judge);
                if (Array.Exists(replies, reply => reply.Kind == WatchReplyKind.Unavailable))
                {
                    Connect();
                }
                else
                {
                    Read(own);
                }
            });
        }
    }

    private void Judge(WatchReply reply)
    {
        world.Note(name, $"gets {reply.Kind} for watch {reply.WatchId} at {reply.Revision}");
        if (reply is { Kind: WatchReplyKind.Progress, WatchId: WatchReply.NoWatch })
        {
            Progress = reply.Revision;
            Array.ForEach([.. watches.Values.Where(watch => watch.IsCreated)], watch => watch.OnProgress(reply.Revision));
        }
        else if (reply.Kind != WatchReplyKind.Unavailable)
        {
            Judge(reply, reply.Kind is WatchReplyKind.Created or WatchReplyKind.Rejected ? creating.Dequeue() : watches[reply.WatchId]);
        }
    }

    private void Judge(WatchReply reply, WatchJudge watch)
    {
        switch (reply.Kind)
        {
            case WatchReplyKind.Created:
                watch.OnCreated(reply.Revision, node.MayBeStale);
                return;
            case WatchReplyKind.Events:
                watch.OnEvents(reply.Batches.SelectMany(batch => batch.Changes), reply.Revision);
                return;
            case WatchReplyKind.LargeRevision when !node.CanStream(reply.Revision) || world.Random.Chance(world.LossRate):
                reply.HasFailed = true;
                return;
            case WatchReplyKind.LargeRevision:
                world.Counters.LargeRevisions++;
                watch.OnLargeRevision(reply.Revision);
                return;
            case WatchReplyKind.Progress:
                watch.OnProgress(reply.Revision);
                return;
            case WatchReplyKind.Compacted:
                watch.OnCompacted(reply.Revision);
                break;
            case WatchReplyKind.Denied or WatchReplyKind.Rejected:
                watch.OnDenied();
                break;
        }

        watches.Remove(watch.Id);
    }
}
