using Paxos.Primitives.Scheduling;
using Paxos.Serving.FlowControl;
using Paxos.Serving.Messages;

namespace Paxos.Protocol.Tests.FlowControl;

[Trait("Rule", "S7")]
public sealed class HeavyLaneTests
{
    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void A_write_that_has_grown_in_the_queue_keeps_its_turn_before_lighter_ones(bool hasHadTurn)
    {
        var lanes = new RequestLanes();
        Write first = new(1, WorkLimits.CostlyVisits), stale = new(2, 2_000), grown = new(3, 400_000, hasHadTurn);
        foreach (var write in new[] { first, stale, grown })
        {
            lanes.Add(write, RequestKind.Write, RequestClass.Bulk, isAlone: true, isNodeFull: false);
        }

        RequestLanes.Finish(first, isDone: true, TimeSpan.Zero);

        Assert.Same(hasHadTurn ? grown : stale, RequestLanes.TakeDue(first.Lane!, TimeSpan.Zero));
    }

    private sealed record Write(ulong Caller, long Visits, bool HasHadTurn = false) : ILaneRequest
    {
        public FlowId Flow => new("", Caller);

        public long Bytes => 200;

        public Lane? Lane { get; set; }

        public FairQueue<ILaneRequest>.Place? Place { get; set; }

        public TimeSpan Since { get; set; }

        public TimeSpan? Queued { get; set; }
    }
}
