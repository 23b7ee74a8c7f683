namespace Paxos.Serving.FlowControl;

/// <summary>One response's granted or pending reservation in a <see cref="ResponseMemory"/>.</summary>
/// <param name="responseBytes">The size of the whole response; the largest possible if it is not known.</param>
/// <param name="bytes">The memory that it needs at a time.</param>
public sealed class ResponseReservation(ulong connection, long responseBytes, long bytes)
{
    /// <summary>Whether it holds its memory.</summary>
    public bool IsGranted { get; internal set; }

    /// <summary>Since when it has waited for its caller to read; null while it waits for the cluster.</summary>
    public TimeSpan? UnreadSince { get; set; }

    internal ulong Connection => connection;

    internal int SizeClass { get; set; } = ResponseMemory.ClassOf(responseBytes);

    internal long Bytes { get; set; } = bytes;

    internal long ExtraBytes { get; set; }

    internal Action? Grant { get; set; }

    internal LinkedListNode<ResponseReservation>? ListNode { get; set; }
}

/// <summary>
/// The memory budget for responses to clients: a response waits until its bytes can be reserved. So that callers that do not read cannot
/// block the others, one connection gets at most a quarter, and responses are grouped into four size classes, each of which leaves some
/// memory to the smaller ones. One response per class and per connection may exceed these limits, so that none starves (rules S4 and S5 in
/// protocol.md).
/// </summary>
public sealed class ResponseMemory(long capacity)
{
    /// <summary>A caller counts as stalled if it does not read at least one chunk of a response in this time.</summary>
    public static readonly TimeSpan StallTime = TimeSpan.FromSeconds(2);

    // For each size class: its largest response, and how many sixteenths of the capacity may be in use after granting one.
    private static readonly (long ResponseBytesMax, int Sixteenths)[] Classes =
        [(32 << 10, 16), (256 << 10, 15), (1 << 20, 14), (long.MaxValue, 12)];

    private readonly Dictionary<ulong, ConnectionAccount> accounts = [];
    private readonly LinkedList<ResponseReservation>[] waiting = [[], [], [], []];
    private readonly LinkedList<ResponseReservation>[] granted = [[], [], [], []];

    /// <summary>The reserved bytes. An oversized response counts as the limit of the largest class.</summary>
    public long UsedBytes { get; private set; }

    /// <summary>What one connection may hold.</summary>
    public long ConnectionBytesMax => capacity / 4;

    /// <summary>Whether a response waits for memory that other connections may hold.</summary>
    public bool HasWaiting => waiting.Any(queue => queue.Count > 0);

    /// <summary>Grants a reservation now or later. Admission bounds how many wait.</summary>
    /// <param name="grant">Called when the memory is reserved. It must not call this object.</param>
    public void Reserve(ResponseReservation response, Action grant)
    {
        if (!accounts.TryGetValue(response.Connection, out var account))
        {
            accounts.Add(response.Connection, account = new());
        }

        response.Grant = grant;
        response.Bytes = ChargeOf(response.Bytes);
        response.ListNode = account.Waiting.AddLast(response);
        GrantWaiting(account);
    }

    /// <summary>Adds bytes to a granted reservation while half of the memory is free.</summary>
    public bool TryExtend(ResponseReservation response, long bytes)
    {
        var extra = !HasWaiting && UsedBytes + bytes <= capacity / 2 ? bytes : 0;
        response.ExtraBytes += extra;
        UsedBytes += extra;
        return extra > 0;
    }

    /// <summary>Replaces the estimate of a granted reservation by the size of the response, which exists already.</summary>
    public void Resize(ResponseReservation response, long responseBytes, long bytes)
    {
        var account = accounts[response.Connection];
        var growth = ChargeOf(bytes) - response.Bytes;
        account.Bytes += growth;
        response.Bytes += growth;
        UsedBytes += growth;
        response.SizeClass = ClassOf(responseBytes);
        Move(response, granted[response.SizeClass]);
        GrantWaiting(account);
    }

    /// <summary>Releases the memory, or cancels the wait for it. A second call does nothing.</summary>
    public void Release(ResponseReservation response)
    {
        if (response.ListNode?.List is not { } list)
        {
            return;
        }

        var account = accounts[response.Connection];
        list.Remove(response.ListNode);
        account.Bytes -= list == account.Waiting ? 0 : response.Bytes;
        UsedBytes -= response.IsGranted ? response.Bytes + response.ExtraBytes : 0;
        response.IsGranted = false;
        GrantWaiting(account);
        if (account.Bytes == 0)
        {
            accounts.Remove(response.Connection);
        }
    }

    /// <summary>Whether a response that waits should be refused, because callers that do not read hold the memory that it needs.</summary>
    public bool IsBlockedByStalled(ResponseReservation response, TimeSpan now)
    {
        var stalled = granted.SelectMany(list => list).Where(holder => now - holder.UnreadSince >= StallTime).ToList();
        var stalledOnConnection = stalled.Where(holder => holder.Connection == response.Connection).Sum(holder => holder.Bytes);
        var stalledBytes = stalled.Sum(holder => holder.Bytes + holder.ExtraBytes);
        return !FitsConnection(stalledOnConnection, response)
            || (stalled.Exists(holder => holder.SizeClass == response.SizeClass)
                && stalledBytes + response.Bytes > LimitOf(response.SizeClass));
    }

    internal static int ClassOf(long responseBytes) => Array.FindIndex(Classes, it => responseBytes <= it.ResponseBytesMax);

    private static void Move(ResponseReservation response, LinkedList<ResponseReservation> target)
    {
        response.ListNode!.List!.Remove(response.ListNode);
        target.AddLast(response.ListNode);
    }

    private long LimitOf(int sizeClass) => capacity / 16 * Classes[sizeClass].Sixteenths;

    private long ChargeOf(long bytes) => Math.Clamp(bytes, 1, LimitOf(Classes.Length - 1));

    private bool FitsConnection(long held, ResponseReservation response) => held == 0 || held + response.Bytes <= ConnectionBytesMax;

    // A response first waits in its connection's queue until it fits into that connection's quarter of the capacity, and then in the shared
    // queue of its size class. So other connections never wait behind one connection's whole backlog.
    private void GrantWaiting(ConnectionAccount account)
    {
        while (account.Waiting.First?.Value is { } next && FitsConnection(account.Bytes, next))
        {
            account.Bytes += next.Bytes;
            Move(next, waiting[next.SizeClass]);
        }

        for (var size = 0; size < Classes.Length; size++)
        {
            while (waiting[size].First?.Value is { } next && (granted[size].Count == 0 || UsedBytes + next.Bytes <= LimitOf(size)))
            {
                Move(next, granted[size]);
                UsedBytes += next.Bytes;
                next.IsGranted = true;
                next.Grant!();
            }
        }
    }

    private sealed class ConnectionAccount
    {
        public long Bytes { get; set; }

        public LinkedList<ResponseReservation> Waiting { get; } = [];
    }
}
