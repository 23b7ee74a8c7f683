using Paxos.Primitives.Encoding;
using Paxos.Primitives.Modes;
using Paxos.Store;

namespace Paxos.Replication;

/// <summary>
/// Decides on the way back to etcd. A retired cluster is superseded by an etcd, which tells it nothing, so only its owner ends that. The
/// store checks each command again against its state.
/// </summary>
public static class RetirementPlans
{
    internal const string UndoCommand = "'paxosctl replica retire --undo'";

    /// <summary>What a retired cluster says to every other request for a change of roles.</summary>
    internal static readonly ReplicaPlan Refusal = new(null, $"this cluster was retired for etcd: to take that back, run {UndoCommand}");

    /// <param name="mode">The mode at the client node, which also depends on its settings.</param>
    public static ReplicaPlan Retire(ReplicaResult known, ClusterMode mode) => known.State switch
    {
        { IsRetired: true } => new(Command: null),
        _ when mode != ClusterMode.Primary =>
            new(null, $"this cluster's mode is {mode}, and only a primary is known to have the last state: run the command at the primary"),
        _ when known.Version < ClusterVersion.NamedPartner => ReplicaPlans.NeedsUpgrade,
        var it when it.Partner is not null || it.Standbys.Any(standby => standby.ClusterId != 0) => new(
            null,
            $"this cluster has a standby{(it.Partner is { } partner ? $", {partner}," : ",")} where applications could stay unnoticed: "
            + "stop that for good, and run 'paxosctl replica forget' here"),
        var it => new(new RetireStore(it.Sequence)),
    };

    /// <summary>Where etcd must not run: at the URLs that the owner names, or else at those of the etcd that this cluster copied.</summary>
    public static IReadOnlyList<string> FindEtcdUrls(ReplicaState state, string named) =>
        EtcdMembers.Split(named.Length == 0 && state is { SourceId: not 0, Report.Kind: SourceKind.Etcd } ? state.Source : named);

    /// <summary>Plans to accept writes again. Nobody knows which revisions etcd has used meanwhile, so the store always jumps.</summary>
    /// <param name="urls">From <see cref="FindEtcdUrls"/>.</param>
    /// <param name="running">Those of them at which something other than this cluster accepts connections.</param>
    /// <param name="date">Unix time in milliseconds.</param>
    public static ReplicaPlan Undo(ReplicaResult known, IReadOnlyList<string> urls, IReadOnlyList<string> running, long date) =>
        known.State switch
        {
            { IsRetired: false } => new(Command: null),
            _ when urls is [] => new(
                null,
                "an etcd may have been started from the saved state, and this cluster does not know where: give the client URLs of its "
                + "members as --etcd-urls, also if it was never started"),
            _ when running is not [] => new(
                null,
                $"etcd still responds at {string.Join(',', running)}, and both would accept writes: stop all of its members. If that is "
                + "a load balancer, give the members' own URLs as --etcd-urls"),
            var it => new(new EndRetirement(it.Sequence, RevisionJump.Above(known.Revision, date), date)),
        };
}
