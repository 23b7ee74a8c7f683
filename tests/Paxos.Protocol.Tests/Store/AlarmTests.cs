using Paxos.Store;
using Paxos.Store.Engine;
using static Paxos.Testing.Store.StoreTexts;

namespace Paxos.Protocol.Tests.Store;

/// <summary>etcd's applierV3Capped and applierV3Corrupt: what an alarm forbids until somebody ends it.</summary>
public class AlarmTests
{
    private static readonly Operation[] Growing =
    [
        Put("a", "1"), new AppendOperation(Bytes("1")), CompareAndSet("a", "1", 2), new GrantLeaseOperation(2, 5),
        Transaction([], [Range("a")], Transaction([], [], Put("a", "1"))),
    ];

    private static readonly Operation[] Others =
    [
        Range("a"), Transaction([], [Delete("b")]), new CompactOperation(2), new RevokeLeaseOperation(1),
        Delete("a"),
    ];

    private static readonly Operation[] Questions = [new StatisticsOperation(), new HashOperation(0), new RenewLeaseOperation(1)];

    private readonly KeyValueStore store = new();

    public AlarmTests()
    {
        Apply(Put("a", "1"));
        Apply(new GrantLeaseOperation(1, 5));
    }

    [Fact]
    public void Without_space_only_operations_that_enlarge_the_store_are_rejected()
    {
        Assert.Equal("alarms 2: Alarm { MemberId = 7, Kind = StoreFull }", Apply(new AlarmOperation(7, AlarmKind.StoreFull, true)));

        Assert.All(Growing, operation => Assert.Equal("failed QuotaExceeded", Apply(operation)));
        Assert.All(Others.Concat(Questions), operation => Assert.DoesNotContain("failed", Apply(operation), StringComparison.Ordinal));
    }

    [Fact]
    public void If_learners_differ_only_operations_for_the_diagnosis_are_accepted()
    {
        Apply(new AlarmOperation(7, AlarmKind.Corrupt, true));

        Assert.All(Growing.Concat(Others), operation => Assert.Equal("failed Corrupt", Apply(operation)));
        Assert.All(Questions, operation => Assert.DoesNotContain("failed", Apply(operation), StringComparison.Ordinal));
    }

    [Fact]
    public void If_learners_differ_no_lease_expires()
    {
        Apply(new PutOperation(Bytes("leased"), Bytes("1")) { Lease = 1 });
        Apply(new AlarmOperation(7, AlarmKind.Corrupt, true));

        store.PassTime(60_000);
        var during = (store.FirstLeaseEnd, store.KeyCount);
        Apply(new AlarmOperation(7, AlarmKind.Corrupt, false));
        store.PassTime(60_000);

        Assert.Equal((null, 2), during);
        Assert.Equal(1, store.KeyCount);
    }

    [Fact]
    public void Alarm_is_active_until_it_is_cleared_for_its_member_or_for_all()
    {
        Apply(new AlarmOperation(7, AlarmKind.StoreFull, true));
        Apply(new AlarmOperation(8, AlarmKind.StoreFull, true));
        Apply(new AlarmOperation(8, AlarmKind.StoreFull, true));

        Assert.Equal("alarms 2: ", Apply(new AlarmOperation(9, AlarmKind.StoreFull, false)));
        Assert.Equal("alarms 2: ", Apply(new AlarmOperation(0, AlarmKind.Corrupt, false)));
        Assert.Equal("alarms 2: Alarm { MemberId = 8, Kind = StoreFull }", Apply(new AlarmOperation(8, AlarmKind.StoreFull, false)));
        Assert.Equal("failed QuotaExceeded", Apply(Put("a", "1")));
        Assert.Equal("alarms 2: Alarm { MemberId = 7, Kind = StoreFull }", Apply(new AlarmOperation(0, AlarmKind.StoreFull, false)));
        Assert.Equal("written 3 a", Apply(Put("a", "1")));
    }

    private string Apply(Operation operation) => Line(store.Apply(operation));
}
