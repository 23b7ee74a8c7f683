using Paxos.Consensus.Gossip;
using Paxos.Consensus.Gossip.Swim;
using Paxos.Primitives;

namespace Paxos.Protocol.Tests.Gossip;

public class DuplicateNameDetectorTests
{
    private readonly DuplicateNameDetector detector = new();

    [Fact]
    public void Any_number_of_restarts_is_no_conflict()
    {
        for (var incarnation = 1; incarnation <= 50; incarnation++)
        {
            Assert.Null(Record((ulong)incarnation, 1_000 * incarnation));
            Assert.Null(Record((ulong)incarnation, 1_000 * incarnation));
        }
    }

    [Fact]
    public void A_few_late_messages_of_an_earlier_incarnation_are_no_conflict()
    {
        Assert.Null(Record(1, 0));
        for (var turn = 0; turn < DuplicateNameDetector.ReturnsMax; turn++)
        {
            Assert.Null(Record(turn % 2 == 0 ? 2UL : 1UL, turn));
        }

        Assert.Null(Record(2, 100_000));
    }

    [Fact]
    public void The_late_messages_of_many_restarts_do_not_add_up()
    {
        for (var incarnation = 2UL; incarnation <= 50; incarnation++)
        {
            var at = 20_000 * (long)incarnation;
            Assert.Null(Record(incarnation, at));
            Assert.Null(detector.Record("a", new NameHolder(incarnation - 1, "address", 20_000), new Instant(at)));
            Assert.Null(Record(incarnation, at));
        }
    }

    [Fact]
    public void Two_that_keep_taking_turns_are_reported_once_a_minute_with_the_elder_first()
    {
        var reports = new List<(long At, NameConflict Conflict)>();
        for (var at = 0L; at < 150_000; at += 1_000)
        {
            // The second process started 5 s after the first, and is heard at other moments.
            var isFirst = at / 1_000 % 2 == 0;
            var claimant = new NameHolder(isFirst ? 9UL : 3UL, "address", (isFirst ? 5_000 : 0) + at);
            if (detector.Record("a", claimant, new Instant(at)) is { } conflict)
            {
                reports.Add((at, conflict));
            }
        }

        Assert.Equal(3, reports.Count);
        Assert.True(reports[0].At <= 10_000);
        Assert.All(reports, report =>
        {
            Assert.Equal(9UL, report.Conflict.Older.IncarnationId);
            Assert.Equal(3UL, report.Conflict.Newer.IncarnationId);
        });
    }

    [Fact]
    public void Turns_with_a_quiet_minute_between_them_are_counted_anew()
    {
        for (var turn = 0; turn < 20; turn++)
        {
            Assert.Null(Record((ulong)(turn % 2), turn * (DuplicateNameDetector.QuietMilliseconds + 1)));
        }
    }

    private NameConflict? Record(ulong nonce, long at) =>
        detector.Record("a", new NameHolder(nonce, "address", 0), new Instant(at));
}
