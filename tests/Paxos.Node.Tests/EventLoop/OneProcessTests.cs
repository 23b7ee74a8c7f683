using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Logging.Abstractions;
using Paxos.Consensus.Gossip;
using Paxos.Node.Disk.Threads;
using Paxos.Node.EventLoop;
using Paxos.Node.Hosting;
using Paxos.Node.Settings;
using Paxos.Primitives;
using Paxos.Primitives.Encoding;
using Paxos.Serving;
using Paxos.Serving.Messages;
using Paxos.Store;
using Paxos.Store.Codecs;

namespace Paxos.Node.Tests.EventLoop;

public sealed class OneProcessTests : IDisposable
{
    private readonly string folder = Path.Combine(Path.GetTempPath(), $"process-{Guid.NewGuid():n}");

    public void Dispose() => Directory.Delete(folder, recursive: true);

    [Fact]
    public void All_roles_in_one_process_store_a_value_that_its_next_incarnation_still_has()
    {
        var written = RunProcess(new AppendOperation("novo valor"u8.ToArray()), RequestKind.Write);
        var read = RunProcess(new RangeOperation("\0"u8.ToArray(), "\0"u8.ToArray(), 0, 0, 0), RequestKind.LinearizableRead);

        Assert.Equal(2, Assert.IsType<WrittenResult>(written).Revision);
        var value = Assert.Single(Assert.IsType<RangeResult>(read).KeyValues).Value;
        Assert.Equal("novo valor"u8.ToArray(), value.ToArray());
    }

    /// <summary>One incarnation of the process, in which one request is made.</summary>
    private OperationResult RunProcess(Operation operation, RequestKind kind)
    {
        var inbox = new Inbox(Inbox.EnvelopesMax, Inbox.BytesMax);
        var hooks = new RecordingHooks();
        var replies = hooks.Responses;
        var router = new MessageRouter("one", inbox, new NoPeers(), [hooks]);
        var time = TimeProvider.System;
        var factory = new RoleFactory(Options(), startReading: default, new(), time, new(time), NullLogger<DiskStallMonitor>.Instance);
        var roles = factory.Create(router, failure => throw new InvalidOperationException("The disk failed.", failure));
        var host = new NodeHost(roles, inbox, router, [], [], TimeSpan.FromMilliseconds(100), time);
        foreach (var hosted in roles.All)
        {
            hosted.Disk?.Start();
        }

        var writer = new ByteWriter();
        OperationCodec.Encode(operation, writer);
        inbox.TryPost(
            new Envelope(NodeId.Host, new NodeId("one", Role.Client), 0, 0, new ClientRequest(1, writer.ToArray(), kind, 30_000)), 1);
        while (replies.Count == 0)
        {
            host.RunOnce();
            inbox.Wait(TimeSpan.FromMilliseconds(10));
        }

        foreach (var hosted in roles.All)
        {
            hosted.Disk?.Dispose();
        }

        Assert.Equal(ClientResponseKind.Done, replies[0].Kind);
        return OperationResultCodec.Decode(replies[0].Result);
    }

    private NodeOptions Options() => new()
    {
        Name = "one",
        Roles = [Role.Proposer, Role.Acceptor, Role.Learner, Role.Client],
        Listeners = [],
        WebAddress = "127.0.0.1:1",
        ClientAddress = "127.0.0.1:2",
        PeerAddress = "127.0.0.1:3",
        Data = folder,
        Acceptors = [new NamedEndpoint("one", "127.0.0.1", 3)],
        Peers = [],
        ClusterId = 0,
        Protocol = new ProtocolOptions(),
        Gossip = new GossipOptions(),
        JournalSegmentBytes = 4 << 20,
        QuotaBytes = 0,
        LogLevel = LogLevel.Information,
        LogFormat = LogFormat.Text,
    };

    private sealed class NoPeers : IPeerSender
    {
        public void Send(Envelope envelope, GatherList encoded) =>
            throw new InvalidOperationException($"Nobody else is there, and {envelope.Message} was sent to {envelope.To}.");

        public void Flush()
        {
        }
    }
}
