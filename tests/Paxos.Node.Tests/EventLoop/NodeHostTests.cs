using System.Buffers;
using Microsoft.Extensions.Time.Testing;
using Paxos.Consensus.Gossip;
using Paxos.Consensus.Gossip.Swim;
using Paxos.Consensus.Log;
using Paxos.Consensus.Messages;
using Paxos.Consensus.Nodes;
using Paxos.Node.EventLoop;
using Paxos.Primitives;
using Paxos.Primitives.Encoding;
using Paxos.Serving;
using Paxos.Serving.Messages;

namespace Paxos.Node.Tests.EventLoop;

public sealed class NodeHostTests
{
    private static readonly NodeId Acceptor = new("n1", Role.Acceptor);
    private static readonly NodeId Learner = new("n1", Role.Learner);
    private static readonly NodeId Elsewhere = new("n2", Role.Proposer);

    private readonly RecordingSender peers = new();
    private readonly Inbox inbox = new(100, 10_000);
    private readonly RecordingHooks hooks = new();
    private readonly FakeTimeProvider clock = new();
    private readonly HeldJournal journal;
    private readonly FakeRole acceptor;
    private readonly FakeRole learner;
    private readonly NodeHost host;

    public NodeHostTests()
    {
        var details = new MemberDetails(RoleSet.Of(Role.Acceptor, Role.Learner), "h:1", "", "", "1", 1);
        var membership = new Membership("n1", details, [], new GossipOptions(), new Prng(1));
        var context = new NodeContext("n1", 1, new DiskId(1, 1), ["n1"], 0, membership, new ProtocolOptions());
        acceptor = new FakeRole(context, Role.Acceptor, carriesGossip: true);
        learner = new FakeRole(context, Role.Learner, carriesGossip: false);
        var router = new MessageRouter("n1", inbox, peers, [hooks]);
        journal = new HeldJournal(router.Deliver, router.FlushFromDisk);
        HostedRole[] roles = [new(acceptor, journal.Writer, null), new(learner, new NoDiskBarrier(router.Deliver), null)];
        host = new NodeHost(new(roles, membership), inbox, router, [hooks], [hooks], TimeSpan.FromMilliseconds(100), clock);
    }

    // Rule D1.
    [Fact]
    [Trait("Rule", "D1")]
    public void Messages_that_depend_on_records_wait_while_those_that_promise_nothing_leave()
    {
        acceptor.OnHeard = (role, _, _) =>
        {
            role.Persist(new PromiseRecord(new Ballot(0, 1, 1)));
            role.Send(Elsewhere, new PreElectionRequest(1, 1));
            role.SendAtOnce(Elsewhere, new ProgressRequest());
        };

        Round(new IdentityRequest(1));
        Assert.Equal([new ProgressRequest()], peers.Sent);
        journal.Write();

        Assert.Equal([new ProgressRequest(), new PreElectionRequest(1, 1)], peers.Sent);
    }

    [Fact]
    public void A_round_continues_while_the_disk_is_busy()
    {
        acceptor.OnHeard = (role, _, _) => role.Persist(new PromiseRecord(new Ballot(0, 1, 1)));
        Round(new IdentityRequest(1));

        acceptor.OnHeard = (role, _, _) => role.SendAtOnce(Elsewhere, new ProgressRequest());
        Round(new IdentityRequest(2));

        Assert.Equal([new ProgressRequest()], peers.Sent);
    }

    [Fact]
    public void Two_roles_of_one_process_exchange_messages_without_the_network()
    {
        acceptor.OnHeard = (role, _, _) => role.SendAtOnce(Learner, new IdentityRequest(2));

        Round(new IdentityRequest(1));
        host.RunOnce();

        Assert.Equal([new IdentityRequest(2)], learner.Heard);
        Assert.Empty(peers.Sent);
    }

    [Fact]
    public void Gossip_goes_to_the_first_role()
    {
        var sender = new Member(
            "n2", new MemberDetails(RoleSet.All, "h:2", "", "", "1", 2), 1, MemberState.Alive, 0, 0, 0, MemberHints.None);
        var ping = new Ping(5, sender, []);

        inbox.TryPost(new Envelope(new NodeId("n2", default), new NodeId("n1", default), 0, 0, ping), 1);
        host.RunOnce();

        Assert.Contains(peers.Sent, message => message is Ack { Sequence: 5 });
    }

    [Fact]
    public void A_message_for_a_role_that_is_not_held_is_dropped()
    {
        inbox.TryPost(new Envelope(Elsewhere, new NodeId("n1", Role.Client), 0, 0, new IdentityRequest(1)), 1);

        host.RunOnce();

        Assert.Empty(acceptor.Heard);
        Assert.Empty(learner.Heard);
    }

    [Fact]
    public void A_role_whose_disk_is_far_behind_gets_messages_of_its_process_only()
    {
        journal.Writer.Pass([.. Enumerable.Repeat(new PromiseRecord(new Ballot(0, 1, 1)), 10)], []);
        inbox.PostFromHost(Acceptor, new LinkLost("n2"));

        Round(new IdentityRequest(1));

        Assert.Equal([new LinkLost("n2")], acceptor.Heard);
    }

    [Fact]
    public void Replies_and_events_reach_the_process()
    {
        var reply = new ClientResponse(1, ClientResponseKind.Done, default, "");
        acceptor.OnHeard = (role, _, _) =>
        {
            role.ReplyToHost(reply);
            role.Report(new MemberLeft("x"));
        };

        Round(new IdentityRequest(1));

        Assert.Equal([reply], hooks.Responses);
        Assert.Contains(new MemberLeft("x"), hooks.Events);
    }

