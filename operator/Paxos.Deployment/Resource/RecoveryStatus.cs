using Paxos.Deployment.Schema;

namespace Paxos.Deployment.Resource;

/// <summary>The recovery from a lost majority of the acceptors: a new cluster on new claims, under the same resource.</summary>
public sealed record RecoveryStatus
{
    public const string Possible = "Possible";
    public const string Saving = "Saving";
    public const string Failed = "Failed";
    public const string Stopping = "Stopping";
    public const string Restoring = "Restoring";
    public const string Recovered = "Recovered";

    [Field("Possible while the majority is missing. After a request: Saving (or Failed), Stopping, Restoring and Recovered.")]
    public string Phase { get; init; } = "";

    [Field("What the recovery does or waits for.")]
    public string Message { get; init; } = "";

    [Field("Identifies the cluster and its outage. A request counts only for the outage that it names.")]
    public string Outage { get; init; } = "";

    [Field("The value of the annotation paxos.dev/recover that the operator has seen.")]
    public string? Request { get; init; }

    [Field("The source that is in use, or else the one that loses least; absent if a person has to choose.")]
    public string? Source { get; init; }

    [Field("The sources of data.", Key = "name", ItemsMax = 4)]
    public IReadOnlyList<RecoverySourceStatus>? Sources { get; init; }

    [Field("The latest time that the archive is known to reach.")]
    public DateTimeOffset? ArchivedUntil { get; init; }
}

public sealed record RecoverySourceStatus
{
    public const string Survivors = "survivors";
    public const string Archive = "archive";
    public const string Primary = "primary";

    [Field("survivors, archive, or a replica's primary.")]
    [Required]
    public string Name { get; init; } = "";

    [Field("The data that it has.")]
    public string? Has { get; init; }

    [Field("The host of the survivor, where a new node must mount its volume.")]
    public string? Host { get; init; }

    [Field("What a recovery from it loses.")]
    public string? Loses { get; init; }

    [Field("Why it cannot be used; absent if it can.")]
    public string? Obstacle { get; init; }
}
