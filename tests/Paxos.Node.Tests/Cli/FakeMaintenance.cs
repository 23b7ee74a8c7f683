using Grpc.Core;
using Paxos.Node.Protos.Etcd;

namespace Paxos.Node.Tests.Cli;

/// <summary>etcd's alarms: one for a full store, until it is disarmed by name.</summary>
public sealed class FakeMaintenance : Maintenance.MaintenanceBase
{
    private readonly List<AlarmMember> raised = [new AlarmMember { MemberID = 10276657743932975437, Alarm = AlarmType.Nospace }];

    public override Task<AlarmResponse> Alarm(AlarmRequest request, ServerCallContext context)
    {
        var response = new AlarmResponse();
        response.Alarms.AddRange(raised);
        if (request.Action == AlarmRequest.Types.AlarmAction.Deactivate)
        {
            raised.RemoveAll(alarm => alarm.MemberID == request.MemberID && alarm.Alarm == request.Alarm);
        }

        return Task.FromResult(response);
    }
}
