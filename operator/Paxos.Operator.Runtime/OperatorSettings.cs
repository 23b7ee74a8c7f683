namespace Paxos.Operator.Runtime;

/// <summary>The settings of the runtime. The defaults are for production.</summary>
public sealed record OperatorSettings
{
    /// <summary>
    /// The field manager name and the source of events. All installations share it, because server-side apply would not remove an obsolete
    /// field that is owned under another name.
    /// </summary>
    public string Name { get; init; } = "paxos-operator";

    /// <summary>The lease of this installation. Several installations in one namespace need different ones.</summary>
    public string LeaseName { get; init; } = "paxos-operator";

    /// <summary>The watched namespaces; empty for all.</summary>
    public IReadOnlyList<string> WatchedNamespaces { get; init; } = [];

    /// <summary>The operator's own namespace, which holds the lease.</summary>
    public string Namespace { get; init; } = "default";

    /// <summary>The name of this instance in the lease: the pod's name.</summary>
    public string Identity { get; init; } = Environment.MachineName;

    /// <summary>Whether only the holder of the lease writes. False is for a single instance during development.</summary>
    public bool LeaderElection { get; init; } = true;

    /// <summary>How long other instances wait for a leader that does not renew its lease.</summary>
    public TimeSpan LeaseDuration { get; init; } = TimeSpan.FromSeconds(15);

    /// <summary>A leader exits after this time without a renewal. Shorter than <see cref="LeaseDuration"/>, so two never lead.</summary>
    public TimeSpan RenewDeadline { get; init; } = TimeSpan.FromSeconds(10);

    /// <summary>The time between two attempts to acquire or renew the lease.</summary>
    public TimeSpan RetryPeriod { get; init; } = TimeSpan.FromSeconds(2);

    /// <summary>The maximum number of concurrent reconciliations.</summary>
    public int MaxParallelReconciliations { get; init; } = 4;

    /// <summary>The timeout of one reconciliation, so that a hung call cannot block its resource forever.</summary>
    public TimeSpan ReconciliationTimeout { get; init; } = TimeSpan.FromMinutes(2);

    /// <summary>The delay after a first failure. It doubles with each further one.</summary>
    public TimeSpan ErrorBackoffBase { get; init; } = TimeSpan.FromSeconds(1);

    /// <summary>The longest delay after failures. The number of retries is not limited.</summary>
    public TimeSpan ErrorBackoffMax { get; init; } = TimeSpan.FromMinutes(5);

    /// <summary>Every resource is reconciled this often, with 20% jitter, even if no watch reports a change.</summary>
    public TimeSpan ResyncInterval { get; init; } = TimeSpan.FromSeconds(60);

    /// <summary>The requested duration of a watch. A new list follows each watch.</summary>
    public TimeSpan WatchDuration { get; init; } = TimeSpan.FromSeconds(290);

    /// <summary>A watch that is silent for longer is given up. Longer than <see cref="WatchDuration"/>.</summary>
    public TimeSpan WatchIdleMax { get; init; } = TimeSpan.FromSeconds(330);

    /// <summary>The timeout of every other request.</summary>
    public TimeSpan RequestTimeout { get; init; } = TimeSpan.FromSeconds(30);

    /// <summary>The liveness probe fails if no list request has succeeded for this long, so that Kubernetes restarts the pod.</summary>
    public TimeSpan ListAgeMax { get; init; } = TimeSpan.FromMinutes(10);

    /// <summary>The port of <c>/livez</c>, <c>/readyz</c> and <c>/metrics</c>; 0 for any free port, null for none.</summary>
    public int? HealthPort { get; init; } = 8080;
}
