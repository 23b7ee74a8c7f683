using Grpc.Core;
using Paxos.Backup.Writing;
using Paxos.Node.ClientApi;
using Paxos.Node.Protos;
using Paxos.Node.Telemetry;
using Paxos.Protocol.Log;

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
        // The uploader may lag behind the learner that served the caller's writes. Requesting the slot after those always forces a new
        // backup, because the last one may have undetected damage.
        var current = await status.ReadFreshAsync(context.CancellationToken);
        var slot = request.Slot > 0 ? request.Slot : Math.Max(1, current.ChosenSlot + (current.Leader is null ? 0UL : 1));
        var forwarded = new BackUpRequest { Slot = slot, Reinitialize = request.Reinitialize };
        return await CallLearnersAsync(context, Begin, (learner, options) => learner.BackUpAsync(forwarded, options));

        ArchiveState Begin(Archiver archiver)
        {
            // A slot that is never reached would hold up all later backups.
            archiver.RequestBase(new Slot(Math.Min(slot, current.ChosenSlot + 1)));
            if (request.Reinitialize)
            {
                archiver.Reinitialize();
            }

            var state = Describe(archiver);
            state.WantedSlot = slot;
            return state;
        }
    }

    private ArchiveState Describe(Archiver archiver)
    {
        var isFailureOutdated = archiver.IsReinitializing;
        var current = status.Current;
        var progress = archiver.Progress;
        var state = new ArchiveState
        {
            Learner = current.Name,
            Url = current.Archive?.Url ?? "",
            ClusterId = current.ClusterId,
            Timeline = $"{progress.Record.Timeline:x8}",
            Failure = isFailureOutdated ? "" : progress.Failure?.Reason ?? "",
            Blank = archiver.Position is { StoreBytes: 0 },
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
        if (thread.Archiver is not { } own)
        {
            return null;
        }

        if (own.Progress is { IsUploader: false, Record.Uploader: var uploader } && own.Position?.Learners.Contains(uploader) == true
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
                return respond(own);
            }
        }

        return respond(own);
    }

    private async Task<ArchiveState> CallLearnersAsync(
        ServerCallContext context,
        Func<Archiver, ArchiveState> respond,
        Func<Backups.BackupsClient, CallOptions, AsyncUnaryCall<ArchiveState>> call)
    {
        var current = status.Current;
        var headers = new Metadata { { AdminRelay.ForwardedHeader, current.Name } };
        var learners = context.RequestHeaders.Get(AdminRelay.ForwardedHeader) is not null ? [current.Name]
            : current.Members.Where(it => it.Roles.Contains("learner") && it.State is not ("Dead" or "Left")).Select(it => it.Name);
        var refusal = new Status(StatusCode.FailedPrecondition, "No learner has an archive. Start the learners with --archive URL.");
        ArchiveState? failing = null;
        foreach (var name in learners)
        {
            try
            {
                var state = name == current.Name ? await CallUploaderAsync(context, respond, call)
                    : await relay.CallAsync(name, (channel, it) => call(new(channel), it.WithHeaders(headers)), context.CancellationToken);
                if (state is { Failure: "" })
                {
                    return state;
                }

                failing ??= state;
            }
            catch (RpcException failure)
            {
                var hasNone = failure.StatusCode is StatusCode.FailedPrecondition or StatusCode.Unimplemented;
                refusal = hasNone ? refusal : new Status(StatusCode.Unavailable, failure.Status.Detail);
            }
        }

        return failing ?? throw new RpcException(refusal);
    }
}
