using Grpc.Core;
using Paxos.Node.Protos;
using Paxos.Node.Settings;
using Paxos.Replication;
using Paxos.Store;

namespace Paxos.Node.Replication;

/// <summary>Validates the arguments of replica.proto.</summary>
internal static class ReplicaRequests
{
    public static string JoinUrls(IReadOnlyList<string> given)
    {
        if (given.Count > ReplicaSettings.UrlsMax || !given.All(ReplicaSettings.IsUrl))
        {
            var found = given.FirstOrDefault(url => !ReplicaSettings.IsUrl(url)) is { } wrong
                ? $"One is \"{wrong[..Math.Min(wrong.Length, 100)]}\""
                : $"There are {given.Count}";
            throw new RpcException(new Status(
                StatusCode.InvalidArgument,
                $"Give at most {ReplicaSettings.UrlsMax} client URLs of the form http://host:port or https://host:port. {found}."));
        }

        return string.Join(',', given);
    }

    public static PromotionRequest ToPromotion(PromoteRequest request) => request is { Force: true, Failover: false }
        ? throw new RpcException(new Status(
            StatusCode.InvalidArgument, "A forced promotion replaces the primary: set failover too. For an exercise, switch over."))
        : new(request.Force, request.SourceRevision);

    public static FenceOptions ToOptions(FenceRequest request, bool promotes) => new()
    {
        Promotes = promotes,
        AllowsUnreachable = request.AllowUnreachable,
        TimeoutMilliseconds = request.TimeoutMilliseconds switch
        {
            0 => FenceOptions.Default.TimeoutMilliseconds,
            >= FenceOptions.TimeoutMillisecondsMin and <= FenceOptions.TimeoutMillisecondsMax => request.TimeoutMilliseconds,
            var given => throw new RpcException(new Status(
                StatusCode.InvalidArgument, $"The time for which writes may pause must be from 1s to 1h, such as 30s. It is {given}ms.")),
        },
    };
}
