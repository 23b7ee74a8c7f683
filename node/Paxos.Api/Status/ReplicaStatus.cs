using System.Text.Json;
using System.Text.Json.Nodes;

namespace Paxos.Api.Status;

/// <summary>The state of replication from another cluster, as a client node sees it.</summary>
public sealed record ReplicaStatus
{
    /// <summary>Whether the cluster is a replica, and so refuses applications' writes.</summary>
    public required bool ReadOnly { get; init; }

    /// <summary>The state in one word, such as <c>Streaming</c>.</summary>
    public required string State { get; init; }

    public required bool Healthy { get; init; }

    /// <summary>The state as text, with the next step.</summary>
    public required string Sentence { get; init; }

    /// <summary>The source's client URLs, separated by commas.</summary>
    public required string Source { get; init; }

    /// <summary>The name of the other cluster of the pair; null if there is none.</summary>
    public string? Partner { get; init; }

    /// <summary>Its id, as 16 hexadecimal digits.</summary>
    public string? PartnerClusterId { get; init; }

    public required long Revision { get; init; }

    /// <summary>The highest revision that was seen at the source.</summary>
    public required long SourceRevision { get; init; }

    /// <summary>For how long the replica has not been known to have all of the source's changes.</summary>
    public required long LagMilliseconds { get; init; }

    /// <summary>When the last complete comparison with the source ended; null if none has.</summary>
    public required DateTimeOffset? ComparedAt { get; init; }

    public required long ComparedRevision { get; init; }

    /// <summary>The keys that the running comparison has covered.</summary>
    public long ComparingKeys { get; init; }

    /// <summary>The client node that reads from the source; empty if none does.</summary>
    public required string Feeder { get; init; }

    /// <summary>Whether it heals from the state SourceCompacted, and needs no administrator.</summary>
    public bool Resynchronizing { get; init; }

    /// <summary>The section as it is in <c>/status.json</c>.</summary>
    public JsonNode ToJson() => JsonSerializer.SerializeToNode(this, ReportJson.Default.ReplicaStatus)!;
}
