using System.Globalization;
using System.Text.Json.Nodes;

namespace Paxos.Processes;

/// <summary>A node's status at one moment.</summary>
/// <param name="document">Its <c>/status.json</c>.</param>
internal sealed class NodeFacts(JsonObject document)
{
    /// <summary>The whole status.</summary>
    public JsonObject Document => document;

    /// <summary>Its condition.</summary>
    public string Condition => (string)document["condition"]!;

    /// <summary>When the node made this status.</summary>
    public DateTimeOffset ReportedAt => (DateTimeOffset)document["reportedAt"]!;

    /// <summary>Why it is not ready.</summary>
    public string Reason => (string)document["reason"]!;

    /// <summary>16 hexadecimal digits.</summary>
    public string ClusterId => (string)document["clusterId"]!;

    /// <summary>Null while it is unknown, and before 0.8.0.</summary>
    public string? ClusterVersion => (string?)document["clusterVersion"];

    /// <summary>The newest epoch that it knows.</summary>
    public uint Epoch => (uint)document["epoch"]!;

    /// <summary>Whether a proposer leads, and a change of the acceptors is not complete.</summary>
    public bool ChangesAcceptors => (bool)document["proposer"]!["changesAcceptors"]!;

    /// <summary>The leader that it knows; null if it knows none.</summary>
    public string? Leader => (string?)document["leader"];

    /// <summary>The highest ballot that it knows, in an order that ballots have.</summary>
    public (uint Epoch, ulong Round, ulong Owner) Ballot => Parse((string)document["ballot"]!);

    /// <summary>A member's state or, if it is alive and not ready, its condition; null if it is unknown.</summary>
    public string? StateOf(string member) => (string?)document["members"]!.AsArray()
        .SingleOrDefault(entry => (string?)entry!["name"] == member)?["state"];

    /// <summary>Standby, Preparing or Leading; null for another role.</summary>
    public string? ProposerState => (string?)document["proposer"]?["state"];

    /// <summary>The ballot that an acceptor has promised.</summary>
    public (uint Epoch, ulong Round, ulong Owner) Promised => Parse((string)document["acceptor"]!["promisedBallot"]!);

    /// <summary>Blank, Recorded or Active: an acceptor's disk.</summary>
    public string DiskState => (string)document["acceptor"]!["diskState"]!;

    /// <summary>Slots that an acceptor holds a vote for.</summary>
    public long Votes => (long)document["acceptor"]!["votes"]!;

    /// <summary>The last slot whose votes an acceptor has trimmed.</summary>
    public ulong TrimmedTo => (ulong)document["acceptor"]!["trimmedTo"]!;

    /// <summary>Bytes of an acceptor's journal.</summary>
    public long JournalBytes => (long)document["acceptor"]!["journalBytes"]!;

    /// <summary>Slots whose record on an acceptor's disk is damaged and not yet repaired.</summary>
    public long FaultySlots => (long)document["acceptor"]!["faultySlots"]!;

    /// <summary>The last slot that a learner has executed.</summary>
    public ulong AppliedTo => (ulong)document["learner"]!["appliedTo"]!;

    /// <summary>The last slot in a learner's newest durable snapshot.</summary>
    public ulong SnapshotSlot => (ulong)document["learner"]!["snapshotSlot"]!;

    /// <summary>What a learner does with snapshots: Idle, Writing, Fetching or Failed.</summary>
    public string SnapshotState => (string)document["learner"]!["snapshotState"]!;

    /// <summary>The learner that a client node reads from; null while it has none.</summary>
    public string? Learner => (string?)document["client"]!["learner"];

    /// <summary>The requests that wait at a client node.</summary>
    public long PendingRequests => (long)document["client"]!["pending"]!;

    /// <summary>Its learner's large values; null until the store keeps them apart.</summary>
    public ValueFacts? Values => document["learner"]?["values"] is { } it
        ? new(
            (long)it["count"]!,
            (long)it["cachedBytes"]!,
            (long)it["missing"]!,
            (long)it["unwritten"]!,
            (long)it["blockingReads"]!,
            (long)it["files"]!["fileBytes"]!)
        : null;

    /// <summary>Its plaintext connections to and from other nodes.</summary>
    public int PlainPeerConnections => (int)document["tls"]!["plainConnections"]!["peer"]!;

    /// <summary>The fingerprints of its certificate <c>server</c> or <c>peer</c>, and of the CAs that it trusts there.</summary>
    public (string Own, IReadOnlyList<string> Trusted) FingerprintsOf(string pair)
    {
        var entry = document["tls"]!["certificates"]!.AsArray().Single(one => (string?)one!["pair"] == pair)!;
        return ((string)entry["fingerprint"]!, [.. entry["trusted"]!.AsArray().Select(one => (string)one!)]);
    }

    /// <summary>Reads <c>epoch.round.owner</c>.</summary>
    private static (uint Epoch, ulong Round, ulong Owner) Parse(string text)
    {
        var parts = text.Split('.');
        return (
            uint.Parse(parts[0], CultureInfo.InvariantCulture),
            ulong.Parse(parts[1], CultureInfo.InvariantCulture),
            ulong.Parse(parts[2], NumberStyles.AllowHexSpecifier, CultureInfo.InvariantCulture));
    }
}

/// <summary>What a learner's status says of its large values.</summary>
internal sealed record ValueFacts(long Count, long CachedBytes, long Missing, long Unwritten, long BlockingReads, long FileBytes);
