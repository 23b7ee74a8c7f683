using Paxos.Primitives;
using Paxos.Serving.FlowControl;
using Paxos.Serving.Messages;
using Paxos.Store;
using Paxos.Store.Codecs;
using Paxos.Store.Engine;
using Paxos.Store.Work;
using static Paxos.Testing.Store.StoreTexts;

namespace Paxos.Protocol.Tests.FlowControl;

/// <summary>When a client node asks a learner in another process, and what it does without an answer.</summary>
[Trait("Rule", "S7")]
public sealed class WriteWeigherTests
{
    private static readonly StoreTotals Small = new(Keys: 1_000_000, KeyBytesMax: 100, EntryBytesMax: 4_000, HasColdValues: false);
    private static readonly Operation Update = Transaction([If("a", KeyField.ModRevision, Relation.Equal, 2)], [Put("a", "1")], Range("a"));
    private static readonly Operation Lock =
        Transaction([], [Put("q/1", ""), Range("q/", "q0", 1) with { SortBy = KeyField.CreateRevision }]);

    private readonly Host host = new();
    private readonly WriteWeigher weigher;
    private ulong lastId;

    public WriteWeigherTests()
    {
        weigher = new(host);
    }

    [Fact]
    public void Hundreds_of_updates_need_no_question_in_a_store_of_small_values()
    {
        Add(Update);
        Answer(visits: 100);

        Add(Update, count: 200);

        Assert.Equal((201, 0), (host.Submitted.Count, host.Questions.Count));
    }

    [Fact]
    public void Old_totals_are_not_trusted_and_one_question_covers_the_writes_that_wait()
    {
        Add(Lock);
        Answer(visits: 0, Small with { Keys = 0 });
        weigher.OnEnded(host.Submitted[0], reportedVisits: 0);
        host.Now = host.Now.Plus(1_000);

        Add(Lock, count: 100);

        Assert.Equal((3, 1), (host.Submitted.Count, host.Questions.Count));
        Answer(visits: 400_000);
        Assert.Equal(Enumerable.Repeat((ClientResponseKind.Heavy, 400_000L), 98), host.Refused);
    }

    // Another client node may have filled the store, so nothing that passes here tells of it.
    [Theory]
    [InlineData(20, 10_000)]
    [InlineData(100, 40_000)]
    [InlineData(240, 100_000)]
    public void A_store_that_was_filled_since_its_totals_came_gets_little_unweighed_work(long milliseconds, long keys)
    {
        Add(Lock);
        Answer(visits: 0, Small with { Keys = 0 });
        weigher.OnEnded(host.Submitted[0], reportedVisits: 0);
        host.Submitted.Clear();
        host.Now = host.Now.Plus(milliseconds);

        Add(Lock, count: 400);

        var visits = host.Submitted.Count * WriteWork.Estimate(Lock, Small with { Keys = keys });
        Assert.InRange(visits / WorkBudget.UsualVisits, 1, 128);
    }

    [Fact]
    public void Many_locks_need_no_question_in_a_small_store_whose_totals_are_new()
    {
        Add(Lock);
        Answer(visits: 0, Small with { Keys = 100 });
        weigher.OnEnded(host.Submitted[0], reportedVisits: 0);
        host.Now = host.Now.Plus(5);

        Add(Lock, count: 100);

        Assert.Equal((101, 0), (host.Submitted.Count, host.Questions.Count));
    }

    [Fact]
    public void After_a_heavy_write_none_goes_unweighed_for_some_seconds()
    {
        Add(Lock);
        Answer(visits: 400_000);
        weigher.OnEnded(host.Submitted[0], reportedVisits: 0);

        Add(Lock);
        Assert.Single(host.Submitted);
        Answer(visits: 40);
        host.Now = host.Now.Plus(5_000);
        Add(Lock);

        Assert.Equal(3, host.Submitted.Count);
    }

    [Theory]
    [InlineData(3_000, true)]
    [InlineData(30_000, false)]
    public void A_queued_write_is_weighed_again_and_goes_back_if_it_has_grown_much(long visits, bool isSubmitted)
    {
        Add(Lock, queuedVisits: 2_000);

        Answer(visits);

        Assert.Equal(isSubmitted ? [visits] : [], host.Submitted.Select(write => weigher.OnEnded(write, reportedVisits: 0)));
        Assert.Equal(isSubmitted ? [] : [(ClientResponseKind.Heavy, visits)], host.Refused);
    }

    [Fact]
    public void A_lost_question_is_repeated_and_a_write_that_was_never_weighed_is_not_stored()
    {
        Add(Lock, queuedVisits: 2_000);

        host.Now = host.Now.Plus(10_000);
        weigher.Tick();
        Assert.Equal(2, host.Questions.Count);
        Answer(visits: 0);

        Assert.Equal([(ClientResponseKind.Unavailable, 0)], host.Refused);
        Assert.Equal((0, 0), (host.Submitted.Count, weigher.Count));
    }

    [Fact]
    public void With_a_learner_that_cannot_weigh_ranges_are_heavy_and_its_own_reports_count()
    {
        Add(Update);
        weigher.OnAnswer(host.Questions.Dequeue().Id, OperationResultCodec.Encode(new FailedResult(StoreError.Malformed, "unknown kind")));

        Add(Update);
        Add(Lock);
        Add(Lock, queuedVisits: Assert.Single(host.Refused).Visits);

        Assert.Equal(3, host.Submitted.Count);
        Assert.Equal(400_000, weigher.OnEnded(host.Submitted[^1], reportedVisits: 400_000));
    }

    private void Add(Operation write, int count = 1, long queuedVisits = 0)
    {
        for (var index = 0; index < count; index++)
        {
            var request = new ClientRequest(++lastId, OperationCodec.Encode(write), RequestKind.Write, 5_000);
            weigher.Add(request with { Weighable = write, Visits = queuedVisits }, host.Now.Plus(5_000));
        }

        weigher.Flush();
    }

    private void Answer(long visits, StoreTotals? totals = null)
    {
        var (id, question) = host.Questions.Dequeue();
        weigher.OnAnswer(id, OperationResultCodec.Encode(new WeightsResult([.. question.Writes.Select(_ => visits)], totals ?? Small)));
    }

    private sealed class Host : IWeighingHost
    {
        public Queue<(ulong Id, WeighOperation Question)> Questions { get; } = new();

        public List<ClientRequest> Submitted { get; } = [];

        public List<(ClientResponseKind Kind, long Visits)> Refused { get; } = [];

        public Instant Now { get; set; }

        public IStoreSizes? LocalStore => null;

        public long RoundTrip => 1;

        public void Ask(ulong id, ReadOnlyMemory<byte> question) =>
            Questions.Enqueue((id, (WeighOperation)OperationCodec.Decode(question)));

        public void Submit(ClientRequest write, Instant deadline) => Submitted.Add(write);

        public void Refuse(ClientRequest write, ClientResponseKind kind, long visits) => Refused.Add((kind, visits));
    }
}
