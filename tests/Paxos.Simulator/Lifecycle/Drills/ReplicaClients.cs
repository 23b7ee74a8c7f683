using System.Text;
using Paxos.Store;

namespace Paxos.Simulator.Lifecycle.Drills;

/// <summary>Applications that know the addresses of all clusters, and try any of them.</summary>
internal sealed class ReplicaClients(Region region, ReplicaJudge judge)
{
    private int written;

    private byte[] Key => Bytes($"{region.Pick('a', 'b', 'c')}{region.Random.Next(0, 7)}");

    private long Lease => region.Random.Next(1, 4);

    private string User => $"u{region.Random.Next(1, 3)}";

    private string Role => $"r{region.Random.Next(1, 3)}";

    public static byte[] Bytes(string text) => Encoding.UTF8.GetBytes(text);

    public PutOperation Put(string key) => new(Bytes(key), Bytes($"{++written}"));

    public void Write()
    {
        var site = region.Random.Chance(0.8) ? judge.Owner : region.Pick([.. region.Sites.Values]);
        var operation = Draw(site);

        // etcd's users must not change during a switch, as the manual says.
        var isSwitching = site is EtcdSite
            && (!site.AcceptsWrites || region.Sites.Values.Any(it => it.State.Stage >= ReplicaStage.Checking));
        var isHeldBack = site is ClusterSite { Store.IsBlank: true, AcceptsWrites: false };
        if (!site.IsStopped && !isHeldBack && !(isSwitching && operation is AccessOperation))
        {
            site.Run(operation);
        }
    }

    /// <summary>A linearizable read that a replica serves without asking the source must have the newest revision.</summary>
    public void Read(ClusterSite cluster)
    {
        var newest = judge.Owner.Store.Revision;
        if (cluster.State.IsReplica && cluster.Run(StoreContent.AllKeys(0) with { HasCountOnly = true }) is RangeResult result)
        {
            ReplicaJudge.Require(result.Revision >= newest, "replica-read", () => $"Y4: {cluster} is read at revision {newest}.");
        }
    }

    private Operation Draw(Site site) => region.Random.Next(0, 99) switch
    {
        < 25 => Put("") with { Key = Key },
        < 38 => Put("") with { Key = Key, Lease = Lease },
        < 50 => new TransactionOperation([], [.. Enumerable.Range(0, 6).Select(index => Put($"{region.Pick('a', 'b', 'c')}{index}"))], []),
        < 54 => new DeleteRangeOperation(Key, default),
        < 58 => new DeleteRangeOperation(Key, Key),
        < 68 => new GrantLeaseOperation(Lease, region.Pick(3, 10, 60, 600)),
        < 78 => new RenewLeaseOperation(Lease),
        < 84 => new RevokeLeaseOperation(Lease),
        < 85 => new CompactOperation(site.Store.Revision - region.Pick(0, 2, 10, 30)),
        < 88 when site is ClusterSite => new SetQuotaOperation(new(Key.AsMemory(0, 1), region.Pick(0, 100_000, 200_000))),
        _ => DrawAccess(),
    };

    private Operation DrawAccess() => region.Random.Next(0, 11) switch
    {
        < 2 => new AddUserOperation(User, Bytes($"{++written}")),
        < 4 => new AddRoleOperation(Role),
        4 => new GrantRoleOperation(User, Role),
        5 => new GrantPermissionOperation(Role, new(region.Pick(KeyAccess.Read, KeyAccess.Write), new(Key, default))),
        6 => new DeleteUserOperation(User),
        7 => new DeleteRoleOperation(Role),
        8 => new EnableAuthOperation(new byte[AccessTable.TokenKeyBytes]),
        9 => new DisableAuthOperation(),
        _ => new ChangePasswordOperation(region.Pick(User, AccessTable.Root), Bytes($"{++written}")),
    };
}
