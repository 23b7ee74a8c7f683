using Paxos.Primitives;
using Paxos.Primitives.Encoding;

namespace Paxos.Consensus.Links;

/// <summary>
/// Decides what leaves next for one peer. Control messages leave at once. The other lanes take turns within the connection's window, and
/// their long messages are cut into fragments (rule Q9 in protocol.md). The repetition of a long message that has not arrived yet is
/// dropped (rule Q8). The caller bounds the lanes.
/// </summary>
/// <param name="keyOf">A value that is equal for a message and its repetition; null if repetitions of it are not recognised.</param>
public sealed class LinkSender(Func<Envelope, object?> keyOf)
{
    /// <summary>A delay is remembered after its message has arrived, so that the response has its usual time from then on.</summary>
    public const long DelayMemoryMilliseconds = 1_000;

    // What short messages may send beyond a full window until the next receipt, which on a distant link is long in coming.
    private const int ReserveBytes = 1 << 10;

    private readonly LaneQueue[] lanes = [.. Enumerable.Range(0, Lanes.Count).Select(lane => new LaneQueue((Lane)lane))];
    private readonly HashSet<object> keysUnderWay = [];
    private readonly Queue<Load> awaited = new();
    private RecentMaximum recentDelay = new(DelayMemoryMilliseconds);
    private SendWindow? window;
    private int reserve = ReserveBytes;
    private int turn;

    /// <summary>The messages that have not left completely.</summary>
    public int Count { get; private set; }

    /// <summary>Their whole size.</summary>
    public long Bytes { get; private set; }

    /// <summary>Whether something may leave now.</summary>
    public bool HasFrame => Count > 0 && Array.Exists(lanes, lane => lane.Items.Count > 0 && Grant(lane, taken: 0).Bytes > 0);

    public (int Count, long Bytes) SizeOf(Lane lane) => (lanes[(int)lane].Items.Count, lanes[(int)lane].Bytes);

    /// <summary>A connection has opened or closed. A message that has left in part starts again.</summary>
    public void Reconnect(bool isOpen)
    {
        window = isOpen ? new SendWindow() : null;
        recentDelay = new(DelayMemoryMilliseconds);
        Array.ForEach(lanes, lane => lane.Offset = 0);
        while (awaited.TryDequeue(out var load))
        {
            Release(load);
        }
    }

    /// <returns>False if the message repeats one that is queued or under way.</returns>
    public bool TryAdd(Lane lane, Envelope envelope, GatherList encoded, Instant now)
    {
        var key = encoded.Length >= Lanes.LongBytes ? keyOf(envelope) : null;
        if (key is not null && !keysUnderWay.Add(key))
        {
            return false;
        }

        // Keeping the envelope would hold the payload in memory twice.
        var queue = lanes[(int)lane];
        queue.Items.Enqueue(new Item(envelope.From.Role, envelope.To.Role, envelope.ClusterId, envelope.Epoch, encoded, now, key));
        queue.Bytes += encoded.Length;
        Bytes += encoded.Length;
        Count++;
        return true;
    }

    /// <summary>The next frame; null if nothing may leave now.</summary>
    public LinkFrame? TakeFrame(Instant now)
    {
        window?.Age(now);
        LinkFrame? frame = null;
        var load = new Load(now, Bytes: 0, Keys: null);
        Fill(ref frame, ref load, lanes[(int)Lane.Control]);
        var first = turn;
        for (var step = 0; step < Lanes.Count - 1 && Count > 0; step++)
        {
            var wasEmpty = load.Bytes == 0;
            var lane = 1 + ((first + step) % (Lanes.Count - 1));
            Fill(ref frame, ref load, lanes[lane]);
            turn = wasEmpty && load.Bytes > 0 ? lane : turn;
        }

        if (frame is not null)
        {
            Seal(frame, load, now);
        }

        return frame;
    }

    /// <inheritdoc cref="SendWindow.OnReceipt"/>
    public void OnReceipt(Instant receivedAt, Instant now)
    {
        if (awaited.TryDequeue(out var load))
        {
            window!.OnReceipt(receivedAt, now);
            recentDelay.Add(now.Since(load.QueuedAt) - window.RoundTrip, now);
            reserve = ReserveBytes;
            Release(load);
        }
    }

