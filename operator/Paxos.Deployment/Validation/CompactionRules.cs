using System.Globalization;
using Paxos.Deployment.Resource;

namespace Paxos.Deployment.Validation;

/// <summary>Rules about the compaction of old revisions.</summary>
internal static class CompactionRules
{
    /// <summary>Ten years, the node's own maximum.</summary>
    public const int HoursMax = 87_600;

    private const string Path = "spec.consensus.autoCompactionRetention";

    public static void Check(PaxosCluster cluster, FindingList findings)
    {
        var consensus = cluster.Spec.Consensus;
        var isPeriodic = consensus.AutoCompactionMode == "periodic";
        var isNumber = int.TryParse(consensus.AutoCompactionRetention, NumberStyles.None, CultureInfo.InvariantCulture, out var number);
        if (isPeriodic ? isNumber && number > HoursMax : !isNumber)
        {
            findings.AddError("retention-mode", Path,
                $"{Path} must be a number of revisions when spec.consensus.autoCompactionMode is revision, and a duration or at most "
                    + $"{HoursMax} hours when it is periodic. It is {consensus.AutoCompactionRetention}, and the mode is "
                    + $"{consensus.AutoCompactionMode}.",
                "spec.consensus.autoCompactionMode");
        }
    }
}
