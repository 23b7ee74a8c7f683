using System.Text.Json.Serialization;
using Paxos.Protocol.Store;

namespace Paxos.Node.Telemetry;

/// <summary>A learner's view of the storage quotas of key prefixes. The JSON has only aggregates, never the prefixes.</summary>
internal sealed record QuotaStatus
{
    [JsonIgnore]
    public IReadOnlyList<QuotaUse> Uses { get; init; } = [];

    /// <summary>Whether authentication is enabled, so that only authorized users may see the prefixes.</summary>
    [JsonIgnore]
    public bool IsAuthEnabled { get; init; }

    /// <summary>The number of quotas that the operator manages from a PaxosCluster resource.</summary>
    public int Managed => Uses.Count(use => use.Quota.IsManaged);

    /// <summary>The highest ratio of usage to quota among the prefixes; 1 means full.</summary>
    public double Fullest => Uses.Select(use => (double)use.Bytes / use.Quota.BytesMax).DefaultIfEmpty().Max();
}
