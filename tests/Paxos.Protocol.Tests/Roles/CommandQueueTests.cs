using Paxos.Consensus.Log;
using Paxos.Consensus.Proposing;
using Paxos.Primitives;
using Paxos.Serving;
using static Paxos.Testing.Roles.RoleFixture;

namespace Paxos.Protocol.Tests.Roles;

public sealed class CommandQueueTests
{
    [Fact]
    public void Batch_takes_everything_that_waits_up_to_its_bounds()
    {
        var queue = new CommandQueue(new ProtocolOptions { BatchBytesMax = 300 });
        for (var sequence = 1UL; sequence <= 5; sequence++)
        {
            Assert.True(queue.TryAdd(ClientNode, Command(sequence, 68)));
        }

        Assert.Equal(3, queue.TakeBatch().Count);
        Assert.Equal(2, queue.TakeBatch().Count);
    }

    [Fact]
    public void First_command_of_a_batch_may_be_larger_than_the_bound()
    {
        var queue = new CommandQueue(new ProtocolOptions { BatchBytesMax = 300 });
        queue.TryAdd(ClientNode, Command(1, 1_000));
        queue.TryAdd(ClientNode, Command(2, 10));

        Assert.Single(queue.TakeBatch());
    }

    [Fact]
    public void Copy_is_dropped_while_the_first_one_waits_or_is_in_flight()
    {
        var queue = new CommandQueue(new ProtocolOptions());
        queue.TryAdd(ClientNode, Command(1, 10));
        queue.TryAdd(ClientNode, Command(1, 10));
        var batch = Batch.Of(0, queue.TakeBatch());
        queue.TryAdd(ClientNode, Command(1, 10));
        Assert.Single(batch.Commands);
        Assert.Equal(0, queue.Count);

        queue.Forget(batch);
        queue.TryAdd(ClientNode, Command(1, 10));

        Assert.Equal(1, queue.Count);
    }

    // Every learner may send PassTime. One command is enough.
    [Fact]
    public void PassTime_is_queued_once_until_it_is_chosen()
    {
        var queue = new CommandQueue(new ProtocolOptions());
        Assert.True(queue.TryAdd(LearnerNode, new PassTime()));
        Assert.True(queue.TryAdd(new NodeId("learner2", Role.Learner), new PassTime()));
        var batch = Batch.Of(0, queue.TakeBatch());
        Assert.Single(batch.Commands);
        Assert.True(queue.TryAdd(LearnerNode, new PassTime()));
        Assert.Equal(0, queue.Count);

        queue.Forget(batch);
        Assert.True(queue.TryAdd(LearnerNode, new PassTime()));
        Assert.Equal(1, queue.Count);
        queue.Drain();
        Assert.True(queue.TryAdd(LearnerNode, new PassTime()));
        Assert.Equal(1, queue.Count);
    }

    [Fact]
    public void Queue_is_bounded_by_count_and_bytes()
    {
        var few = new CommandQueue(new ProtocolOptions { QueuedCommandsMax = 1 });
        Assert.True(few.TryAdd(ClientNode, Command(1, 10)));
        Assert.False(few.TryAdd(ClientNode, Command(2, 10)));

        var small = new CommandQueue(new ProtocolOptions { QueuedBytesMax = 100 });
        Assert.True(small.TryAdd(ClientNode, Command(1, 1_000)));
        Assert.False(small.TryAdd(ClientNode, Command(2, 10)));
    }

    [Fact]
    public void Drained_commands_are_grouped_by_sender()
    {
        var queue = new CommandQueue(new ProtocolOptions());
        queue.TryAdd(ClientNode, Command(1, 10));
        queue.TryAdd(new NodeId("client2", Role.Client), Command(2, 10));

        var drained = queue.Drain();

        Assert.Equal(2, drained.Count);
        Assert.Equal(0, queue.Count);
    }

    [Fact]
    public void Command_of_another_session_passes_a_backlog_and_each_session_keeps_its_order()
    {
        var queue = new CommandQueue(new ProtocolOptions { BatchBytesMax = 10_000 });
        for (var sequence = 1UL; sequence <= 100; sequence++)
        {
            queue.TryAdd(ClientNode, Command(sequence, 4_000));
        }

        var late = Command(1, 10) with { Session = SessionId.Of(Slot.First, 1) };
        queue.TryAdd(ClientNode, late);

        var batch = queue.TakeBatch();
        Assert.Contains(late, batch);
        Assert.Equal([1UL, 2UL], batch.Except([late]).Select(command => ((Execute)command).Sequence));
    }

    [Fact]
    public void Full_queue_has_a_bounded_reserve_for_sessions_with_little_waiting()
    {
        var queue = new CommandQueue(new ProtocolOptions { QueuedCommandsMax = 800 });
        var flood = Enumerable.Range(1, 1_000).Count(sequence => queue.TryAdd(ClientNode, Command((ulong)sequence, 100)));

        var others = Enumerable.Range(1, 1_000)
            .Count(index => queue.TryAdd(ClientNode, Command(1, 10) with { Session = SessionId.Of(Slot.First, index) }));

        Assert.Equal((800, 100), (flood, others));
    }

    private static Execute Command(ulong sequence, int bytes) =>
        new(SessionId.Of(Slot.First, 0), sequence, 1, new byte[bytes]);
}
