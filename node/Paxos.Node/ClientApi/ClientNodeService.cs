using Grpc.Core;
using Paxos.Api.Status;
using Paxos.Node.Network.Peers;
using Paxos.Node.Protos;
using Paxos.Node.Settings;
using Paxos.Node.Telemetry;
using Paxos.Serving.Health;

namespace Paxos.Node.ClientApi;

/// <summary>The service ClientNode of client.proto: what a client node reports about itself and its cluster.</summary>
internal sealed class ClientNodeService(INodeStatusSource status, ResponseLog responses, AdminRelay relay, PeerRefusals refusals)
    : ClientNode.ClientNodeBase
{
    /// <summary>Lists this node's recent responses to callers.</summary>
    public override Task<ResponsesResponse> Responses(ResponsesRequest request, ServerCallContext context) =>
        Task.FromResult(new ResponsesResponse { Responses = { responses.Read().Select(ToWire) } });

    public override Task<StatusResponse> Status(StatusRequest request, ServerCallContext context)
    {
        var current = status.Current;
        return Task.FromResult(new StatusResponse
        {
            Name = current.Name,
            Leader = current.Leader ?? string.Empty,
            Ballot = current.Ballot,
            Learner = current.Client?.Learner ?? string.Empty,
            Sessions = (int)(current.Client?.Sessions ?? 0),
            Pending = (int)(current.Client?.Pending ?? 0),
            ClusterId = current.ClusterId,
            Version = current.Version,
            Reason = current.Ready ? string.Empty : current.Reason,
            Service = ToWire(current.Assessment.Cluster),
        });
    }

    /// <summary>Lists the members, the cluster's availability (Service), and why peer connections were refused (Refusals).</summary>
    public override Task<NodesResponse> Nodes(NodesRequest request, ServerCallContext context)
    {
        var current = status.Current;
        return Task.FromResult(new NodesResponse
        {
            ClusterVersion = current.ClusterVersion ?? "",
            Service = ToWire(current.Assessment.Cluster),
            Nodes = { current.Members.Select(ToWire) },
            Refusals = { refusals.Sentences },
        });
    }

    public override async Task<MemberStatusResponse> MemberStatus(MemberStatusRequest request, ServerCallContext context)
    {
        CheckName(nameof(request.Name), request.Name);
        return new MemberStatusResponse { Json = await relay.ReadStatusAsync(request.Name, context.CancellationToken) };
    }

    public override async Task<MoveLeaderResponse> MoveLeader(MoveLeaderRequest request, ServerCallContext context)
    {
        if (request.Target.Length > 0)
        {
            CheckName(nameof(request.Target), request.Target);
        }

        var (leader, target) = await relay.MoveLeaderAsync(request.Target, context.CancellationToken);
        return new MoveLeaderResponse { Leader = leader, Target = target };
    }

    private static void CheckName(string field, string name)
    {
        if (!SettingRule.Name.IsValid(name))
        {
            throw new RpcException(new Status(
                StatusCode.InvalidArgument, $"{field} must be {SettingRule.Name.Requirement}. It is \"{name}\"."));
        }
    }

    // MayFail is the number of node failures tolerated, and Sentence is the summary for users.
    private static ServiceHealth ToWire(ClusterHealth health) => new()
    {
        State = health.State.ToString(),
        MayFail = health.MayFail,
        Sentence = health.Sentence,
    };

    private static ResponseRecord ToWire(LoggedResponse response) => new()
    {
        UnixMilliseconds = response.At.ToUnixTimeMilliseconds(),
        Request = response.Request.ToString(),
        Outcome = response.Outcome,
        Revision = response.Revision,
        LatencyMilliseconds = response.Duration.TotalMilliseconds,
    };

    // Away is the time since an unresponsive member was last heard from. Behind is a learner's replication lag.
    private static NodeRecord ToWire(ClusterMember member) => new()
    {
        Name = member.Name,
        Status = member.State,
        Leader = member.Leader,
        Applied = (ulong)member.Applied,
        AgeMilliseconds = member.AgeMilliseconds,
        AwayMilliseconds = member.AwayMilliseconds,
        BehindMilliseconds = member.BehindMilliseconds,
        SyncMilliseconds = member.SyncMilliseconds ?? 0,
        RoundTripMilliseconds = member.RoundTripMilliseconds ?? 0,
        PeerAddress = member.PeerAddress,
        WebAddress = member.WebAddress,
        ClientAddress = member.ClientAddress,
        Version = member.Version,
        Roles = { member.Roles },
    };
}
