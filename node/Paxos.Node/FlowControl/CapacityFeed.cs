using Paxos.Consensus.Roles;
using Paxos.Node.EventLoop;
using Paxos.Node.Settings;
using Paxos.Node.Telemetry;
using Paxos.Primitives;
using Paxos.Serving.Roles;
using Paxos.Store;
using Paxos.Store.Capacity;

namespace Paxos.Node.FlowControl;

/// <summary>
/// Periodically tells the write gate (admission control for writes that enlarge the store) how large a store each node's memory and disk
/// can hold, so that it refuses writes that would not fit. This node's figures are measured here; the others' arrive by gossip.
/// </summary>
internal sealed class CapacityFeed(NodeOptions options, WriteGate writes) : ITickObserver
{
    private const int ObserveIntervalMilliseconds = 250;
    private const int MeasureIntervalMilliseconds = 1_000;

    private readonly LearnerSpace space = new();
    private readonly CapacityReport baseReport = new(options.Name, RoleSet.Of([.. options.Roles]))
    {
        Memory = options.Memory is { StoreBytes: > 0 } it ? CapacityMapping.MemoryOf(options.Name, it.StoreBytes, it.Limit.Source) : null,
    };

    private DiskForecast? forecast;
    private Instant observedAt;
    private Instant measuredAt;

    public void AfterTick(HostedRoles roles, Instant now)
    {
        if (now.Since(measuredAt) >= MeasureIntervalMilliseconds && roles.Find<Learner>() is { } learner)
        {
            measuredAt = now;
            space.MeasureDisk(learner);
            forecast ??= CreateForecast(roles);
            forecast?.Update(learner);
        }

        if (now.Since(observedAt) >= ObserveIntervalMilliseconds)
        {
            observedAt = now;
            Observe(roles);
        }
    }

    /// <summary>Passes this node's capacity, and the capacities that other nodes gossip, to the write gate.</summary>
    public void Observe(HostedRoles roles)
    {
        var learner = roles.Find<Learner>();
        // StoreFull is etcd's NOSPACE alarm.
        var hasAlarm = learner?.Store.Read(new StatisticsOperation()) is StatisticsResult statistics
            && statistics.Alarms.Any(alarm => alarm.Kind == AlarmKind.StoreFull);
        var ownReport = baseReport with
        {
            // Rounded to MiB, so that this node uses the same figure as it gossips.
            DiskBytes = space.CapacityBytes >> 20 << 20,
            DiskForecastBytes = forecast?.StoreBytes,
            HasAlarm = hasAlarm,
            IsBeyondMemory = hasAlarm && learner!.Store.IndexBytes > baseReport.Memory?.Bytes,
            IsAcceptorFull = roles.Find<Acceptor>() is { HasSpace: false },
        };
        var peerReports = roles.Membership.Members.Where(it => it.Name != options.Name).Select(CapacityMapping.FromMember).ToList();
        var configuration = roles.All.Select(hosted => hosted.Role.Configuration).MaxBy(known => known?.Epoch);
        var acceptors = configuration?.Acceptors.Select(acceptor => acceptor.Name).ToList() ?? [];
        writes.Update(control => control.Observe(ownReport, peerReports, acceptors, configuration?.Phase2Quorum ?? 0));
    }

    private DiskForecast? CreateForecast(HostedRoles roles) =>
        roles.All.OrderBy(it => it.Role is not Learner).Select(it => it.Disk?.SharedFiles.Path).OfType<string>().ToList() is [_, ..] folders
            ? new DiskForecast(folders, options.JournalSegmentBytes)
            : null;
}
