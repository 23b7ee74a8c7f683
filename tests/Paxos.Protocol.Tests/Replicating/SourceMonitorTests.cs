using Paxos.Replication;
using Paxos.Store;

namespace Paxos.Protocol.Tests.Replicating;

/// <summary>What a replica concludes from the probes of a source that is itself a replica.</summary>
public sealed class SourceMonitorTests
{
    private const ulong Own = 1;
    private const ulong Source = 2;
    private const ulong Third = 3;
    private const long Revision = 40;

    private static readonly ReplicaState Streaming = new() { Sequence = 1, Stage = ReplicaStage.Streaming, SourceId = Source };

    [Theory]
    [InlineData(Own, true)]
    [InlineData(Third, false)]
    public void A_former_primary_awaits_the_promotion_only_of_its_own_replica(ulong followed, bool awaits)
    {
        var report = Follow(Streaming with { DemotedTerm = 5 }, Streaming with { SourceId = followed });

        Assert.Equal(awaits, report.AwaitsPromotion);
    }

    // Until its own cluster version has risen, a replica of a replica still follows.
    [Fact]
    public void A_source_that_follows_a_third_cluster_does_not_make_its_replica_current() =>
        Assert.True(Follow(Streaming, Streaming with { SourceId = Third }).LagMilliseconds > 20_000);

    // For 30 s the source has the replica's revision, and a new report without lag at each probe.
    private static FeederReport Follow(ReplicaState own, ReplicaState source)
    {
        var context = new FeederContext(new("node", "")) { ClusterId = Own, Date = 1_800_000_000_000 };
        context.Observe(new ReplicaResult(Revision, Keys: 7, own, true, false, false));
        var tenure = context.Tenure = new Tenure(context);
        var monitor = new SourceMonitor(context);
        for (var second = 1; second <= 30; second++)
        {
            context.Now = context.Now.Plus(1_000);
            context.Date += 1_000;
            Assert.IsType<ProbeSource>(monitor.Next()).Result = new(Source, Revision, SourceKind.Paxos, "source")
            {
                Replica = source with { Report = new() { CurrentAt = context.Date } },
            };
            Assert.IsType<Pause>(monitor.Next());
        }

        return tenure.CreateReport();
    }
}
