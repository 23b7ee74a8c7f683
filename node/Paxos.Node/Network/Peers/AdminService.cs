using Grpc.Core;
using Paxos.Node.EventLoop;
using Paxos.Node.Protos;
using Paxos.Node.Settings;
using Paxos.Node.Telemetry;

namespace Paxos.Node.Network.Peers;

/// <summary>The service of admin.proto, on the peer port. The Kubernetes operator and the client nodes call it.</summary>
internal sealed class AdminService(INodeStatusSource status, LeadershipTransfer leadership) : Admin.AdminBase
{
    public override Task<GetStatusResponse> GetStatus(GetStatusRequest request, ServerCallContext context) =>
        Task.FromResult(new GetStatusResponse { Json = status.Current.ToJson() });

    public override async Task<HandOverResponse> HandOver(HandOverRequest request, ServerCallContext context)
    {
        if (request.Target.Length > 0 && !SettingRule.Name.IsValid(request.Target))
        {
            throw Rejection(
                StatusCode.InvalidArgument, $"target must be {SettingRule.Name.Requirement}, or empty. It is \"{request.Target}\".");
        }

        if (!leadership.IsLeading)
        {
            throw Rejection(
                StatusCode.FailedPrecondition,
                $"{status.Current.Name} is not the leader. The leader is {status.Current.Leader ?? "not known"}.");
        }

        // With Pin, the target keeps the leadership even if another proposer has lower latency.
        var target = await leadership.TransferAsync(request.Target, request.Pin, context.CancellationToken);
        return target is { Length: > 0 }
            ? new HandOverResponse { Target = target }
            : throw Rejection(
                StatusCode.FailedPrecondition,
                $"No proposer can take over from {status.Current.Name} now. Check that the intended leader is running, and retry.");
    }

    private static RpcException Rejection(StatusCode code, string message) => new(new Status(code, message));
}
