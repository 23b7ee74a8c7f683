using Paxos.Protocol.Store;

namespace Paxos.Protocol.FlowControl;

/// <summary>
/// Tracks a prefix whose quota refused a write from this node, until it has free space again. Usage alone does not show whether a prefix is
/// full, because that depends on the size of the writes.
/// </summary>
public sealed class FullPrefix
{
    // One oversized write must not mark a nearly empty prefix forever.
    private static readonly TimeSpan RememberedTime = TimeSpan.FromMinutes(1);

    private string? refusal;
    private bool isRefusalNew;
    private TimeSpan refusedAt;
    private long usedBytes;

    /// <summary>Whether a prefix is being tracked, so that quota usage must be polled.</summary>
    public bool IsFollowed => refusal is not null;

    /// <summary>What this node reports to the others.</summary>
    public ReachedLimit Reached { get; private set; }

    /// <summary>Records a refusal. Only the first full prefix is tracked, because gossip sends each change to every node.</summary>
    public void OnRefusal(FailedResult failed)
    {
        refusal ??= failed.Message;
        isRefusalNew |= refusal == failed.Message;
    }

    /// <summary>Updates the state from the current quota usage.</summary>
    public void OnQuotas(IReadOnlyList<QuotaUse> uses, TimeSpan now)
    {
        // Matched by text: a refusal's encoding is replicated state, and names the quota only in its message.
        var use = uses.FirstOrDefault(it => Store.Engine.QuotaCheck.Refuse(it.Quota).Message == refusal);
        if (isRefusalNew)
        {
            refusedAt = now;
            usedBytes = use?.Bytes ?? 0;
            isRefusalNew = false;
        }

        var isFull = use?.Bytes >= usedBytes && (now - refusedAt < RememberedTime || use.Bytes >= use.Quota.BytesMax / 10 * 9);
        Reached = isFull ? new(LimitKind.PrefixQuota, use!.Quota.BytesMax) : default;
        refusal = isFull ? refusal : null;
    }
}
