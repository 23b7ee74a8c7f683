using System.Diagnostics;
using Paxos.Cli.Commands;
using Paxos.Cli.Connections;
using Paxos.Node.Protos;
using Paxos.Node.Protos.Etcd;

namespace Paxos.Cli.Etcdctl.Snapshots;

/// <summary>
/// The leases of a snapshot that is being restored. They are renewed until all keys are written, however long that takes.
/// </summary>
internal sealed class RestoredLeases(CommandContext context)
{
    private readonly HashSet<long> existingIds = [];
    private readonly HashSet<long> grantedIds = [];
    private readonly PriorityQueue<SnapshotLease, TimeSpan> renewals = new();
    private readonly Stopwatch clock = Stopwatch.StartNew();

    public int Count => grantedIds.Count;

    /// <summary>Looks for leases that an interrupted restore has granted.</summary>
    public async Task FindAsync(CancellationToken cancellationToken)
    {
        var leases = await context.CallAsync(
            Effect.None, (channel, options) => channel.Etcd.Leases.LeaseLeasesAsync(new LeaseLeasesRequest(), options), cancellationToken);
        existingIds.UnionWith(leases.Leases.Select(lease => lease.ID));
    }

    /// <summary>Grants a lease, or renews it where it already exists.</summary>
    public async Task GrantAsync(SnapshotLease lease, CancellationToken cancellationToken)
    {
        var isAlive = existingIds.Contains(lease.Id) && (await LeaseKeepAlive.RenewAsync(context, lease.Id, cancellationToken)).TTL > 0;
        if (!isAlive)
        {
            var grant = new LeaseGrantRequest { ID = lease.Id, TTL = lease.GrantedSeconds };
            await context.CallAsync(
                Effect.Changes, (channel, options) => channel.Etcd.Leases.LeaseGrantAsync(grant, options), cancellationToken);
        }

        grantedIds.Add(lease.Id);
        ScheduleRenewal(lease);
        await RenewDueAsync(cancellationToken);
    }

    /// <summary>Renews the leases that are due. The caller runs this after every request.</summary>
    public async Task RenewDueAsync(CancellationToken cancellationToken)
    {
        // Read the clock once, so that each lease is renewed at most once. With many short leases the loop would otherwise never end.
        var now = clock.Elapsed;
        while (renewals.TryPeek(out var lease, out var due) && due <= now)
        {
            renewals.Dequeue();
            await LeaseKeepAlive.RenewAsync(context, lease.Id, cancellationToken);
            ScheduleRenewal(lease);
        }
    }

    private void ScheduleRenewal(SnapshotLease lease) =>
        renewals.Enqueue(lease, clock.Elapsed + TimeSpan.FromSeconds((double)lease.GrantedSeconds / LeaseKeepAlive.RenewalsPerTimeToLive));
}
