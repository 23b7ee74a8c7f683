using Paxos.Protocol.Store;

namespace Paxos.Protocol.FlowControl;

/// <summary>
/// Follows a prefix whose quota has refused a write of this node, until it has more space. Its size alone does not tell that it is full,
/// because that depends on the size of the writes.
/// </summary>
public sealed class FullPrefix
{
    // One oversized write must not mark a nearly empty prefix for ever.
    private static readonly TimeSpan RememberedTime = TimeSpan.FromMinutes(1);

    private string? refusal;
    private bool isRefusalNew;
    private TimeSpan refusedAt;
    private long usedBytes;

    /// <summary>Whether the quotas should be read.</summary>
    public bool IsFollowed => refusal is not null;

    /// <summary>What this node reports to the others.</summary>
    public ReachedLimit Reached { get; private set; }

    /// <summary>Of several prefixes the first is kept, because gossip sends each change to every node.</summary>
    public void OnRefusal(FailedResult failed)
    {
        refusal ??= failed.Message;
        isRefusalNew |= refusal == failed.Message;
    }

    /// <summary>Takes the present quotas.</summary>
    public void OnQuotas(IReadOnlyList<QuotaUse> uses, TimeSpan now)
    {
        // The encoding of a refusal is a part of the replicated state, and has the quota only in its text.
        var use = uses.FirstOrDefault(it => Store.Engine.QuotaCheck.Refuse(it.Quota).Message == refusal);
        if (isRefusalNew)
        {
            (refusedAt, usedBytes) = (now, use?.Bytes ?? 0);
            isRefusalNew = false;
        }

        var isFull = use?.Bytes >= usedBytes && (now - refusedAt < RememberedTime || use.Bytes >= use.Quota.BytesMax / 10 * 9);
        Reached = isFull ? new(LimitKind.PrefixQuota, use!.Quota.BytesMax) : default;
        refusal = isFull ? refusal : null;
    }
}
