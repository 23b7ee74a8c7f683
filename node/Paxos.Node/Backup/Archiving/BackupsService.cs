using Grpc.Core;
using Paxos.Backup.Writing;
using Paxos.Consensus.Log;
using Paxos.Node.ClientApi;
using Paxos.Node.Protos;
using Paxos.Node.Telemetry;

namespace Paxos.Node.Backup.Archiving;

/// <summary>
/// The gRPC service Backups (backups.proto): reports the archive's state, and starts base backups. Calls are forwarded to the uploader, the
/// one learner elected to write to the archive.
/// </summary>
internal sealed class BackupsService(ArchiveThread thread, AdminRelay relay, INodeStatusSource status) : Backups.BackupsBase
{
    private const int BackupsMax = 100;

    /// <summary>Marks a call that a learner has forwarded to the uploader, so that it is not forwarded again.</summary>
    private const string UploaderHeader = "paxos-to-uploader";

    public override Task<ArchiveState> GetArchive(GetArchiveRequest request, ServerCallContext context) =>
        CallLearnersAsync(context, Describe, (learner, options) => learner.GetArchiveAsync(request, options));

    public override async Task<ArchiveState> BackUp(BackUpRequest request, ServerCallContext context)
    {
        // The backup must include the caller's writes, which the uploader may not have applied yet. Requesting the slot after the last
        // chosen one also forces a new backup on an idle cluster, in case the previous backup has undetected damage.
        var node = await status.ReadFreshAsync(context.CancellationToken);
        var slot = request.Slot > 0 ? request.Slot : Math.Max(1, (ulong)node.ChosenSlot + (node.Leader is null ? 0UL : 1));
        var forwarded = new BackUpRequest { Slot = slot, Reinitialize = request.Reinitialize };
        return await CallLearnersAsync(context, StartBackup, (learner, options) => learner.BackUpAsync(forwarded, options));

        ArchiveState StartBackup(Archiver archiver)
        {
            // The slot is capped, because a slot that is never reached would block all later backups.
            archiver.RequestBase(new Slot(Math.Min(slot, (ulong)node.ChosenSlot + 1)));
            if (request.Reinitialize)
            {
                archiver.Reinitialize();
            }

            var state = Describe(archiver);
            state.WantedSlot = slot;
            if (state.Failure.Length == 0 && archiver.Position is { Replica.Rules.IsRestorable: false })
            {
                state.Failure = "The replica's copy of its source is incomplete, and the backup is made after it. "
                    + "Wait for that with 'paxosctl replica status --wait 10m'.";
            }

            return state;
        }
    }

    private ArchiveState Describe(Archiver archiver)
    {
        // A pending request to reinitialize an emptied archive may clear the failure, so it is not reported meanwhile.
        var isFailureOutdated = archiver.IsReinitializing;
        var node = status.Current;
        var progress = archiver.Progress;
        var state = new ArchiveState
        {
            Learner = node.Name,
            Url = node.Archive?.Url ?? "",
            ClusterId = node.ClusterId,
            Timeline = $"{progress.Record.Timeline:x8}",
            Failure = isFailureOutdated ? "" : progress.Failure?.Reason ?? "",
            Blank = archiver.Position is { StoreBytes: 0 },
            Stall = archiver.EvaluateHealth() is { IsStalled: true } health ? health.Sentence : "",
            ArchivedSlot = progress.Record.Tail is { NeedsBase: false } tail ? tail.End.Number : 0,
        };
        state.Backups.AddRange(progress.Bases.TakeLast(BackupsMax).Select(name => new ArchivedBackup
        {
            Name = name.Title,
            Slot = name.Slot.Number,
            Revision = name.Revision,
            Date = name.Date.ToUnixTimeMilliseconds(),
            Bytes = name.Bytes,
            Verified = name.FindCheck(progress.Checks) is { IsGood: true } check ? check.Date.ToUnixTimeMilliseconds() : 0,
        }));
        if (progress.BasePercent is { } percent)
        {
            state.Percent = percent;
        }

        return state;
    }

    // Only the uploader knows the backups. If there is no uploader, this learner responds itself, and soon takes over.
    private async Task<ArchiveState?> CallUploaderAsync(
        ServerCallContext context,
        Func<Archiver, ArchiveState> respond,
        Func<Backups.BackupsClient, CallOptions, AsyncUnaryCall<ArchiveState>> call)
    {
        if (thread.Archiver is not { } archiver)
        {
            return null;
        }

        if (archiver.Progress is { IsUploader: false, Record.Uploader: var uploader }
            && archiver.Position?.Learners.Contains(uploader) == true
            && context.RequestHeaders.Get(UploaderHeader) is null)
        {
            var headers = new Metadata { { AdminRelay.ForwardedHeader, status.Current.Name }, { UploaderHeader, uploader } };
            try
            {
                return await relay.CallAsync(
                    uploader, (channel, it) => call(new(channel), it.WithHeaders(headers)), context.CancellationToken);
            }
            catch (RpcException)
            {
                return respond(archiver);
            }
        }

        return respond(archiver);
    }

    // Tries each live learner, and returns the first response without an archive failure, or else the first response.
    private async Task<ArchiveState> CallLearnersAsync(
        ServerCallContext context,
        Func<Archiver, ArchiveState> respond,
        Func<Backups.BackupsClient, CallOptions, AsyncUnaryCall<ArchiveState>> call)
    {
        var node = status.Current;
        var headers = new Metadata { { AdminRelay.ForwardedHeader, node.Name } };
        var learners = context.RequestHeaders.Get(AdminRelay.ForwardedHeader) is not null ? [node.Name]
            : node.Members.Where(it => it.Roles.Contains("learner") && it.State is not ("Dead" or "Left")).Select(it => it.Name);
        var errorStatus = new Status(StatusCode.FailedPrecondition, "No learner has an archive. Start the learners with --archive URL.");
        ArchiveState? firstFailingState = null;
        foreach (var name in learners)
        {
            try
            {
                var state = name == node.Name ? await CallUploaderAsync(context, respond, call)
                    : await relay.CallAsync(name, (channel, it) => call(new(channel), it.WithHeaders(headers)), context.CancellationToken);
                if (state is { Failure: "" })
                {
                    return state;
                }

                firstFailingState ??= state;
            }
            catch (RpcException failure)
            {
                var hasNoArchive = failure.StatusCode is StatusCode.FailedPrecondition or StatusCode.Unimplemented;
                errorStatus = hasNoArchive ? errorStatus : new Status(StatusCode.Unavailable, failure.Status.Detail);
            }
        }

        return firstFailingState ?? throw new RpcException(errorStatus);
    }
}
