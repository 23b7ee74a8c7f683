namespace Paxos.Serving.FlowControl;

/// <summary>
/// The memory budget for everything that callers keep open: connections, streams, watches and lock waits. Each caller may hold a multiple
/// of the remaining free memory, so a single caller can get most of the capacity but never all.
/// </summary>
public sealed class CallerBudget(long capacity)
{
    /// <summary>What a connection may still use after its address has reached its limit: enough for a watch, a lease and a lock.</summary>
    public const long GuaranteedBytes = 128 << 10;

    // A caller may hold up to factor × the free memory. So a lone connection gets 3/4 of the capacity, and a lone address 15/16.
    private const int ConnectionFactor = 3;
    private const int AddressFactor = 15;
    private const int GuaranteedFactor = 63;

    private readonly Dictionary<string, long> bytesByAddress = [];

    // Oldest first. Connections that are being closed are removed from it, and counted in closingBytes.
    private readonly LinkedList<CallerAccount> openAccounts = [];
    private long closingBytes;

    /// <summary>The limit of <see cref="UsedBytes"/>.</summary>
    public long Capacity { get; private set; } = capacity;

    /// <summary>The memory charged to all callers.</summary>
    public long UsedBytes { get; private set; }

    /// <summary>Admits a connection; null if it does not fit.</summary>
    /// <param name="owner">The web server's object for the connection.</param>
    public CallerAccount? TryOpen(string address, long bytes, object owner)
    {
        if (!Fits(bytesByAddress.GetValueOrDefault(address), bytes, AddressFactor))
        {
            return null;
        }

        var account = new CallerAccount(address, bytes, owner);
        openAccounts.AddLast(account.ListNode);
        Add(account, bytes);
        return account;
    }

    /// <summary>Admits a stream or a watch of a connection.</summary>
    public bool TryCharge(CallerAccount account, long bytes)
    {
        var addressBytes = bytesByAddress.GetValueOrDefault(account.Address);
        var fits = account.Bytes - account.BaseBytes + bytes <= GuaranteedBytes
            ? Fits(addressBytes, bytes, GuaranteedFactor)
            : Fits(addressBytes, bytes, AddressFactor) && Fits(account.Bytes, bytes, ConnectionFactor);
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
        Add(account, -account.BaseBytes);
    }

    /// <summary>Sets the capacity, which depends on how much memory the store leaves.</summary>
    /// <returns>The newest connections, which must be closed for the rest to fit. A small excess is tolerated.</returns>
    public IReadOnlyList<CallerAccount> Resize(long bytes)
    {
        var toleratedBytes = bytes + (bytes / 8);
        var toClose = new List<CallerAccount>();
        if (UsedBytes - closingBytes > toleratedBytes)
        {
            // Close the newest connections first, and those of addresses that use little memory last.
            var candidates =
                openAccounts.Reverse().OrderBy(account => bytesByAddress.GetValueOrDefault(account.Address) <= 2 * GuaranteedBytes);
            foreach (var account in candidates.ToList().TakeWhile(_ => UsedBytes - closingBytes > toleratedBytes))
            {
                toClose.Add(account);
                MarkClosing(account);
            }
        }

        // Lower the capacity only as usage falls, and keep 1/64 free. Otherwise usage above the new limit would block all new callers.
        Capacity = Math.Max(bytes, Math.Min(Capacity, UsedBytes + (bytes / 64)));
        return toClose;
    }

    private bool Fits(long heldBytes, long bytes, int factor) => heldBytes + bytes <= factor * (Capacity - UsedBytes - bytes);

    private void MarkClosing(CallerAccount account)
    {
        if (account.ListNode.List is not null)
        {
            openAccounts.Remove(account.ListNode);
            closingBytes += account.Bytes;
        }
    }

    private void Add(CallerAccount account, long bytes)
    {
        account.Bytes += bytes;
        UsedBytes += bytes;
        closingBytes += account.ListNode.List is null ? bytes : 0;
        bytesByAddress.Remove(account.Address, out var heldBytes);
        if (heldBytes + bytes > 0)
        {
            bytesByAddress[account.Address] = heldBytes + bytes;
        }
    }
}

/// <summary>One connection's usage of a <see cref="CallerBudget"/>.</summary>
public sealed class CallerAccount
{
    internal CallerAccount(string address, long baseBytes, object owner)
    {
        Address = address;
        BaseBytes = baseBytes;
        Owner = owner;
        ListNode = new(this);
    }

    /// <summary>The remote address.</summary>
    public string Address { get; }

    /// <summary>The host's object for the connection.</summary>
    public object Owner { get; }

    /// <summary>The memory of the connection, including its streams and watches.</summary>
    public long Bytes { get; internal set; }

    /// <summary>The memory of the connection itself, without its streams and watches.</summary>
    internal long BaseBytes { get; }

    internal LinkedListNode<CallerAccount> ListNode { get; }
}
