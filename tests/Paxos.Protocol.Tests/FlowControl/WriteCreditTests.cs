using Paxos.Serving.FlowControl;
using Paxos.Store.Capacity;

namespace Paxos.Protocol.Tests.FlowControl;

/// <summary>Small writes beside large ones that keep their credit for long, as those do that wait for their turn at the learners.</summary>
[Trait("Rule", "S7")]
public sealed class WriteCreditTests
{
    private const long Large = 1 << 20;
    private const long Small = 256;

    private readonly WriteCredit credit = new();

    public WriteCreditTests()
    {
        // Until the store's size is known, the credit is a sixteenth of the quota: four large writes.
        credit.SetLimits(quotaBytes: 64 * Large, StoreCapacity.Unknown);
    }

    [Fact]
    public void A_small_write_passes_large_ones_that_wait_for_credit()
    {
        while (credit.TryTake(Large, isGuessed: true))
        {
        }

        credit.Wait(Large, knownBytes: Small, _ => Assert.Fail("The credit is used up."));

        Assert.True(credit.TryTake(Small));
    }

    [Fact]
    public void A_small_write_goes_before_the_next_one_that_is_larger_than_all_credit()
    {
        List<string> admitted = [];
        credit.Wait(8 * Large, knownBytes: Small, _ => admitted.Add("first"));
        credit.Wait(8 * Large, knownBytes: Small, _ => admitted.Add("second"));
        Check(endedBytes: 0);
        Assert.False(credit.TryTake(Small));
        credit.Wait(Small, Small, _ => admitted.Add("small"));

        Check(endedBytes: 8 * Large);
        Check(endedBytes: (8 * Large) + Small);

        Assert.Equal(["first", "small", "second"], admitted);
    }

    [Fact]
    public void Small_writes_do_not_pass_a_large_one_for_ever()
    {
        credit.Wait(8 * Large, knownBytes: Small, _ => { });

        var passed = Enumerable.Range(0, 100_000).Count(_ => credit.TryTake(Small));

        Assert.Equal(Large / 2, passed * Small);
    }

    private void Check(long endedBytes) => credit.EndCheck(credit.BeginCheck(endedBytes), size: null);
}
