using System.Text;
using Paxos.Protocol.Store;
using Paxos.Protocol.Store.Engine;

namespace Paxos.Simulator.Replicating;

/// <summary>Applications that know the addresses of all clusters, and try any of them.</summary>
internal sealed class ReplicaClients(ReplicaWorld world)
{
    private int written;

    private byte[] Key => Bytes($"{world.Pick('a', 'b', 'c')}{world.Random.Next(0, 7)}");

    private long Lease => world.Random.Next(1, 4);

    private string User => $"u{world.Random.Next(1, 3)}";

    private string Role => $"r{world.Random.Next(1, 3)}";

    public static byte[] Bytes(string text) => Encoding.UTF8.GetBytes(text);

    public PutOperation Put(string key) => new(Bytes(key), Bytes($"{++written}"));

    public void Write()
    {
        var cluster = world.Random.Chance(0.8) ? world.Judge.Owner : world.Pick([.. world.Clusters]);
        var operation = Draw(cluster);

        // etcd's alarm lets renewals pass. Its users must not change during a switch, as the manual says.
        var isSwitching = world.Clusters.Exists(it => it.State.Stage >= ReplicaStage.Checking);
        var isRefused = cluster.IsStopped || (cluster.Store.IsBlank && !cluster.AcceptsWrites && cluster.Alarms.Count == 0)
            || (cluster.Alarms.Count > 0 && operation is not RenewLeaseOperation)
            || (cluster.IsEtcd && isSwitching && operation is AccessOperation);
        if (!isRefused)
        {
            cluster.Run(operation);
        }
    }

    /// <summary>A linearizable read that a learner serves without asking the source must have the newest revision.</summary>
    public void Read(StoreCluster cluster)
    {
        var read = StoreContent.AllKeys(0) with { HasCountOnly = true };
        if (cluster.State.IsReplica && ReplicaRules.FindLinearizableRefusal(cluster.State, read, isCaughtUp: false) is null
            && cluster.Run(read) is RangeResult result)
        {
            var newest = world.Judge.Owner.Store.Revision;
            ReplicaWorld.Expect(result.Revision == newest, "replica-read", () => $"Y4: {cluster} is read at revision {newest}.");
        }
    }

    private Operation Draw(StoreCluster cluster) => world.Random.Next(0, 99) switch
    {
        < 25 => Put("") with { Key = Key },
        < 38 => Put("") with { Key = Key, Lease = Lease },
        < 50 => new TransactionOperation([], [.. Enumerable.Range(0, 6).Select(index => Put($"{world.Pick('a', 'b', 'c')}{index}"))], []),
        < 54 => new DeleteRangeOperation(Key, default),
        < 58 => new DeleteRangeOperation(Key, Key),
        < 68 => new GrantLeaseOperation(Lease, world.Pick(3, 10, 60, 600)),
        < 78 => new RenewLeaseOperation(Lease),
        < 84 => new RevokeLeaseOperation(Lease),
        < 85 => new CompactOperation(cluster.Store.Revision - world.Pick(0, 2, 10, 30)),
        < 88 when !cluster.IsEtcd => new SetQuotaOperation(new(Key.AsMemory(0, 1), world.Pick(0, 100_000, 200_000))),
        _ => DrawAccess(),
    };

    private Operation DrawAccess() => world.Random.Next(0, 11) switch
    {
        < 2 => new AddUserOperation(User, Bytes($"{++written}")),
        < 4 => new AddRoleOperation(Role),
        4 => new GrantRoleOperation(User, Role),
        5 => new GrantPermissionOperation(Role, new(world.Pick(KeyAccess.Read, KeyAccess.Write), new(Key, default))),
        6 => new DeleteUserOperation(User),
        7 => new DeleteRoleOperation(Role),
        8 => new EnableAuthOperation(new byte[AccessTable.TokenKeyBytes]),
        9 => new DisableAuthOperation(),
        _ => new ChangePasswordOperation(world.Pick(User, AccessTable.Root), Bytes($"{++written}")),
    };
}
