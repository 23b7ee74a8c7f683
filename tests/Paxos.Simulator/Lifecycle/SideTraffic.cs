using System.Text;
using Paxos.Serving.Messages;
using Paxos.Simulator.Features;
using Paxos.Store;

namespace Paxos.Simulator.Lifecycle;

/// <summary>
/// Another application, with keys of its own. It puts leases, deletions, refused writes and compactions into what is archived and copied.
/// </summary>
internal sealed class SideTraffic(Region region)
{
    private static readonly byte[] Prefix = Encoding.UTF8.GetBytes("side/");

    private long firstLease;

    /// <summary>Whether a quota has refused a write, and whether a lease has ended.</summary>
    public Feature Exercised { get; private set; }

    /// <param name="revision">The site has just acknowledged a write of this revision.</param>
    public void Follow(Site site, long revision)
    {
        var put = new PutOperation(Encoding.UTF8.GetBytes($"side/{region.Random.Next(0, 3)}"), new byte[region.Random.Next(0, 600)]);
        var scenario = region.Scenario;
        Operation[] operations = region.Random.Next(0, 15) switch
        {
            0 => [new DeleteRangeOperation(put.Key, default)],
            1 => [put],
            2 when scenario.Has(Feature.Leases) =>
                [new GrantLeaseOperation(revision, region.Random.Next(2, 20)), put with { Lease = revision }],
            3 when scenario.Has(Feature.Quotas) && site is ClusterSite =>
                [new SetQuotaOperation(new(Prefix, region.Random.Next(1, 900))), put],
            4 when scenario.Has(Feature.Compaction) && revision > 20 => [new CompactOperation(revision - 20)],
            5 when scenario.Has(Feature.Watches) => [new ChangesOperation(default, KeyRange.Unbounded, revision)],
            6 when scenario.Has(Feature.Leases) && firstLease != 0 => [new RenewLeaseOperation(firstLease)],
            _ => [],
        };
        foreach (var operation in operations)
        {
            site.Send(Region.Root, operation, operation is ChangesOperation ? RequestKind.Watch : RequestKind.Write, Count);
        }
    }

    private void Count(OperationResult? result)
    {
        firstLease = firstLease == 0 && result is LeaseResult granted ? granted.Lease : firstLease;
        Exercised |= result switch
        {
            FailedResult { Error: StoreError.PrefixFull } => Feature.Quotas,
            LeaseResult { TimeToLiveSeconds: <= 0 } or FailedResult { Error: StoreError.LeaseNotFound } => Feature.Leases,
            _ => Feature.None,
        };
    }
}
