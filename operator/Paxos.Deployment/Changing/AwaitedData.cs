using Paxos.Api.Status;

namespace Paxos.Deployment.Changing;

/// <summary>
/// Whether a cluster waits for its data, restores it or copies it. It cannot tell yet which disks it needs, so no node with a disk is
/// removed until this is known to be over.
/// </summary>
public static class AwaitedData
{
    /// <param name="reports">The status of the nodes that respond. Only client nodes know the cluster's mode.</param>
    public static Fact Of(IEnumerable<NodeReport> reports) => reports.Select(report => report.Mode).OfType<string>().ToList() switch
    {
        [] => Fact.Unknown,
        var modes => Fact.Of(modes.Exists(mode => mode is "Waiting" or "Restoring" or "Copying")),
    };
}
