using Google.Protobuf;
using Grpc.Core;
using Paxos.Consensus.Log;
using Paxos.Consensus.Messages;
using Paxos.Consensus.Nodes;
using Paxos.Consensus.Roles;
using Paxos.Node.EventLoop;
using Paxos.Node.Protos;
using Paxos.Primitives;
using Paxos.Serving.Messages;
using Paxos.Serving.Roles;

namespace Paxos.Node.Clustering.Rescuing;

/// <summary>
/// Reports the state of this node's acceptor and learner for a rescue (disaster recovery after quorum loss). The state is local, and not
/// confirmed by a quorum. A quarantined (damaged) acceptor and a diverged learner report nothing.
/// </summary>
internal sealed class RescueSourceService(RoleReader reader, RescueService rescue, RescueFile file)
    : RescueSource.RescueSourceBase
{
    public override Task<RescueSaveResponse> Save(RescueSaveRequest request, ServerCallContext context)
    {
        file.Start(request.Request, target => rescue.ExportOwnAsync(request.ClusterId, target));
        return Task.FromResult(new RescueSaveResponse());
    }

    public override async Task<InspectResponse> Inspect(InspectRequest request, ServerCallContext context)
    {
        var votesFrom = new Slot(request.VotesFrom);
        var (response, votes) = await reader.ReadAsync(roles => Inspect([.. roles], votesFrom), context.CancellationToken);
        if (votes is not null)
        {
            response.Votes = Encode(await votes.WaitAsync(context.CancellationToken) ?? throw new RpcException(
                new Status(StatusCode.ResourceExhausted, "Too many reads of this acceptor's journal are pending. Try again.")));
        }

        return response;
    }

    private static (InspectResponse Response, Task<VotesResponse?>? Votes) Inspect(BaseNode[] roles, Slot votesFrom)
    {
        Task<VotesResponse?>? votes = null;
        var response = new InspectResponse();
        if (roles.OfType<Acceptor>().FirstOrDefault() is { Disk: { QuarantineReason: "", Identity: { } disk } } acceptor)
        {
            response.Acceptor = Encode(new IdentityResponse(0, disk.State, disk.Disk, disk.Configuration, disk.Previous));
            response.HighestVote = acceptor.HighestVote.Number;
            response.ChosenSlot = acceptor.ChosenTo.Number;
            votes = votesFrom == Slot.None ? null : ReadVotesAsync(acceptor, disk.Disk, votesFrom);
        }

        if (roles.OfType<Learner>().FirstOrDefault() is { DivergedReason: "", Configurations: { } configs } learner
            && learner.ReadProgress() is { } progress)
        {
            response.Learner = Encode(new IdentityResponse(0, DiskState.Active, progress.Learner, configs.Newest, configs.Previous));
            response.Progress = Encode(progress);
            response.Revision = learner.Store.Revision;
            response.ChosenSlot = Math.Max(response.ChosenSlot, Slot.Max(learner.KnownChosenTo, learner.AppliedTo).Number);
        }

        return (response, votes);
    }

    // Called on the event loop, which also completes the task.
    private static Task<VotesResponse?> ReadVotesAsync(Acceptor acceptor, DiskId disk, Slot first)
    {
        var result = new TaskCompletionSource<VotesResponse?>(TaskCreationOptions.RunContinuationsAsynchronously);
        acceptor.ReadVotes(first, votes =>
        {
            var coveredSlots = new SlotRange(first, votes is [.., var last] ? last.Slot : first);
            result.SetResult(votes is null ? null : new VotesResponse(0, disk, acceptor.TrimmedTo, coveredSlots, votes, [], IsLast: true));
        });
        return result.Task;
    }

    private static ByteString Encode(Message message) => UnsafeByteOperations.UnsafeWrap(MessageCodec.Encode(message));
}
