using Paxos.Disk.Storage;

namespace Paxos.Node.Tests.Disk;

public sealed class ReadAheadTests
{
    [Theory]
    [InlineData(0)]
    [InlineData(1)]
    [InlineData(500)]
    public void Results_come_in_the_order_of_their_items(int count)
    {
        var items = Enumerable.Range(0, count);

        Assert.Equal(items.Select(item => -item), items.SelectAhead(item => -item));
    }

    [Fact]
    public void The_next_result_and_no_later_one_is_made_while_the_caller_uses_the_present_one()
    {
        using var made = new SemaphoreSlim(0);
        using var results = Enumerable.Range(0, 5).SelectAhead(_ => made.Release()).GetEnumerator();

        results.MoveNext();

        Assert.True(made.Wait(TimeLimits.Response) && made.Wait(TimeLimits.Response));
        results.Dispose();
        Assert.Equal(0, made.CurrentCount);
    }

    [Fact]
    public void A_failure_comes_as_it_was_thrown_and_after_the_results_before_it()
    {
        var failure = new IOException("damaged");
        var used = new List<int>();

        var thrown = Assert.Throws<IOException>(
            () => used.AddRange(Enumerable.Range(0, 5).SelectAhead(item => item == 2 ? throw failure : item)));

        Assert.Same(failure, thrown);
        Assert.Equal([0, 1], used);
    }

    [Fact]
    public void A_caller_that_gives_up_waits_for_the_call_in_flight_and_does_not_get_its_failure()
    {
        var caller = Thread.CurrentThread;
        var isGivingUp = false;
        var hasEnded = false;
        using var begun = new ManualResetEventSlim();

        foreach (var _ in Enumerable.Range(0, 2).SelectAhead(item => item == 0 ? item : FailOnceTheCallerWaits()))
        {
            // A call that has not begun would run on the caller's own thread.
            Assert.True(begun.Wait(TimeLimits.Response));
            Volatile.Write(ref isGivingUp, true);
            break;
        }

        Assert.True(Volatile.Read(ref hasEnded));

        int FailOnceTheCallerWaits()
        {
            begun.Set();
            Wait.Until(
                "the caller gives up and waits",
                () => Volatile.Read(ref isGivingUp) && caller.ThreadState.HasFlag(ThreadState.WaitSleepJoin));
            Volatile.Write(ref hasEnded, true);
            throw new IOException("damaged");
        }
    }
}