    /// <inheritdoc cref="ILinkStatus.DelayTo"/>
    public long ReadDelay(Instant now)
    {
        var delay = Math.Max(FindBacklog(now), recentDelay.Read(now));
        foreach (var load in awaited)
        {
            delay = Math.Max(delay, now.Since(load.QueuedAt) - window!.RoundTrip);
        }

        return delay;
    }

    /// <inheritdoc cref="ILinkStatus.WindowTo"/>
    public long? ReadWindow(Instant now)
    {
        window?.Age(now);
        return window?.Bytes;
    }

    /// <summary>Drops a lane's messages, while no connection is open.</summary>
    public void Clear(Lane lane)
    {
        while (lanes[(int)lane].Items.Count > 0)
        {
            if (Remove(lanes[(int)lane]).Key is { } key)
            {
                keysUnderWay.Remove(key);
            }
        }
    }

    private (int Bytes, bool IsReserve) Grant(LaneQueue queue, int taken)
    {
        var remaining = queue.Items.Peek().Bytes.Length - queue.Offset;
        var granted = window is null || queue.Lane == Lane.Control ? remaining : window.Grant(remaining, taken);
        return granted == 0 && queue.Offset == 0 && remaining <= reserve ? (remaining, true) : (granted, false);
    }

    private void Fill(ref LinkFrame? frame, ref Load load, LaneQueue queue)
    {
        while (queue.Items.TryPeek(out var item) && Grant(queue, load.Bytes) is { Bytes: > 0 } grant)
        {
            // A frame has one cluster id and epoch, and the roles of a process may learn theirs at different moments.
            if (frame is not null && (!frame.Fits(grant.Bytes) || frame.ClusterId != item.ClusterId || frame.Epoch != item.Epoch))
            {
                return;
            }

            var bytes = item.Bytes.Slice(queue.Offset, grant.Bytes);
            queue.Offset += bytes.Length;
            var hasMore = queue.Offset < item.Bytes.Length;
            frame ??= new LinkFrame(item.ClusterId, item.Epoch);
            frame.Add(new Fragment(item.From, item.To, bytes, bytes.Length == item.Bytes.Length ? Lane.Control : queue.Lane, hasMore));
            reserve -= grant.IsReserve ? bytes.Length : 0;
            load.Bytes += grant.IsReserve || queue.Lane == Lane.Control ? 0 : bytes.Length;
            load.QueuedAt = load.QueuedAt.HasReached(item.QueuedAt) ? item.QueuedAt : load.QueuedAt;
            if (!hasMore && Remove(queue).Key is { } key)
            {
                (load.Keys ??= []).Add(key);
            }
        }
    }

    private void Seal(LinkFrame frame, Load load, Instant now)
    {
        frame.BacklogMilliseconds = FindBacklog(now);
        var waited = now.Since(load.QueuedAt);
        var hasBacklog = Count > 0 || (load.Keys is not null && frame.Fragments.Exists(fragment => fragment.Lane != Lane.Control));
        frame.WantsReceipt = load.Bytes > 0 && window is not null && window.OnSent(load.Bytes, hasBacklog, now);
        if (frame.WantsReceipt)
        {
            awaited.Enqueue(load);
        }
        else
        {
            recentDelay.Add(waited, now);
            Release(load);
        }
    }

    private long FindBacklog(Instant now)
    {
        var age = 0L;
        foreach (var queue in lanes)
        {
            age = queue.Items.TryPeek(out var item) ? Math.Max(age, 1 + now.Since(item.QueuedAt)) : age;
        }

        return age;
    }

    private Item Remove(LaneQueue queue)
    {
        var item = queue.Items.Dequeue();
        queue.Offset = 0;
        queue.Bytes -= item.Bytes.Length;
        Bytes -= item.Bytes.Length;
        Count--;
        return item;
    }

    private void Release(Load load)
    {
        if (load.Keys is not null)
        {
            keysUnderWay.ExceptWith(load.Keys);
        }
    }

    private readonly record struct Item(Role From, Role To, ulong ClusterId, uint Epoch, GatherList Bytes, Instant QueuedAt, object? Key);

    /// <summary>What a frame carries: when its oldest message was queued, its bytes of the window, and the long messages it ends.</summary>
    private record struct Load(Instant QueuedAt, int Bytes, List<object>? Keys);

    private sealed class LaneQueue(Lane lane)
    {
        public Lane Lane => lane;

        public Queue<Item> Items { get; } = [];

        public long Bytes { get; set; }

        /// <summary>The bytes of the first item that have left.</summary>
        public int Offset { get; set; }
    }
}
