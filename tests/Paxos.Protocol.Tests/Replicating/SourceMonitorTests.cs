using Paxos.Primitives.Encoding;
using Paxos.Primitives.Modes;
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
        var context = Follow(Streaming with { DemotedTerm = 5 }, Streaming with { SourceId = followed }, ClusterVersion.Newest);

        Assert.Equal(awaits, context.State.Report.AwaitsPromotion);
    }

    [Theory]
    [InlineData(false, ReplicaCondition.Lagging)]
    [InlineData(true, ReplicaCondition.SourceRefuses)]
    public void A_replica_of_a_replica_is_not_current_and_says_why(bool isUpgraded, ReplicaCondition logged)
    {
        var context = Follow(Streaming, Streaming with { SourceId = Third }, isUpgraded ? ClusterVersion.Newest : ClusterVersion.Previous);

        var health = ReplicaHealth.Of(context, new FeederElection(context));
        Assert.Equal((logged, ReplicaCondition.SourceRefuses), (context.State.Report.Problem?.Condition, health.Condition));
        Assert.Contains("set replica-of to the primary", health.Sentence, StringComparison.Ordinal);
        Assert.InRange(health.LagMilliseconds, 20_000, 30_000);
    }

    // For 30 s the source has the replica's revision, and a new report without lag at each probe. The replica then logs its own report.
    private static FeederContext Follow(ReplicaState own, ReplicaState source, ClusterVersion version)
    {
        var context = new FeederContext(new("node", "")) { ClusterId = Own, Date = 1_800_000_000_000 };
        var known = new ReplicaResult(Revision, Keys: 7, own, true, false, false) { Version = version };
        context.Observe(known);
        var tenure = context.Tenure = new Tenure(context);
        var monitor = new SourceMonitor(context);
        for (var second = 1; second <= 30; second++)
        {
            context.Now = context.Now.Plus(1_000);
            context.Date += 1_000;

            // A refusal is followed by a second pause.
            var call = monitor.Next();
            call = call is Pause ? monitor.Next() : call;
            Assert.IsType<ProbeSource>(call).Result = new(Source, Revision, SourceKind.Paxos, "source")
            {
                Replica = source with { Report = new() { CurrentAt = context.Date } },
            };
            Assert.IsType<Pause>(monitor.Next());
        }

        context.Observe(known with { State = own with { Sequence = own.Sequence + 1, Report = tenure.CreateReport() } });
        return context;
    }
}
