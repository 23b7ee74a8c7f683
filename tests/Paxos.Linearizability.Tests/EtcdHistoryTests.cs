using Paxos.Linearizability.Etcd;
using Paxos.Linearizability.Text;

namespace Paxos.Linearizability.Tests;

/// <summary>Histories of etcd's API, with ' for the quotation mark. Each rule of the judge has one that it must reject.</summary>
public sealed class EtcdHistoryTests
{
    // The revisions in between are those of other clients.
    private const string PutA = "A 1 2 put 'k' 'a' = written 5 'k'";
    private const string PutB = "A 3 4 put 'k' 'b' = written 7 'k'";
    private const string PutTwo = "A 5 6 txn then put 'l' 'c' then put 'm' 'd' end = held 8 with written 8 'l' with written 8 'm' end";
    private const string Watch = "watch W 0 'k' to 'z' from 2";
    private const string A = " 'k' 'a' 5 5 1";
    private const string B = " 'k' 'b' 5 7 2";
    private const string C = " 'l' 'c' 8 8 1";
    private const string D = " 'm' 'd' 8 8 1";
    private const string Grant = "L 0 1 grant 9 for 2 = leased 1 9 for 2";
    private const string Attach = "L 2 3 put 'k' 'a' lease 9 = written 5 'k'";
    private const string Gone = " : 'k' '' 0 6 0";
    private const string SeesAttached = $"{Watch} | 4 :{A} lease 9";

    [Theory]
    [InlineData("all events, then progress", PutA, PutB, PutTwo, $"{Watch} previous | 7 :{A} :{B} was{A} | 8 :{C} :{D} | 9 progress 12")]
    [InlineData("a watch is late", PutA, PutB, $"{Watch} | 7 :{A} | 8 progress 6")]
    [InlineData("a watch of one key", PutA, PutB, PutTwo, $"watch W 0 'm' from 2 | 9 :{D}")]
    [InlineData("a watch resumes", PutA, PutB, $"{Watch} | 3 :{A}", $"watch W 4 'k' from 6 | 5 :{B}")]
    [InlineData("a compaction ends a watch", PutA, PutB, "A 5 - compact 7 = ?", $"{Watch} | 6 compacted 7")]
    [InlineData("a compaction takes the previous value", PutA, PutB, "A 5 6 compact 7 = compacted 7", $"watch W 7 'k' from 7 previous | 8 :{B}")]
    [InlineData("an event shows a pending write", PutA, "A 3 - put 'k' 'b' = ?", $"{Watch} | 5 :{A} :{B}", $"B 6 7 range 'k' = read 9 count 1 :{B}")]
    [InlineData("a guarded deletion leaves the other one for later", PutA, "B 3 - delete 'k' = ?",
        "C 4 - txn if 'k' ModRevision Equal 5 then delete 'k' end = ?", "A 5 6 put 'k' 'b' = written 7 'k'",
        $"{Watch} | 9 :{A}{Gone} : 'k' 'b' 7 7 1 : 'k' '' 0 8 0")]
    [InlineData("a guarded deletion was called too late", PutA, "B 3 - delete 'k' = ?", "A 4 5 range 'k' = read 7 count 0",
        "C 6 - txn if 'k' ModRevision Equal 5 then delete 'k' end = ?", $"{Watch} | 9 :{A}{Gone}")]
    [InlineData("a comparison fails", PutA,
        $"B 3 4 txn if 'k' ModRevision Equal 0 then put 'k' 'b' else range 'k' end = missed 6 with read 6 count 1 :{A} end")]
    [InlineData("a lease ends in time", Grant, Attach, $"{SeesAttached} | 2000000{Gone}", "L 2000001 2000002 renew 9 = leased 6 9 for 0")]
    [InlineData("a lease is revoked", Grant, Attach, "L 5 6 revoke 9 = revoked 8", $"{SeesAttached} | 7{Gone}")]
    [InlineData("a lease may have been revoked", Grant, Attach, "L 5 - revoke 9 = ?", $"{SeesAttached} | 7{Gone}")]
    [InlineData("a renewal without an answer promises nothing", Grant, Attach, "L 1000000 - renew 9 = ?", $"{SeesAttached} | 2000000{Gone}")]
    public void Accepted(string what, params string[] lines)
    {
        var verdict = Check(lines);

        Assert.True(verdict.IsLinearizable, $"{what}: {verdict}");
    }

