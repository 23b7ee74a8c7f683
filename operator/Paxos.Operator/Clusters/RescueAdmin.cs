using Grpc.Core;
using Paxos.Deployment.Nodes;
using Paxos.Node.Protos;
using Paxos.Operator.Planning.Observing;
using Paxos.Operator.Planning.Rules;

namespace Paxos.Operator.Clusters;

/// <summary>Asks a surviving learner to save its state for a recovery. The learner's status reports the outcome.</summary>
internal static class RescueAdmin
{
    /// <exception cref="ActionFailedException">The learner does not respond.</exception>
    public static async Task SaveAsync(ObservedState observed, SaveRescue action, CancellationToken cancellationToken)
    {
        using var connection = new NodeConnection(observed.FindPod(action.Pod)!, NodeImage.PeerPort, observed.Secrets);
        try
        {
            await new RescueSource.RescueSourceClient(connection.Channel).SaveAsync(
                new RescueSaveRequest { ClusterId = action.ClusterId, Request = action.Request },
                deadline: DateTime.UtcNow + NodeConnection.Timeout,
                cancellationToken: cancellationToken);
        }
        catch (RpcException failure)
        {
            throw new ActionFailedException($"{action.Pod} did not begin to save its state: {failure.Status.Detail}", failure);
        }
    }
}
