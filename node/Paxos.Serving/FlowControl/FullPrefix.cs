using Paxos.Store;
using Paxos.Store.Capacity;
using Paxos.Store.Engine;

namespace Paxos.Serving.FlowControl;

/// <summary>
/// Tracks a prefix whose quota refused a write from this node, until it has free space again. Usage alone does not show whether a prefix is
/// full, because that depends on the size of the writes.
/// </summary>
public sealed class FullPrefix
{
    // One oversized write must not mark a nearly empty prefix forever.
    private static readonly TimeSpan RefusalLifetime = TimeSpan.FromMinutes(1);

    private string? refusalMessage;
    private bool isRefusalNew;
    private TimeSpan refusedAt;
    private long bytesAtRefusal;

    /// <summary>Whether a prefix is being tracked, so that quota usage must be polled.</summary>
    public bool IsTracked => refusalMessage is not null;

    /// <summary>The reached quota, which this node gossips to the others; the default value if no prefix is full.</summary>
    public ReachedLimit Reached { get; private set; }

    /// <summary>Records a refusal. Only the first full prefix is tracked, because gossip sends each change to every node.</summary>
    public void OnRefusal(FailedResult failed)
    {
        refusalMessage ??= failed.Message;
        isRefusalNew |= refusalMessage == failed.Message;
    }

    /// <summary>Updates the state from the current quota usage.</summary>
    public void OnQuotas(IReadOnlyList<QuotaUse> uses, TimeSpan now)
    {
        // Find the quota by comparing error messages. A refusal has no field for its quota, and its encoding is replicated state.
        var usage = uses.FirstOrDefault(it => QuotaCheck.Refuse(it.Quota).Message == refusalMessage);
        if (isRefusalNew)
        {
            refusedAt = now;
            bytesAtRefusal = usage?.Bytes ?? 0;
            isRefusalNew = false;
        }

        // The prefix counts as full while its usage has not dropped, and either the refusal is recent or 90% of the quota is used.
        var isFull = usage?.Bytes >= bytesAtRefusal && (now - refusedAt < RefusalLifetime || usage.Bytes >= usage.Quota.BytesMax / 10 * 9);
        Reached = isFull ? new(LimitKind.PrefixQuota, usage!.Quota.BytesMax) : default;
        refusalMessage = isFull ? refusalMessage : null;
    }
}