    [Theory]
    [InlineData("events change places", Rule.OrderedEvents, PutA, PutB, PutTwo, $"{Watch} | 7 :{B} :{A} :{C} :{D}")]
    [InlineData("an event before the start", Rule.OrderedEvents, PutA, $"watch W 0 'k' from 6 | 7 :{A}")]
    [InlineData("an event comes again", Rule.UniqueEvents, PutA, $"{Watch} | 7 :{A} | 8 :{A}")]
    [InlineData("the first event is missing", Rule.NoGap, PutA, PutB, $"{Watch} | 7 :{B}")]
    [InlineData("an event that only another watch got", Rule.NoGap, PutA, "B 3 - put 'k' 'b' = ?", PutTwo,
        $"watch V 0 'k' from 6 | 7 :{B}", $"{Watch} | 7 :{A} | 8 :{C} :{D}")]
    [InlineData("a compaction that nobody asked for", Rule.NoGap, PutA, PutB, $"{Watch} | 6 compacted 7")]
    [InlineData("a compaction that leaves the watch its events", Rule.NoGap, PutA, "A 3 4 compact 5 = compacted 5", "watch W 5 'k' from 5 | 6 compacted 5")]
    [InlineData("a revision in two responses", Rule.WholeRevisions, PutA, PutB, PutTwo, $"{Watch} | 7 :{A} :{B} :{C} | 8 :{D}")]
    [InlineData("progress before the start", Rule.MonotonicProgress, PutA, "watch W 3 'k' from 6 | 7 progress 4")]
    [InlineData("progress before the last event", Rule.MonotonicProgress, PutA, $"{Watch} | 7 :{A} | 8 progress 4")]
    [InlineData("progress goes back", Rule.MonotonicProgress, PutA, $"{Watch} | 7 progress 4 | 8 progress 3")]
    [InlineData("a compaction ends a quiet watch", Rule.UninterruptedWatch, PutA, PutB, "A 5 6 compact 7 = compacted 7",
        "watch W 0 'q' from 2 | 0 progress 1 | 8 compacted 7")]
    [InlineData("progress before its event", Rule.Progress, PutA, $"{Watch} | 7 progress 5 | 8 :{A}")]
    [InlineData("progress in the place of an event", Rule.Progress, PutA, $"{Watch} | 7 progress 5")]
    [InlineData("no previous value", Rule.PreviousValue, PutA, PutB, $"{Watch} previous | 7 :{A} :{B}")]
    [InlineData("a wrong previous value", Rule.PreviousValue, PutA, PutB, $"{Watch} previous | 7 :{A} :{B} was{B}")]
    [InlineData("a previous value that nobody asked for", Rule.PreviousValue, PutA, PutB, $"{Watch} | 7 :{A} :{B} was{A}")]
    [InlineData("an event with a wrong version", Rule.Answers, PutA, $"{Watch} | 7 : 'k' 'a' 5 5 2")]
    [InlineData("an event of another key", Rule.Answers, PutA, $"watch W 0 'l' from 2 | 7 :{A}")]
    [InlineData("an event that no call made", Rule.Answers, PutA, $"{Watch} | 7 :{A} :{B}")]
    [InlineData("a deletion that no call made", Rule.Answers, PutA, $"{Watch} | 7 :{A}{Gone}")]
    [InlineData("one deletion happens twice", Rule.Answers, PutA, "B 3 - delete 'k' = ?", PutB,
        $"{Watch} | 9 :{A}{Gone} : 'k' 'b' 7 7 1 : 'k' '' 0 8 0")]
    [InlineData("a revision without a call, where all keys are watched", Rule.Answers, PutA, "watch W 0 '\\x00' to '\\x00' from 2")]
    [InlineData("two writes of one revision", Rule.Answers, PutA, "B 1 2 put 'l' 'b' = written 5 'l'")]
    [InlineData("an acknowledged write is gone", Rule.Answers, PutA, "B 3 4 range 'k' = read 6 count 0")]
    [InlineData("a page of another revision", Rule.Answers, PutA, PutB, $"B 5 6 range 'k' to 'z' limit 1 at 6 = read 7 count 1 :{B}")]
    [InlineData("a lost update", Rule.Answers, PutA, "B 3 4 txn if 'k' ModRevision Equal 0 then put 'k' 'b' end = held 7 with written 7 'k' end")]
    [InlineData("a revocation leaves a key", Rule.Answers, Grant, Attach, "L 5 6 revoke 9 = revoked 8")]
    [InlineData("a refused write happens", Rule.ExactlyOnce, "A 1 - put 'k' 'a' = refused", $"{Watch} | 7 :{A}")]
    [InlineData("a write happens twice", Rule.ExactlyOnce, PutA, $"{Watch} | 7 :{A} : 'k' 'a' 5 6 2")]
    [InlineData("a stale read", Rule.Linearizability, PutA, PutB, $"B 5 6 range 'k' = read 6 count 1 :{A}")]
    [InlineData("a read older than an event", Rule.Linearizability, "A 1 - put 'k' 'a' = ?", $"{Watch} | 2 :{A}", "B 3 4 range 'k' = read 4 count 0")]
    [InlineData("an event before its call", Rule.Linearizability, "A 3 4 put 'k' 'a' = written 5 'k'", $"{Watch} | 2 :{A}")]
    [InlineData("a compacted revision is read", Rule.Linearizability, PutA, PutB, "A 5 6 compact 7 = compacted 9", $"B 7 8 range 'k' at 6 = read 9 count 1 :{A}")]
    [InlineData("the keys of a lease go early", Rule.LeaseTime, Grant, Attach, $"{SeesAttached} | 1500000{Gone}")]
    [InlineData("a renewal is forgotten", Rule.LeaseTime, Grant, Attach, "L 1000000 1000001 renew 9 = leased 5 9 for 2", $"{SeesAttached} | 2000000{Gone}")]
    [InlineData("a renewal finds no lease", Rule.LeaseTime, Grant, "L 5 6 renew 9 = leased 1 9 for 0")]
    [InlineData("a revocation finds no lease", Rule.LeaseTime, Grant, "L 5 6 revoke 9 = failed LeaseNotFound")]
    public void Rejected(string what, string rule, params string[] lines)
    {
        var verdict = Check(lines);

        Assert.True(verdict.Kind == VerdictKind.Violation && verdict.Rule == rule, $"{what}: {verdict}");
    }

    // A restore raises the revision by a billion.
    [Fact]
    public void A_jump_of_the_revision_costs_no_memory()
    {
        string[] lines = [PutA, "A 3 4 put 'k' 'b' = written 10000000 'k'", $"{Watch} | 5 :{A} : 'k' 'b' 5 10000000 2"];
        var before = GC.GetAllocatedBytesForCurrentThread();

        var verdict = Check(lines);

        Assert.True(verdict.IsLinearizable, $"{verdict}");
        Assert.InRange(GC.GetAllocatedBytesForCurrentThread() - before, 0, 1 << 20);
    }

    private static Verdict Check(string[] lines) =>
        EtcdCheck.Check(
            HistoryText.Parse(lines.Select(line => line.Replace('\'', '"')).Prepend("history etcd")).Calls, WatchPromise.Uninterrupted);
}
