using Paxos.Consensus.Starting;
using Paxos.Primitives.Modes;
using Paxos.Store;

namespace Paxos.Replication;

/// <summary>
/// Asks the source of a blank cluster what it is. The store stays blank until the copy can begin, so that it can still be restored.
/// </summary>
internal sealed class ReplicaStart
{
    // A standby's report can be a heartbeat and a probe older than its last contact with its source.
    private const long ReportAgeMillisecondsMax = 2 * FeederElection.HeartbeatMilliseconds;

    private SourceFinding finding = SourceFinding.Silent;
    private long firstCurrentAt;

    public StartDecision Decision => StartRule.Decide(new StartFacts(Source: finding));

    /// <summary>Why the last probe failed; null if it did not.</summary>
    public ReplicaProblem? Problem { get; private set; }

    /// <summary>The URLs that the source itself replicates, if it is a replica.</summary>
    public string Upstream { get; private set; } = "";

    public bool IsSourceDetached { get; private set; }

    public void OnFailure(ReplicaProblem problem)
    {
        finding = SourceFinding.Silent;
        Problem = problem;
    }

    // A cluster that has lost its disks has a new id, and its URLs can have any spelling. So it cannot recognize its own standby, and
    // takes a replica as its source only after seeing that one reach a source of its own.
    public void OnProbe(SourceProbe probe)
    {
        var source = probe.Replica;
        var report = source.Report;
        firstCurrentAt = firstCurrentAt == 0 ? report.CurrentAt : Math.Min(firstCurrentAt, report.CurrentAt);
        var follows = source is { Mode: ClusterMode.Standby, Fault: null, Report.Problem: null }
            && report.CurrentAt > firstCurrentAt + ReportAgeMillisecondsMax + (2 * report.WriteMilliseconds);
        IsSourceDetached = probe.IsDetached;
        finding = (!source.IsReplica && !probe.IsDetached) || follows ? SourceFinding.Current : SourceFinding.StandbyWithoutPrimary;
        Problem = null;
        Upstream = source.Source;
    }
}
