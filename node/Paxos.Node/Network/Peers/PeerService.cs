using Grpc.Core;
using Paxos.Consensus.Links;
using Paxos.Node.EventLoop;
using Paxos.Node.Network.Tls;
using Paxos.Node.Protos;
using Paxos.Node.Telemetry.Events;
using Paxos.Node.Telemetry.Logging;
using Paxos.Node.Telemetry.Metering;
using Paxos.Primitives;

namespace Paxos.Node.Network.Peers;

/// <summary>
/// Receives frames (batches of messages) from peers, validates them, and queues their messages in the event loop's inbox. If that is full,
/// the messages are dropped.
/// </summary>
/// <param name="members">Null without etcd's flags.</param>
internal sealed partial class PeerService(
    NodeIdentity self,
    Inbox inbox,
    ClusterIdFilter clusterIdFilter,
    FormerCluster formerCluster,
    SenderRegistry senders,
    PeerBacklogs backlogs,
    LinkClock clock,
    AddressBook addresses,
    PeerEvents events,
    EventCounters counters,
    NodeMeters meters,
    IHostApplicationLifetime lifetime,
    LogThrottle throttle,
    AuditLog audit,
    ILogger<PeerService> logger,
    MemberAdmission? members = null) : Peer.PeerBase
{
    public override async Task PacedFrames(
        IAsyncStreamReader<Frame> requestStream, IServerStreamWriter<Receipt> responseStream, ServerCallContext context)
    {
        Frame? lastFrame = null;
        var fragments = new Reassembly(WireMapping.MessageBytesMax);
        var batches = new OmittedBatches();
        var http = context.GetHttpContext();
        var caller = http.Features.Get<RemoteIdentity>();
        var senderCheck = caller is null ? null : new SenderCheck(caller, self.ClusterName, AuditLog.From(http), audit);
        var admission = members is null || caller is { Uris.Count: > 0 } ? null : new SenderAdmission(members, clusterIdFilter);
        var distrusted = caller?.Distrusted ?? CancellationToken.None;

        // When this process stops, it ends the streams itself, because their senders would keep them open.
        using var cancellation = CancellationTokenSource.CreateLinkedTokenSource(
            context.CancellationToken, lifetime.ApplicationStopping, distrusted);
        try
        {
            // The sender considers the stream open when it receives these.
            await context.WriteResponseHeadersAsync(StreamReceiver.Write(self.Name, clusterIdFilter.ClusterId));
            var hasOtherToken = CheckToken(context);
            while (await requestStream.MoveNext(cancellation.Token))
            {
                var frame = requestStream.Current;
                WireMapping.CheckHead(frame, lastFrame);
                senderCheck?.Check(frame);
                if (frame.WantsReceipt)
                {
                    await ConfirmAsync(responseStream, cancellation.Token);
                }

                WireMapping.JoinFragments(frame, fragments);
                if (admission?.Admits(frame) != false)
                {
                    Receive(frame, batches, hasOtherToken);
                    if (lastFrame is null && !clusterIdFilter.IsForeign(frame.ClusterId))
                    {
                        self.Passes.Receive(frame.Sender, context.RequestHeaders.GetValue(PeerPasses.GivenHeader));
                    }

                    lastFrame = frame;
                }
            }

            ForgetSender(lastFrame);
        }
        catch (FrameException rejection)
        {
            ForgetSender(lastFrame);
            OnRejected(context.Peer, lastFrame?.Sender, rejection);
            throw new RpcException(new Status(rejection.Status, rejection.Message), TrailersOf(rejection));
        }
        catch (RpcException)
        {
            // The bytes are no frame.
            ForgetSender(lastFrame);
            throw;
        }
        catch (Exception failure) when (UnreadableRequests.IsFraming(failure))
        {
            ForgetSender(lastFrame);
            throw UnreadableRequests.Refuse(nameof(PacedFrames), failure.Message);
        }
        catch (Exception failure) when (failure is IOException or OperationCanceledException)
        {
            ForgetSender(lastFrame);
            if (distrusted.IsCancellationRequested)
            {
                throw new RpcException(new Status(PeerLink.ReconnectCode, "The certificate of this connection is no longer trusted."));
            }

            // The other end is gone, or this process stops and closes its ports.
            if (lastFrame is not null)
            {
                events.OnLost(lastFrame.Sender);
            }
        }
    }

    private async Task ConfirmAsync(IServerStreamWriter<Receipt> receipts, CancellationToken cancellationToken)
    {
        try
        {
            await receipts.WriteAsync(new Receipt { ReceivedAt = clock.Now.Milliseconds }, cancellationToken);
        }
        catch (InvalidOperationException ended)
        {
            // This is how gRPC reports a call whose connection has just closed.
            throw new IOException(ended.Message, ended);
        }
    }

    // When a process is gone, its next incarnation may use the name from another address at once.
    private void ForgetSender(Frame? lastFrame)
    {
        if (lastFrame is not null)
        {
            senders.Forget(lastFrame.Sender, lastFrame.SenderAddress);
            backlogs.Forget(lastFrame.Sender);
        }
    }

    private void Receive(Frame frame, OmittedBatches batches, bool hasOtherToken)
    {
        // During a restore, frames from the cluster that existed before it are dropped.
        if (formerCluster.Hides(frame))
        {
            return;
        }

        CheckName(frame);
        self.Closed?.Observe(frame);
        backlogs.OnFrame(frame.Sender, frame.BacklogMilliseconds);

        // A namesake in another cluster must not take the place of a member.
        if (!clusterIdFilter.IsForeign(frame.ClusterId) || addresses.Find(frame.Sender) is null)
        {
            addresses.Update(frame.Sender, frame.SenderAddress, AddressSource.Frame);
            addresses.OnClaimed(frame.Sender, frame.AssignedAddress);
        }

        if (frame.Parcels.Count > 0)
        {
            Post(frame, batches, hasOtherToken);
        }
    }

    private void Post(Frame frame, OmittedBatches batches, bool hasOtherToken)
    {
        var meter = meters.ForPeer(frame.Sender);
        var droppedCount = 0;
        var isFromOtherCluster = false;
        foreach (var parcel in frame.Parcels)
        {
            var envelope = WireMapping.ToEnvelope(frame, parcel, self.Name);
            if (clusterIdFilter.Rejects(envelope))
            {
                isFromOtherCluster = true;
                if (envelope.To.Role == Role.Acceptor && !hasOtherToken)
                {
                    formerCluster.Add(frame);
                }
            }
            else
            {
                if (meter.OnReceived(envelope.Message, parcel.Message.Length) is { } roundTrip)
                {
                    meters.Clock.Observe(frame.Sender, frame.Date, roundTrip);
                }

                // A Learn may omit the batches that the preceding Accept carried; put them back.
                var (restored, bytes) = batches.Restore(envelope, parcel.Message.Length);
                droppedCount += inbox.TryPost(restored, bytes) ? 0 : 1;
            }
        }

        // Notifies the event loop, once per frame.
        inbox.Announce();
        if (droppedCount > 0)
        {
            counters.Count("InboxOverflowed", LogLevel.Warning);
            if (throttle.TryEnter("InboxOverflowed", out var suppressed))
            {
                LogOverflow(droppedCount, frame.Sender, suppressed);
            }
        }

        if (isFromOtherCluster)
        {
            throw clusterIdFilter.Rejection(frame);
        }
    }

    // Returns whether the sender has a different cluster token. It is only enforced at bootstrap; afterwards the cluster id is checked.
    private bool CheckToken(ServerCallContext context)
    {
        var differs = self.Token is { } own && context.RequestHeaders.GetValue(PeerLink.TokenHeader) is { } other && other != own.Hash;
        if (differs && self.Token!.IsRequired && !clusterIdFilter.HasCluster)
        {
            throw new FrameException(
                StatusCode.FailedPrecondition,
                $"'{self.Name}' forms a new cluster, and the sender has another --initial-cluster-token. If they belong together, give "
                    + $"them the same token, or start '{self.Name}' with --initial-cluster-state existing.");
        }

        return differs;
    }

    private void CheckName(Frame frame)
    {
        if (!string.Equals(frame.Sender, self.Name, StringComparison.Ordinal))
        {
            // Names are unique only within a cluster: a node of another cluster must not block this cluster's node of the same name.
            if (!clusterIdFilter.IsForeign(frame.ClusterId) && senders.Observe(frame.Sender, frame.SenderAddress) is { } firstAddress)
            {
                events.OnDuplicatePeerName(frame.Sender, firstAddress, frame.SenderAddress);
                throw DuplicateName(frame, firstAddress);
            }

            return;
        }

        if (string.Equals(frame.SenderAddress, self.PeerAddress, StringComparison.Ordinal))
        {
            throw new FrameException(
                StatusCode.FailedPrecondition,
                $"Another node's address points to '{self.Name}' itself, at {self.PeerAddress}, "
                + "so this node has connected to itself. Check the other nodes' peer addresses in its settings and in DNS.");
        }

        // The sender belongs to another cluster, one of whose nodes used to have this address.
        if (clusterIdFilter.IsForeign(frame.ClusterId))
        {
            throw clusterIdFilter.Rejection(frame);
        }

        events.OnDuplicateName(frame.SenderAddress, frame.ClusterId);
        throw DuplicateName(frame, self.PeerAddress);
    }

    private static FrameException DuplicateName(Frame frame, string firstAddress) => new(
        StatusCode.FailedPrecondition,
        $"Two nodes are named '{frame.Sender}': at {firstAddress} and at {frame.SenderAddress}. Names must differ.")
    {
        DuplicateNameAddress = firstAddress,
    };

    private static Metadata TrailersOf(FrameException rejection) =>
        rejection.DuplicateNameAddress is { } address ? new Metadata { { PeerLink.DuplicateNameTrailer, address } } : Metadata.Empty;

    private void OnRejected(string peer, string? sender, FrameException rejection)
    {
        counters.Count("FrameRefused", LogLevel.Warning);
        if (throttle.TryEnter("FrameRefused", out var suppressed))
        {
            LogRejected(sender ?? "an unknown node", peer, rejection.Message, suppressed);
        }
    }

    [LoggerMessage(2101, LogLevel.Warning, "Rejected messages of {Sender} from {Peer}: {Reason} ({Suppressed} more not logged.)")]
    private partial void LogRejected(string sender, string peer, string reason, long suppressed);

    [LoggerMessage(
        2102, LogLevel.Warning, "The receive queue is full: dropped {Count} messages from {Sender}. ({Suppressed} more not logged.)")]
    private partial void LogOverflow(int count, string sender, long suppressed);
}
