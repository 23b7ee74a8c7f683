using System.Text.Json.Serialization;
using Paxos.Protocol.Store;

namespace Paxos.Node.Telemetry;

/// <summary>The quotas of prefixes, as a learner has them. The status document names no prefix.</summary>
internal sealed record QuotaStatus
{
    [JsonIgnore]
    public IReadOnlyList<QuotaUse> Uses { get; init; } = [];

    /// <summary>Whether authentication is enabled, so that not everybody may know the prefixes.</summary>
    [JsonIgnore]
    public bool NeedRights { get; init; }

    /// <summary>How many come from a PaxosCluster.</summary>
    public int Managed => Uses.Count(use => use.Quota.IsManaged);

    /// <summary>How much of its quota the fullest prefix uses, where 1 is all.</summary>
    public double Fullest => Uses.Select(use => (double)use.Bytes / use.Quota.BytesMax).DefaultIfEmpty().Max();
}
