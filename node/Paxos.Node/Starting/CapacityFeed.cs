using Paxos.Node.FlowControl;
using Paxos.Node.Loop;
using Paxos.Node.Reporting;
using Paxos.Node.Settings;
using Paxos.Protocol;
using Paxos.Protocol.FlowControl;
using Paxos.Protocol.Gossip.Swim;
using Paxos.Protocol.Roles;
using Paxos.Protocol.Store;

namespace Paxos.Node.Starting;

/// <summary>Gives flow control the capacity of this node's roles, and that which the other nodes report.</summary>
internal sealed class CapacityFeed(NodeOptions options, IReadOnlyList<HostedRole> roles, Membership membership, WriteGate writes)
{
    private const int ObserveIntervalMilliseconds = 250;
    private const int MeasureIntervalMilliseconds = 1_000;

    private readonly Learner? learner = roles.Select(hosted => hosted.Role).OfType<Learner>().FirstOrDefault();
    private readonly LearnerSpace? space =
        roles.FirstOrDefault(hosted => hosted.Role is Learner)?.Disk is not null ? new LearnerSpace() : null;

    private readonly CapacityReport constant = new(options.Name, RoleSet.Of([.. options.Roles]))
    {
        Memory = options.Memory is { StoreBytes: > 0 } it ? CapacityText.MemoryOf(options.Name, it.StoreBytes, it.Limit.Source) : null,
    };

    private Instant observedAt;
    private Instant measuredAt;

    /// <summary>Called after each tick by the owner of the event loop.</summary>
    public void AfterTick(Instant now)
    {
        space?.AfterTick(learner!, membership, now);
        if (now.Since(measuredAt) >= MeasureIntervalMilliseconds)
        {
            measuredAt = now;
            space?.MeasureDisk(learner!);
        }

        if (now.Since(observedAt) >= ObserveIntervalMilliseconds)
        {
            observedAt = now;
            Observe();
        }
    }

    public void Observe()
    {
        var hasAlarm = learner?.Store.Read(new StatisticsOperation()) is StatisticsResult statistics
            && statistics.Alarms.Any(alarm => alarm.Kind == AlarmKind.StoreFull);
        var own = constant with
        {
            // In whole mebibytes, as the other nodes get it.
            DiskBytes = space?.RoomBytes >> 20 << 20,
            HasAlarm = hasAlarm,
            IsBeyondMemory = hasAlarm && learner!.Store.IndexBytes > constant.Memory?.Bytes,
            IsAcceptorFull = roles.Any(hosted => hosted.Role is Acceptor { HasSpace: false }),
        };
        var others = membership.Members.Where(member => member.Name != options.Name).Select(CapacityText.Parse).ToList();
        var configuration = roles.Select(hosted => hosted.Role.Configuration).MaxBy(known => known?.Epoch);
        var acceptors = configuration?.Acceptors.Select(acceptor => acceptor.Name).ToList() ?? [];
        writes.Update(control => control.Observe(own, others, acceptors, configuration?.Phase2Quorum ?? 0));
    }
}
