using Paxos.Primitives;
using Paxos.Serving;
using Paxos.Serving.Messages;
using Paxos.Store;
using Paxos.Store.Codecs;
using Paxos.Testing.Roles;
using static Paxos.Testing.Roles.RoleFixture;
using static Paxos.Testing.Store.StoreTexts;

namespace Paxos.Protocol.Tests.Roles;

/// <summary>Watches wait at the learner until there are changes.</summary>
[Trait("Rule", "M4")]
public sealed class WaitingWatchesTests
{
    private LearnerHarness learner = new();

    [Fact]
    public void Watch_waits_until_its_keys_change()
    {
        Watch(1, "a", "", from: 2);
        Watch(2, "b", "d", from: 2);
        Assert.Empty(Responses());

        learner.Do(1, Put("x", "1"));
        Assert.Empty(Responses());
        learner.Do(2, Put("c", "1"), Put("a", "2"));

        Assert.Equal(["1: changes 4 next=5.0: a=2@4(4,1)", "2: changes 4 next=5.0: c=1@3(3,1)"], Responses());
        Assert.Equal(0, learner.Node.WatchCount);
    }

    [Fact]
    [Trait("Rule", "X3")]
    public void Quiet_watch_is_told_its_position_after_a_compaction()
    {
        var options = new ProtocolOptions { Views = ViewLimits.Default with { RetainedMilliseconds = 1_000 } };
        learner = new(Context("learner1", Role.Learner) with { Options = options });
        Watch(1, "a", "", from: 2);

        learner.Do(1, Put("x", "1"), Put("x", "2"));
        Assert.Empty(Responses());
        learner.Do(2, new CompactOperation(3));

        Assert.StartsWith("1: changes 3 next=4.0", Assert.Single(Responses()), StringComparison.Ordinal);
    }

    [Fact]
    public void Watch_from_an_earlier_revision_is_answered_at_once()
    {
        learner.Do(1, Put("a", "1"), Put("a", "2"));
        learner.Node.TakeEffects();

        Watch(1, "a", "", from: 3);

        Assert.Equal(["1: changes 3 next=4.0: a=2@3(2,2) was a=1@2(2,1)"], Responses());
    }

    // etcd issue 20221: this holds for reports of progress, too.
    [Fact]
    public void Watch_from_a_future_revision_is_not_answered_before_it()
    {
        Watch(1, "a", "", from: 4, wait: 1_000);
        Watch(2, "a", "", from: 9, wait: 1_000);
        learner.Do(1, Put("a", "1"));
        learner.Do(2, Put("a", "2"));
        Assert.Empty(Responses());
        learner.Do(3, Put("a", "3"));
        Assert.Equal(["1: changes 4 next=5.0: a=3@4(2,3) was a=2@3(2,2)"], Responses());

        learner.Pass(1_000);
        Assert.Equal(["2: changes 4 next=9.0: "], Responses());
    }

    [Fact]
    public void Watch_without_changes_is_answered_at_its_deadline_with_the_stores_revision()
    {
        Watch(1, "a", "", from: 1, wait: 500);
        learner.Do(1, Put("x", "1"));
        learner.Pass(499);
        Assert.Empty(Responses());

        learner.Pass(1);

        Assert.Equal(["1: changes 2 next=3.0: "], Responses());
    }

    // If the copy counted as a new watch, the client node would get two responses.
    [Fact]
    public void Repeated_watch_waits_once()
    {
        Watch(1, "a", "", from: 1);
        Watch(1, "a", "", from: 1);
        Assert.Equal(1, learner.Node.WatchCount);

        learner.Do(1, Put("a", "1"));

        Assert.Single(Responses());
    }

    [Fact]
    public void Changes_that_a_watch_filters_out_do_not_answer_it()
    {
        Watch(1, Changes("a", "", 1) with { SkipsPuts = true });
        learner.Do(1, Put("a", "1"));
        Assert.Empty(Responses());

        learner.Do(2, Delete("a"));

        Assert.Equal(["1: changes 3 next=4.0: a deleted@3 was a=1@2(2,1)"], Responses());
    }

    // etcd issue 18089: a compaction must not cancel a watch that has received every change, however far behind this learner was.
    [Fact]
    public void Compaction_right_after_a_change_takes_nothing_from_waiting_watches()
    {
        learner.Do(1, Put("x", "1"));
        Watch(1, "a", "", from: 3);
        learner.Do(2, Put("a", "1"), Put("a", "2"));
        learner.Do(3, new CompactOperation(4));

        Assert.Equal(["1: changes 4 next=5.0: a=1@3(3,1) a=2@4(3,2) was a=1@3(3,1)"], Responses());

        Watch(2, "a", "", from: 3);
        Assert.Equal(["2: failed Compacted"], Responses());
    }

    [Fact]
    public void Equal_watches_share_one_result()
    {
        for (var id = 1UL; id <= 3; id++)
        {
            Watch(id, "a", "b", from: 1);
        }

        learner.Do(1, Put("a", "1"));

        var results = learner.Node.Sent<QueryResponse>().Select(answer => answer.Result).ToArray();
        Assert.Equal(3, results.Length);
        Assert.All(results, result => Assert.Equal(results[0], result));
    }

    [Fact]
    public void Silent_client_node_is_forgotten_with_its_watches()
    {
        learner.Node.Receive(ClientNode, new SubscribeRequest(1, ClientIncarnation, []));
        Watch(1, "a", "", from: 1, wait: 60_000);

        learner.PassWithLeader(11_000);

        Assert.Equal(0, learner.Node.WatchCount);
    }

    [Fact]
    public void Ten_thousand_watches_of_other_keys_go_on_waiting()
    {
        for (var id = 1UL; id <= 10_000; id++)
        {
            Watch(id, $"k{id:D5}", id % 2 == 0 ? "" : $"k{id:D5}x", from: 1);
        }

        learner.Do(1, Put("k00007", "1"), Put("k00008", "1"), Put("k", "1"));

        Assert.Equal(["8: changes 4 next=5.0: k00008=1@3(3,1)", "7: changes 4 next=5.0: k00007=1@2(2,1)"], Responses());
        Assert.Equal(9_998, learner.Node.WatchCount);
    }

    private void Watch(ulong id, string key, string rangeEnd, long from, long wait = 5_000) =>
        Watch(id, Changes(key, rangeEnd, from), wait);

    private void Watch(ulong id, Operation operation, long wait = 5_000) =>
        learner.Node.Receive(ClientNode, new Query(id, RequestKind.Watch, Encoded(operation)) { WaitMilliseconds = wait });

    private IEnumerable<string> Responses() => learner.Node.Sent<QueryResponse>()
        .Select(answer => $"{answer.RequestId}: {Line(OperationResultCodec.Decode(answer.Result))}");
}
