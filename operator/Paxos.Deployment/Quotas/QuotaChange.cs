using Paxos.Deployment.Resource;

namespace Paxos.Deployment.Quotas;

/// <summary>One step in reconciling a cluster's prefix quotas with <c>spec.quotas</c>.</summary>
/// <param name="LimitBytes">0 removes the quota.</param>
public sealed record QuotaChange(string Prefix, long LimitBytes)
{
    /// <summary>What it does, for events and messages.</summary>
    public string Text => LimitBytes == 0 ? $"remove the quota of {Prefix}" : $"set the quota of {Prefix} to {LimitBytes} bytes";

    /// <summary>
    /// Returns the changes to apply. A manually set quota is adopted if the spec lists it. Removals come first, because the number of
    /// quotas is limited.
    /// </summary>
    public static IReadOnlyList<QuotaChange> Between(IReadOnlyList<PresentQuota> current, IReadOnlyList<QuotaSpec> desired) =>
    [
        .. current.Where(quota => quota.IsManaged && desired.All(other => other.Prefix != quota.Prefix))
            .Select(quota => new QuotaChange(quota.Prefix, 0)),
        .. desired.Select(quota => new QuotaChange(quota.Prefix, quota.Size!.Whole))
            .Where(change => !current.Contains(new(change.Prefix, change.LimitBytes, IsManaged: true))),
    ];
}

/// <summary>A quota that a cluster has.</summary>
/// <param name="IsManaged">Whether it was set from <c>spec.quotas</c>, rather than manually.</param>
public sealed record PresentQuota(string Prefix, long LimitBytes, bool IsManaged);
