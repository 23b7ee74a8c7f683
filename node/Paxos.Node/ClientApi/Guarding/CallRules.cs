using System.Collections.Frozen;

namespace Paxos.Node.ClientApi.Guarding;

/// <summary>Who may make a call while authentication is enabled.</summary>
internal enum CallRule
{
    Anybody,

    /// <summary>The store checks permissions: the learner authorizes each of the call's operations as the caller.</summary>
    ByStore,

    /// <summary>The service checks the caller itself, and tells anybody why a replica does not know its rights.</summary>
    ByService,

    Root,

    /// <summary>Any user, checked against one learner's state, because the call is needed most when there is no quorum.</summary>
    UserWithoutQuorum,

    /// <summary>Only root, checked against one learner's state without a quorum. Such a call changes nothing.</summary>
    RootWithoutQuorum,
}

/// <summary>The rule of every method on the client ports. A method that is missing here is refused.</summary>
internal static class CallRules
{
    private static readonly (string Service, CallRule Rule, string Methods)[] Rows =
    [
        ("etcdserverpb.KV", CallRule.ByStore, "Range RangeStream Put DeleteRange Txn"),
        ("etcdserverpb.KV", CallRule.Root, "Compact"),
        ("etcdserverpb.Watch", CallRule.ByStore, "Watch"),
        ("etcdserverpb.Lease", CallRule.ByStore, "LeaseGrant LeaseRevoke LeaseKeepAlive LeaseTimeToLive LeaseLeases"),
        ("etcdserverpb.Cluster", CallRule.UserWithoutQuorum, "MemberList"),
        ("etcdserverpb.Cluster", CallRule.Root, "MemberAdd MemberRemove MemberUpdate MemberPromote"),
        ("etcdserverpb.Maintenance", CallRule.ByStore, "Alarm Status"),
        ("etcdserverpb.Maintenance", CallRule.Root, "Snapshot MoveLeader"),
        ("etcdserverpb.Maintenance", CallRule.RootWithoutQuorum, "Defragment Downgrade Hash HashKV"),
        ("etcdserverpb.Auth", CallRule.Anybody, "Authenticate AuthStatus"),
        ("etcdserverpb.Auth", CallRule.ByStore, "UserGet RoleGet"),
        ("etcdserverpb.Auth", CallRule.Root, "AuthEnable AuthDisable UserAdd UserList UserDelete UserChangePassword UserGrantRole"),
        ("etcdserverpb.Auth", CallRule.Root, "UserRevokeRole RoleAdd RoleList RoleDelete RoleGrantPermission RoleRevokePermission"),
        ("v3lockpb.Lock", CallRule.ByStore, "Lock Unlock"),
        ("v3electionpb.Election", CallRule.ByStore, "Campaign Proclaim Leader Observe Resign"),
        ("paxos.v1.Store", CallRule.ByStore, "Append Put DeleteRange CompareAndSet Range"),
        ("paxos.v1.Store", CallRule.Root, "Compact"),
        ("paxos.v1.ClientNode", CallRule.UserWithoutQuorum, "Status Nodes"),
        ("paxos.v1.ClientNode", CallRule.RootWithoutQuorum, "Responses MemberStatus"),
        ("paxos.v1.ClientNode", CallRule.Root, "MoveLeader"),
        ("paxos.v1.Acceptors", CallRule.UserWithoutQuorum, "GetAcceptors"),
        ("paxos.v1.Acceptors", CallRule.Root, "ChangeAcceptors SetExpectedMembers"),
        ("paxos.v1.Rescue", CallRule.RootWithoutQuorum, "Plan Export"),
        ("paxos.v1.Rescue", CallRule.Root, "Upload"),
        ("paxos.v1.Backups", CallRule.RootWithoutQuorum, "GetArchive"),
        ("paxos.v1.Backups", CallRule.Root, "BackUp"),
        ("paxos.v1.Replica", CallRule.ByService, "GetStatus Exchange"),
        ("paxos.v1.Replica", CallRule.Root, "Fence Switchover CheckSuccessor Promote Forget Retire Reinitialize Resynchronize Compare"),
        ("paxos.v1.Usage", CallRule.ByStore, "ListKeys ListVersions ListLeasedKeys GetUsage GetTop ListQuotas"),
        ("paxos.v1.Usage", CallRule.Root, "SetQuota"),
        ("paxos.v1.Activity", CallRule.UserWithoutQuorum, "GetOverview"),
        ("paxos.v1.Activity", CallRule.RootWithoutQuorum, "GetLog"),
        ("grpc.health.v1.Health", CallRule.Anybody, "Check Watch List"),
        ("grpc.reflection.v1.ServerReflection", CallRule.Anybody, "ServerReflectionInfo"),
        ("grpc.reflection.v1alpha.ServerReflection", CallRule.Anybody, "ServerReflectionInfo"),
    ];

    /// <summary>The rules by a method's full name, such as <c>/etcdserverpb.KV/Put</c>.</summary>
    public static FrozenDictionary<string, CallRule> ByMethod { get; } = Rows
        .SelectMany(row => row.Methods.Split(' '), (row, method) => KeyValuePair.Create($"/{row.Service}/{method}", row.Rule))
        .ToFrozenDictionary(StringComparer.Ordinal);
}
