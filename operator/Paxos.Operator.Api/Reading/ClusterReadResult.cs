using Paxos.Operator.Api.Resource;
using Paxos.Operator.Api.Validation;

namespace Paxos.Operator.Api.Reading;

/// <param name="Cluster">The resource; null if it has errors.</param>
/// <param name="Findings">All errors and warnings, in the order of the text.</param>
public sealed record ClusterReadResult(PaxosCluster? Cluster, IReadOnlyList<Finding> Findings)
{
    public IEnumerable<Finding> Errors => Findings.Where(finding => finding.Severity == Severity.Error);

    public IEnumerable<Finding> Warnings => Findings.Where(finding => finding.Severity == Severity.Warning);
}
