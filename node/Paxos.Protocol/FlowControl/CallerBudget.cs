namespace Paxos.Protocol.FlowControl;

/// <summary>
/// The memory budget for everything that callers keep open: connections, streams, watches and lock waits. Each caller may hold a multiple
/// of the remaining free memory, so a single caller can get most of the capacity but never all.
/// </summary>
public sealed class CallerBudget(long capacity)
{
    /// <summary>What a connection may still use after its address has reached its limit: enough for a watch, a lease and a lock.</summary>
    public const long GuaranteedBytes = 128 << 10;

    // A caller may hold N times the free memory. So a lone connection gets 3/4 of the capacity, and a lone address 15/16.
    private const int ConnectionTimesFree = 3;
    private const int AddressTimesFree = 15;
    private const int GuaranteedTimesFree = 63;

    private readonly Dictionary<string, long> byAddress = [];

    // Oldest first, without those that are being shed.
    private readonly LinkedList<CallerAccount> open = [];
    private long closingBytes;

    /// <summary>The limit of <see cref="UsedBytes"/>.</summary>
    public long Capacity { get; private set; } = capacity;

    /// <summary>The memory charged to all callers.</summary>
    public long UsedBytes { get; private set; }

    /// <summary>Admits a connection; null if it does not fit.</summary>
    /// <param name="owner">See <see cref="CallerAccount.Owner"/>.</param>
    public CallerAccount? TryOpen(string address, long bytes, object owner)
    {
        if (!Fits(byAddress.GetValueOrDefault(address), bytes, AddressTimesFree))
        {
            return null;
        }

        var account = new CallerAccount(address, bytes, owner);
        open.AddLast(account.Place);
        Add(account, bytes);
        return account;
    }

    /// <summary>Admits a stream or a watch of a connection.</summary>
    public bool TryCharge(CallerAccount account, long bytes)
    {
        var ofAddress = byAddress.GetValueOrDefault(account.Address);
        var fits = account.Bytes - account.OwnBytes + bytes <= GuaranteedBytes
            ? Fits(ofAddress, bytes, GuaranteedTimesFree)
            : Fits(ofAddress, bytes, AddressTimesFree) && Fits(account.Bytes, bytes, ConnectionTimesFree);
        if (fits)
        {
            Add(account, bytes);
        }

        return fits;
    }

    /// <summary>Releases a charge, before or after the connection has closed.</summary>
    public void Release(CallerAccount account, long bytes) => Add(account, -bytes);

    /// <summary>Releases the connection's own memory.</summary>
    public void Close(CallerAccount account)
    {
        MarkClosing(account);
        Add(account, -account.OwnBytes);
    }

    /// <summary>Sets the capacity, which depends on how much memory the store leaves.</summary>
    /// <returns>The newest connections, which must be closed for the rest to fit. A small excess is tolerated.</returns>
    public IReadOnlyList<CallerAccount> Resize(long bytes)
    {
        var tolerated = bytes + (bytes / 8);
        var shed = new List<CallerAccount>();
        if (UsedBytes - closingBytes > tolerated)
        {
            // Addresses that hold little come last.
            var candidates = open.Reverse().OrderBy(account => byAddress.GetValueOrDefault(account.Address) <= 2 * GuaranteedBytes);
            foreach (var account in candidates.ToList().TakeWhile(_ => UsedBytes - closingBytes > tolerated))
            {
                shed.Add(account);
                MarkClosing(account);
            }
        }

        // The capacity follows the usage down and leaves a little free, or the tolerated excess would lock every new caller out.
        Capacity = Math.Max(bytes, Math.Min(Capacity, UsedBytes + (bytes / 64)));
        return shed;
    }

    private bool Fits(long held, long bytes, int timesFree) => held + bytes <= timesFree * (Capacity - UsedBytes - bytes);

    private void MarkClosing(CallerAccount account)
    {
        if (account.Place.List is not null)
        {
            open.Remove(account.Place);
            closingBytes += account.Bytes;
        }
    }

    private void Add(CallerAccount account, long bytes)
    {
        account.Bytes += bytes;
        UsedBytes += bytes;
        closingBytes += account.Place.List is null ? bytes : 0;
        byAddress.Remove(account.Address, out var held);
        if (held + bytes > 0)
        {
            byAddress[account.Address] = held + bytes;
        }
    }
}

/// <summary>One connection's usage of a <see cref="CallerBudget"/>.</summary>
public sealed class CallerAccount
{
    internal CallerAccount(string address, long ownBytes, object owner)
    {
        Address = address;
        OwnBytes = ownBytes;
        Owner = owner;
        Place = new(this);
    }

    /// <summary>The remote address.</summary>
    public string Address { get; }

    /// <summary>The host's object for the connection.</summary>
    public object Owner { get; }

    /// <summary>The memory of the connection, including its streams and watches.</summary>
    public long Bytes { get; internal set; }

    internal long OwnBytes { get; }

    internal LinkedListNode<CallerAccount> Place { get; }
}
