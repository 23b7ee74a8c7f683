using Grpc.Core;
using Paxos.Consensus.Reports;
using Paxos.Node.ClientApi.Etcd;
using Paxos.Node.ClientApi.Requests;
using Paxos.Node.ClientApi.Users;
using Paxos.Node.Telemetry;
using Paxos.Serving.Health;
using Paxos.Serving.Messages;
using Paxos.Store;

namespace Paxos.Node.Observability.Pages;

/// <summary>
/// Renders the <see cref="Assessment"/> as etcd's checks. Each returns why it fails, in words that anybody may read; null if it passes.
/// Alarms and the mode are read anew, because tools probe right after they have changed those.
/// </summary>
internal sealed class ClientPortChecks(EtcdStore store, INodeStatusSource status)
{
    /// <summary>Half of the kubelet's default timeout. After that, the assessed alarms are used.</summary>
    private static readonly TimeSpan AlarmTimeout = TimeSpan.FromMilliseconds(500);

    private Assessment Assessment => status.ForProbe.Assessment;

    public string? CheckCalls(bool isSerializable) => Assessment.Failure switch
    {
        CallFailure.None => null,
        < CallFailure.All when isSerializable => null,
        _ => $"RANGE ERROR:{EtcdStatus.NoLeader.Detail}",
    };

    public string? CheckMember() => status.ForProbe switch
    {
        { AwaitsPromotion: true } => "not supported for learner",
        { Assessment.PassesProbe: true } => null,

        // The checks of calls report these, and a caller may have excluded them on purpose.
        { Assessment.Condition: NodeCondition.NoLeader or NodeCondition.NotServing, Assessment.Failure: not CallFailure.None } => null,
        var current => $"this member's condition is {current.Condition}",
    };

    public async Task<string?> CheckHealthAsync(bool isSerializable, string?[] excluded, CancellationToken cancellationToken)
    {
        if (CheckCalls(isSerializable) is { } failure)
        {
            return isSerializable ? failure : "RAFT NO LEADER";
        }

        var alarms = (await ReadAlarmsAsync(cancellationToken)).Select(NodeStatus.NameOf);
        return alarms.Except(excluded, StringComparer.OrdinalIgnoreCase).Select(alarm => $"ALARM {alarm}").FirstOrDefault();
    }

    public async Task<string?> CheckCorruptionAsync(CancellationToken cancellationToken) =>
        Describe(await ReadAlarmsAsync(cancellationToken), allowsFull: true);

    /// <summary>The mode is read linearizably, because nothing else shows at once a fence that came through another node.</summary>
    public async Task<string?> CheckWritableAsync(bool allowsFull, CancellationToken cancellationToken)
    {
        // A blank store calls itself a primary, also while its cluster waits for a source or a restore.
        if (Assessment.Failure == CallFailure.All || store.FindModeRefusal(isAccessCheck: false) is not null)
        {
            return "this node accepts no requests";
        }

        if (CheckCalls(isSerializable: false) is { } failure)
        {
            return failure;
        }

        try
        {
            await store.AwaitPartnerAsync(RequestTimeouts.Maximum, cancellationToken);
            var result = await store.TryRunAsync(
                Credentials.Node, new ReadReplicaState(), RequestKind.LinearizableRead, RequestTimeouts.Maximum, cancellationToken);
            var known = store.Cast<ReplicaResult>(result);
            var alarms = known.HasAlarm ? await QueryAlarmsAsync(RequestTimeouts.Maximum, cancellationToken) : [];
            var mode = ModeRules.ModeOf(known, hasSetting: status.ForProbe.Replica is not null);
            return (Assessment with { Mode = mode }).FindWriteObstacle(allowsFull) ?? Describe(alarms, allowsFull);
        }
        catch (RpcException error)
        {
            return error.Status.Detail;
        }
    }

    private async Task<IEnumerable<AlarmKind>> ReadAlarmsAsync(CancellationToken cancellationToken)
    {
        // A put shows that there is no alarm, and saves a busy node the read.
        if (store.HasRecentPut)
        {
            return [];
        }

        if (Assessment.Failure == CallFailure.All)
        {
            return Assessment.Alarms;
        }

        try
        {
            return await QueryAlarmsAsync(AlarmTimeout, cancellationToken);
        }
        catch (RpcException)
        {
            return Assessment.Alarms;
        }
    }

    private async Task<IEnumerable<AlarmKind>> QueryAlarmsAsync(TimeSpan timeout, CancellationToken cancellationToken)
    {
        var result = await store.TryRunAsync(
            Credentials.Node, new StatisticsOperation(), RequestKind.SerializableRead, timeout, cancellationToken);
        return store.Cast<StatisticsResult>(result).Alarms.Select(alarm => alarm.Kind);
    }

    private static string? Describe(IEnumerable<AlarmKind> alarms, bool allowsFull) => alarms
        .Where(alarm => !allowsFull || alarm != AlarmKind.StoreFull)
        .Select(alarm => $"alarm activated: {NodeStatus.NameOf(alarm)}")
        .FirstOrDefault();
}
