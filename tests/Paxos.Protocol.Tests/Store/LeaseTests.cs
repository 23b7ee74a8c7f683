using Paxos.Store;
using Paxos.Store.Engine;
using static Paxos.Testing.Store.StoreTexts;

namespace Paxos.Protocol.Tests.Store;

/// <summary>What etcd's lessor does, with logged cluster time in the place of its clocks.</summary>
[Trait("Rule", "M3")]
public class LeaseTests
{
    private readonly KeyValueStore store = new();

    [Fact]
    public void A_lease_that_expires_deletes_its_keys_at_one_revision_in_their_order()
    {
        Apply(
            new GrantLeaseOperation(7, 5),
            Put("b", "") with { Lease = 7 },
            Put("c", ""),
            Put("a", "") with { Lease = 7 });

        store.PassTime(4_999);
        Assert.Equal(4, store.Revision);
        store.PassTime(5_000);

        Assert.Equal("changes 5 next=6.0: a deleted@5 was a=@4(4,1)+7 b deleted@5 was b=@2(2,1)+7", Apply(Changes("", "\0", 5)));
        Assert.Equal("left 5 7 -1 of 0: ", Apply(new TimeToLiveOperation(7, true)));
    }

    [Fact]
    public void Leases_expire_in_order_each_at_its_own_revision_and_a_thousand_with_a_batch()
    {
        for (var lease = 1; lease <= 1_500; lease++)
        {
            Apply(new GrantLeaseOperation(lease, 5 + (lease % 2)), Put($"k{lease}", "") with { Lease = lease });
        }

        store.PassTime(60_000);
        Assert.Equal((500, 2_501), (store.KeyCount, store.Revision));
        Assert.Equal("changes 2501 next=2502.0: k499 deleted@2501", Apply(Changes("", "\0", 2_501) with { ReturnsPrevious = false }));

        // One that waits for its turn is as good as gone.
        Assert.Equal("lease 2501 1499 0", Apply(new RenewLeaseOperation(1_499)));
        store.PassTime(60_000);
        Assert.Equal(0, store.KeyCount);
    }

    [Fact]
    public void A_renewed_lease_has_its_whole_time_to_live_again()
    {
        Apply(new GrantLeaseOperation(7, 5));
        store.PassTime(4_000);

        Assert.Equal("lease 1 7 5", Apply(new RenewLeaseOperation(7)));
        store.PassTime(8_500);
        Assert.Equal("left 1 7 0 of 5: ", Apply(new TimeToLiveOperation(7, false)));
        store.PassTime(9_000);

        Assert.Equal("lease 1 7 0", Apply(new RenewLeaseOperation(7)));
    }

    // etcd's data model: a key lives with the lease of its last put, and a put without one frees it.
    [Fact]
    public void A_key_is_attached_to_the_lease_of_its_last_put()
    {
        Apply(new GrantLeaseOperation(1, 5), new GrantLeaseOperation(2, 5));
        Apply(Put("a", "") with { Lease = 1 }, Put("b", "") with { Lease = 1 }, Put("c", "") with { Lease = 1 });
        Apply(Put("a", ""), Put("b", "") with { Lease = 2 }, Put("c", "x") with { KeepsLease = true });

        Assert.Equal("left 7 1 5 of 5: c", Apply(new TimeToLiveOperation(1, true)));
        Assert.Equal("revoked 8", Apply(new RevokeLeaseOperation(1)));
        Assert.Equal("range 8 more=False count=2: a=@5(2,2) b=@6(3,2)+2", Apply(Range("", "\0") with { Key = Bytes("a") }));
    }

    [Fact]
    public void Operations_that_etcd_rejects_are_rejected()
    {
        Assert.Equal("failed LeaseNotFound", Apply(new GrantLeaseOperation(0, 5)));
        Assert.Equal("failed TimeToLiveTooLarge", Apply(new GrantLeaseOperation(1, 9_000_000_001)));
        Assert.Equal("lease 1 1 9000000000", Apply(new GrantLeaseOperation(1, 9_000_000_000)));
        Assert.Equal("failed LeaseExists", Apply(new GrantLeaseOperation(1, 5)));
        Assert.Equal("lease 1 2 2", Apply(new GrantLeaseOperation(2, -1)));
        Assert.Equal("failed LeaseNotFound", Apply(new RevokeLeaseOperation(3)));
        Assert.Equal("failed LeaseNotFound", Apply(Put("a", "") with { Lease = 3 }));
        Assert.Equal("leases 1: 2 1", Apply(new LeasesOperation()));
    }

    private string Apply(params Operation[] operations) => operations.Select(operation => Line(store.Apply(operation))).ToArray()[^1];
}
