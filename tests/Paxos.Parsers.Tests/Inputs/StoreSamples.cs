using System.Text;
using Paxos.Primitives.Modes;
using Paxos.Store;
using Paxos.Store.Codecs;

namespace Paxos.Parsers.Tests.Inputs;

/// <summary>Short lives of a store, which together have every kind of operation and of state.</summary>
internal static class StoreSamples
{
    private static readonly byte[] All = [0];
    private static readonly RangeOperation Everything = new(All, All, 0, 0, 0);
    private static readonly KeyGrant Grant = new(KeyAccess.Read, new KeyRange(Bytes("a"), Bytes("c")));
    private static readonly byte[] TokenKey = new byte[AccessTable.TokenKeyBytes];

    public static BackupAccess Access { get; } = new(
        new AccessState(5, KeyRevision: 5, TokenKey),
        [new UserRole("app", [Grant])],
        [new User("ann", Bytes("hash"), 5, ["app"]), new User("root", Bytes("hash"), 5, ["root"])]);

    public static IReadOnlyList<Operation[]> Histories { get; } =
    [
        [
            Put("a"), Put("b"), Put("a") with { ReturnsPrevious = true }, new AppendOperation(Bytes("v")),
            new CompareAndSetOperation(Bytes("b"), Bytes("w"), 3),
            new DeleteRangeOperation(Bytes("a"), Bytes("b")) { ReturnsPrevious = true },
            new ChangesOperation(All, All, 2) { ReturnsPrevious = true }, new CompactOperation(3), new HashOperation(0), Everything,
            new StatisticsOperation(), new AdvanceOperation(50), Put("c"),
        ],
        [
            new GrantLeaseOperation(1, 60), new GrantLeaseOperation(2, 3), Put("a") with { Lease = 1 }, Put("b") with { Lease = 2 },
            new RenewLeaseOperation(1), new TimeToLiveOperation(1, HasKeys: true), new LeasesOperation(), new RevokeLeaseOperation(2),
            new AlarmOperation(9, AlarmKind.StoreFull, IsRaised: true), Put("c"),
        ],
        [
            Put("a"),
            new TransactionOperation(
                [new Comparison(Bytes("a"), default, KeyField.ModRevision, Relation.Equal, 2, default)],
                [Put("b"), new TransactionOperation([], [Put("c"), Everything with { SortBy = KeyField.Value, IsDescending = true }], [])],
                [new DeleteRangeOperation(Bytes("a"), default)]),
            new BoundedReadOperation(Everything, 1_000, 100), new OpenViewOperation([new Scan(Everything, 2)], 100),
            new ReadSliceOperation(1, 0),
        ],
        [
            new AddUserOperation("root", Bytes("hash")), new GrantRoleOperation("root", "root"), new AddRoleOperation("app"),
            new AddUserOperation("ann", Bytes("hash")), new GrantRoleOperation("ann", "app"), new GrantPermissionOperation("app", Grant),
            new GetRoleOperation("app"), new ExportAccessOperation(0), new EnableAuthOperation(TokenKey),
            new CalledOperation(new Caller(CallerKind.Name, "ann"), Everything),
            new CalledOperation(new Caller(CallerKind.Name, "root"), Put("a")),
        ],
        [
            new LoadBackupOperation(9, [new(1, 60)], [new KeyValue(Bytes("a"), Bytes("v"), 2, 3, 2) { Lease = 1 }], IsLast: false),
            new LoadBackupOperation(9, [], [new KeyValue(Bytes("b"), Bytes("v"), 4, 9, 3)], IsLast: true) { Access = Access },
        ],
        [
            new StartReplica("s"),
            .. new FeederCommand[]
            {
                new BeginCopy(1, 9), new CopyKeys([new(Bytes("a"), Bytes("v"), 2, 3, 2) { Lease = 1 }]),
                new ChangeStage(ReplicaStage.Copying, 0, ReplicaStage.Streaming, 0, "", new()), new CopyLeases([new(1, 60)], false),
                new ApplyChanges([new(Bytes("a"), default, 0, 10, 0), new(Bytes("b"), Bytes("v"), 11, 11, 1)], false, false),
                new ApplyChanges([new(Bytes("b"), default, 0, 11, 0), new(Bytes("c"), Bytes("v"), 12, 12, 1)], true, false),
                new ReportProgress("s", new() { Problem = new(ReplicaCondition.NoSpace, "full") }), new CopyCompaction(10),
                new CopyQuotas([new(Bytes("a"), 1_000)]), new CopyUsers(Access, "", "", IsLast: true, new(1, 1)),
            }.Select(command => command with { Epoch = 1 }),
        ],
        [
            Put("a"), new DemoteSource(2, "s", 1), new ClaimFeeder("n", 1), new RequestFence("u"), new RequestUnfence(),
            new ReadKeyDigest(All, 1), new ReadLeaseGrants(0), new StopReplication(new(ReplicaCondition.Diverged, 2)) { Epoch = 2 },
            new PromoteReplica(1), new ResumeSource(2, 1), new DemoteSource(2, "s", 2), new ForcePromotion(20),
            new DemoteSource(2, "s", 3), new ReinitializeReplica(3), new BeginCopy(1, 30) { Epoch = 7 },
        ],
        [
            Put("a"), Put("b"), new DemoteSource(2, "s", 1), new ReportProgress("s", new()) { Epoch = 1 },
            new StopReplication(new(ReplicaCondition.SourceCompacted, 8)) { Epoch = 1 }, new RequestResync(3, 9),
            new ReadKeySummaries(All, 1), new ReadRecentKeys(), new ReadExistingKeys([Bytes("a")]),
            new StageDifference(0, [new(Bytes("a"), default, 0, 9, 0), new(Bytes("b"), Bytes("v"), 3, 9, 2) { Lease = 1 }]) { Epoch = 2 },
            new ApplyDifference(1, 9) { Epoch = 2 },
        ],
        [Put("a"), new SetPartner(0, new("west", 2), new(PromotionKind.Start, 1, 1)), new RaiseRevision(1, 9, 1), new SetPartner(2, null)],
        [Put("a"), new RetireStore(0), new EndRetirement(1, 9, 1)],
    ];

    /// <summary>Operations that come by every part of a state.</summary>
    public static IReadOnlyList<Operation> Probes { get; } =
    [
        .. new Operation[]
        {
            Everything, Everything with { Revision = 3 }, new HashOperation(0), new ChangesOperation(All, All, 3), new LeasesOperation(),
            new ExportAccessOperation(0), Put("a"), new RevokeLeaseOperation(1), new CompactOperation(4),
            new DeleteRangeOperation(All, All),
        }.Select(operation => new CalledOperation(new Caller(CallerKind.Name, "root"), operation)),
    ];

    public static byte[][] Results() =>
    [
        .. from history in Histories
           let learner = new SampleLearner()
           from operation in history
           select OperationResultCodec.Encode(learner.Apply(OperationCodec.Encode(operation))).ToArray(),
        OperationResultCodec.Encode(new ViewResult(1, 2, [new ScanSize(3, More: true, 4)])).ToArray(),
        OperationResultCodec.Encode(new SliceResult(Bytes("slice"), 1)).ToArray(),
    ];

    private static PutOperation Put(string key) => new(Bytes(key), Bytes("v"));

    private static byte[] Bytes(string text) => Encoding.UTF8.GetBytes(text);
}
