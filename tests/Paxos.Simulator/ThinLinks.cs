using Paxos.Consensus.Links;
using Paxos.Consensus.Messages;
using Paxos.Primitives;
using Paxos.Serving.Messages;

namespace Paxos.Simulator;

/// <summary>
/// Connections with a bandwidth, driven by the nodes' own <see cref="LinkSender"/>. All that a process receives, or all that it sends,
/// shares one queue without a limit, as it does behind a router with large buffers.
/// </summary>
internal sealed class ThinLinks
{
    private const int HeaderBytes = 80;

    private readonly World world;
    private readonly Connection?[,] connections;
    private readonly double[] busyUntil;
    private readonly long[] clockOffsets;

    public ThinLinks(World world)
    {
        this.world = world;
        connections = new Connection?[world.Processes.Count, world.Processes.Count];
        busyUntil = new double[world.Processes.Count];
        clockOffsets = [.. world.Processes.Select(_ => world.Random.Next(0, 1_000_000))];
        world.ProcessCrashed += Disconnect;
    }

    public required long BytesPerMillisecond { get; init; }

    public required long OneWayMilliseconds { get; init; }

    /// <summary>Whether the bottleneck is at the sender; otherwise it is at the receiver.</summary>
    public required bool LimitsSenders { get; init; }

    /// <summary>The bytes of the long messages that have been sent, which heartbeats and small writes do not blur.</summary>
    public long CarriedBytes { get; private set; }

    /// <summary>The longest time that a heartbeat has spent in queues.</summary>
    public long HeartbeatDelayMax { get; private set; }

    public bool IsDrained => connections.Cast<Connection?>().All(connection => connection is null or { Sender.Bytes: < Lanes.LongBytes });

    public ILinkStatus StatusOf(SimulatedProcess process) => new Status(this, process.Index);

    public void Send(Parcel parcel)
    {
        if (!world.Processes[parcel.Target].IsUp || world.Network.IsCut(parcel.Source, parcel.Target))
        {
            return;
        }

        var connection = connections[parcel.Source, parcel.Target] ??= new Connection(parcel.Source, parcel.Target);
        var lane = MessageLanes.Of(parcel.Envelope.Message, parcel.Bytes.Length);
        var isAdded = connection.Sender.TryAdd(lane, parcel.Envelope, parcel.Bytes, NowAt(parcel.Source));
        world.Counters.RepetitionsDropped += isAdded ? 0 : 1;
        if (parcel.Envelope.Message is Confirm or Heartbeat)
        {
            connection.Heartbeats.Enqueue(world.Agenda.Now);
        }

        Flush(connection);
    }

    /// <summary>Closes the connections of a process, with all that is queued or under way.</summary>
    public void Disconnect(SimulatedProcess process)
    {
        foreach (var other in world.Processes)
        {
            connections[process.Index, other.Index] = null;
            connections[other.Index, process.Index] = null;
        }
    }

    private Instant NowAt(int process) => new(world.Agenda.Now + clockOffsets[process]);

    private void Flush(Connection connection)
    {
        while (connection.Sender.TakeFrame(NowAt(connection.From)) is { } frame)
        {
            CarriedBytes += frame.Fragments.Where(it => it.Lane != Lane.Control || it.Bytes.Length >= Lanes.LongBytes)
                .Sum(it => it.Bytes.Length);
            Carry(connection, LimitsSenders ? connection.From : connection.To, frame.Bytes, () => Receive(connection, frame));
        }
    }

    private void Carry(Connection connection, int bottleneck, int bytes, Action arrive)
    {
        busyUntil[bottleneck] = Math.Max(busyUntil[bottleneck], world.Agenda.Now) + ((double)(bytes + HeaderBytes) / BytesPerMillisecond);
        world.Agenda.After((long)busyUntil[bottleneck] + OneWayMilliseconds - world.Agenda.Now, () =>
        {
            if (connections[connection.From, connection.To] == connection)
            {
                arrive();
            }
        });
    }

    private void Receive(Connection connection, LinkFrame frame)
    {
        var receivedAt = NowAt(connection.To);
        connection.Backlog.OnFrame(frame.BacklogMilliseconds, receivedAt);
        if (frame.WantsReceipt)
        {
            Carry(connection, LimitsSenders ? connection.To : connection.From, bytes: 0, () =>
            {
                connection.Sender.OnReceipt(receivedAt, NowAt(connection.From));
                Flush(connection);
            });
        }

        foreach (var fragment in frame.Fragments)
        {
            if (connection.Fragments.TryComplete(fragment.Lane, fragment.HasMore, fragment.Bytes.Parts.First, out var bytes))
            {
                var from = new NodeId(world.Processes[connection.From].Name, fragment.From);
                var to = new NodeId(world.Processes[connection.To].Name, fragment.To);
                Deliver(connection, new Envelope(from, to, frame.ClusterId, frame.Epoch, MessageCodec.Decode(bytes)));
            }
        }
    }

    private void Deliver(Connection connection, Envelope envelope)
    {
        if (envelope.Message is Confirm or Heartbeat)
        {
            HeartbeatDelayMax = Math.Max(HeartbeatDelayMax, world.Agenda.Now - connection.Heartbeats.Dequeue() - OneWayMilliseconds);
        }

        world.Counters.Delivered++;
        world.Processes[connection.To].Arrive(envelope);
    }

    private sealed class Connection
    {
        public Connection(int from, int to)
        {
            From = from;
            To = to;
            Sender.Reconnect(isOpen: true);
        }

        public int From { get; }

        public int To { get; }

        public LinkSender Sender { get; } = new(MessageLanes.KeyOf);

        public Reassembly Fragments { get; } = new(int.MaxValue);

        public RemoteBacklog Backlog { get; } = new();

        /// <summary>When the heartbeats that are under way were sent.</summary>
        public Queue<long> Heartbeats { get; } = [];
    }

    private sealed class Status(ThinLinks links, int own) : ILinkStatus
    {
        public long DelayTo(string name) => SenderTo(name)?.ReadDelay(links.NowAt(own)) ?? 0;

        public long DelayFrom(string name) => links.connections[IndexOf(name), own]?.Backlog.ReadDelay(links.NowAt(own)) ?? 0;

        public long? WindowTo(string name) => SenderTo(name)?.ReadWindow(links.NowAt(own));

        private LinkSender? SenderTo(string name) => links.connections[own, IndexOf(name)]?.Sender;

        private int IndexOf(string name) => links.world.Find(name)?.Index ?? own;
    }
}
