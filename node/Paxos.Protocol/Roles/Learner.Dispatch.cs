using Paxos.Protocol.Messages;

namespace Paxos.Protocol.Roles;

// Which part of a learner gets which message.
public sealed partial class Learner
{
    /// <inheritdoc/>
    protected override void OnRoleMessage(NodeId from, Message message)
    {
        switch (message)
        {
            case StateReport report:
                divergence.OnStateReport(from, report);
                break;
            case SnapshotChunkWritten written:
                snapshots.OnChunkWritten(written);
                transfer.RequestChunks();
                break;
            case SnapshotWritten written:
                snapshots.OnWritten(written);
                break;
            case SnapshotWriteFailed failed:
                snapshots.OnWriteFailed(failed);
                break;
            case SnapshotChunkRead read:
                transfer.OnChunkRead(read);
                break;
            case OlderSnapshotsDeleted deleted:
                snapshots.OnOlderDeleted(deleted);
                break;
            case FreeSpaceMeasured measured:
                values.OnMeasured(measured, SnapshotBytes);
                break;
            case ValuesRead read:
                values.Reads.OnRead(read);
                break;
            case ValuesWritten written:
                values.OnWritten(written);
                Advance();
                break;
            case ValuesSynced synced:
                values.Writer.OnSynced(synced);
                snapshots.SealIfReady();
                break;
            default:
                // A learner that diverged may hold wrong data, so it answers nothing else.
                if (!divergence.HasDiverged)
                {
                    OnLogMessage(from, message);
                }

                break;
        }
    }

    private void OnLogMessage(NodeId from, Message message)
    {
        switch (message)
        {
            case Learn learn:
                OnLearn(from, learn);
                break;
            case FetchRequest request:
                catchUp.OnFetchRequest(from, request);
                break;
            case FetchResponse response:
                catchUp.OnFetchResponse(from, response);
                break;
            case VotesResponse response:
                catchUp.OnVotesResponse(from, response);
                break;
            case ProgressRequest:
                SendAtOnce(from, state.CreateReport(identity!.Disk));
                break;
            case OriginLoaded loaded:
                origin.OnLoaded(loaded);
                applier.Advance();
                break;
            case OriginNotLoaded failed:
                origin.OnNotLoaded(failed);
                break;
            case LinkLost lost:
                leader.OnLinkLost(lost);
                break;
            default:
                OnSnapshotMessage(from, message);
                break;
        }
    }

    private void OnSnapshotMessage(NodeId from, Message message)
    {
        switch (message)
        {
            case SnapshotStatusRequest request:
                snapshots.OnStatusRequest(from, request, identity!.Disk, transfer.NeedsSnapshot || IsFarBehind);
                break;
            case OfferRequest request:
                transfer.OnOfferRequest(from, request);
                break;
            case OfferResponse response:
                transfer.OnOfferResponse(from, response);
                break;
            case ChunkRequest request:
                transfer.OnChunkRequest(from, request);
                break;
            case ChunkResponse response:
                if (transfer.OnChunkResponse(from, response) is { } restored)
                {
                    Install(restored);
                }

                break;
            case ValuesRequest request:
                values.OnRequest(from, request);
                break;
            case ValuesResponse response:
                values.OnResponse(response);
                break;
            default:
                OnClientMessage(from, message);
                break;
        }
    }

    private void OnClientMessage(NodeId from, Message message)
    {
        switch (message)
        {
            case Query or SubscribeRequest when origin.IsPending || state.IsTorn:
            case SubscribeRequest when gate.WaitingReason.Length > 0:
                break;
            case Query { Kind: RequestKind.LinearizableRead } query:
                reads.Add(from, query);
                break;
            case Query { Kind: RequestKind.Watch } query:
                watches.Add(from, query);
                break;
            case Query query:
                reads.AddSerializable(from, query);
                break;
            case ReadIndexResponse response:
                reads.OnReadIndexResponse(response);
                break;
            case Store.Views.ViewWorkDone done:
                responder.OnWorkDone(done);
                break;
            case SubscribeRequest request:
                subscriptions.OnSubscribeRequest(from, request, Leader);
                break;
        }
    }
}