    [Fact]
    public void Time_moves_once_an_interval_however_many_rounds_there_are()
    {
        host.RunOnce();
        host.RunOnce();
        Assert.Equal(1, acceptor.Ticks);

        clock.Advance(NodeHost.TickIntervalMax);
        host.RunOnce();

        Assert.Equal((2, 2), (acceptor.Ticks, learner.Ticks));
    }

    [Fact]
    public void Time_in_which_the_process_was_stalled_does_not_count()
    {
        var clocks = hooks.Ticks;
        host.RunOnce();

        clock.Advance(TimeSpan.FromSeconds(10));
        host.RunOnce();
        clock.Advance(NodeHost.TickIntervalMax);
        host.RunOnce();

        Assert.Equal([new Instant(0), new Instant(100), new Instant(150)], clocks);
    }

    [Fact]
    public void A_message_to_several_nodes_is_encoded_once()
    {
        acceptor.OnHeard = (role, _, _) =>
        {
            var message = new PreElectionRequest(1, 1);
            role.SendAtOnce(Elsewhere, message);
            role.SendAtOnce(new NodeId("n3", Role.Proposer), message);
        };

        Round(new IdentityRequest(1));

        Assert.True(peers.Encoded[0].Equals(peers.Encoded[1]));
    }

    [Fact]
    public void Messages_of_one_step_leave_together_at_its_end()
    {
        acceptor.OnHeard = (role, _, _) =>
        {
            role.SendAtOnce(Elsewhere, new ProgressRequest());
            role.Send(Elsewhere, new PreElectionRequest(1, 1));
        };

        Round(new IdentityRequest(1));

        Assert.Equal((2, 2), (peers.Sent.Count, peers.Flushed));
    }

    [Fact]
    public void Messages_that_waited_for_the_disk_leave_without_a_further_step()
    {
        acceptor.OnHeard = (role, _, _) =>
        {
            role.Persist(new PromiseRecord(new Ballot(0, 1, 1)));
            role.Send(Elsewhere, new PreElectionRequest(1, 1));
        };
        Round(new IdentityRequest(1));

        journal.Write();

        Assert.Equal((1, 1), (peers.Sent.Count, peers.Flushed));
    }

    [Fact]
    public void The_thread_that_delivers_a_message_runs_the_loop()
    {
        inbox.OnArrival = host.RunPending;

        inbox.PostFromHost(Acceptor, new LinkLost("n2"));

        Assert.Equal([new LinkLost("n2")], acceptor.Heard);
    }

    [Fact]
    public void A_message_added_during_a_run_waits_for_the_next_one()
    {
        inbox.OnArrival = host.RunPending;
        acceptor.OnHeard = (_, _, message) =>
        {
            if (message is LinkLost { Name: "n2" })
            {
                inbox.PostFromHost(Acceptor, new LinkLost("n3"));
                Assert.Single(acceptor.Heard);
            }
        };

        inbox.PostFromHost(Acceptor, new LinkLost("n2"));

        Assert.Equal([new LinkLost("n2"), new LinkLost("n3")], acceptor.Heard);
    }

    [Fact]
    public async Task No_message_is_missed_and_one_thread_at_a_time_runs_the_loop()
    {
        var inside = 0;
        acceptor.OnHeard = (_, _, _) =>
        {
            Assert.Equal(1, Interlocked.Increment(ref inside));
            Interlocked.Decrement(ref inside);
        };
        inbox.OnArrival = host.RunPending;
        using var stopping = new CancellationTokenSource();
        var running = Task.Factory.StartNew(
            () => host.Run(stopping.Token), CancellationToken.None, TaskCreationOptions.LongRunning, TaskScheduler.Default);

        await Task.WhenAll(Enumerable.Range(0, 4).Select(writer => Task.Run(() =>
        {
            for (var count = 0; count < 5_000; count++)
            {
                inbox.PostFromHost(Acceptor, new LinkLost($"{writer} {count}"));
            }
        })));

        // A visit ends after so many rounds and leaves the rest to the host's thread, which is about to be stopped.
        while (inbox.Count > 0)
        {
            host.RunPending();
        }

        await stopping.CancelAsync();
        await running;

        Assert.Equal(20_000, acceptor.Heard.Distinct().Count());
        inbox.PostFromHost(Acceptor, new LinkLost("late"));
        Assert.Equal(20_000, acceptor.Heard.Count);
    }

    [Fact]
    public void A_role_without_a_disk_may_not_write_records()
    {
        var broken = Assert.Throws<InvariantException>(
            () => new NoDiskBarrier(_ => { }).Pass([new PromiseRecord(new Ballot(0, 1, 1))], []));

        Assert.StartsWith("D1", broken.Message, StringComparison.Ordinal);
    }

    private void Round(Message message)
    {
        inbox.TryPost(new Envelope(Elsewhere, Acceptor, 0, 0, message), 1);
        host.RunOnce();
    }

    private sealed class RecordingSender : IPeerSender
    {
        public List<Message> Sent { get; } = [];

        public List<ReadOnlyMemory<byte>> Encoded { get; } = [];

        /// <summary>How many had been said when they were last let go.</summary>
        public int Flushed { get; private set; }

        public void Send(Envelope envelope, GatherList encoded)
        {
            Sent.Add(MessageCodec.Decode(encoded.Parts.ToArray()));
            Encoded.Add(encoded.Parts.First);
        }

        public void Flush() => Flushed = Sent.Count;
    }
}
