using Paxos.Node.Archiving;
using Paxos.Node.ClientApi;
using Paxos.Node.ClientApi.Etcd;
using Paxos.Node.Connections;
using Paxos.Node.Disk.Threads;
using Paxos.Node.Logging;
using Paxos.Node.Loop;
using Paxos.Node.Metering;
using Paxos.Node.Monitoring;
using Paxos.Node.Monitoring.Events;
using Paxos.Node.Peers;
using Paxos.Node.Reporting;
using Paxos.Node.Restoration;
using Paxos.Node.Settings;
using Paxos.Protocol;
using Paxos.Protocol.Gossip;
using Paxos.Protocol.Gossip.Swim;
using Paxos.Protocol.Messages;
using Paxos.Protocol.Roles;

namespace Paxos.Node.Starting;

/// <summary>
/// Starts and stops the parts of the process in their order: disks, the node's thread, links. Only this class knows both the disk and the
/// network.
/// </summary>
internal sealed partial class NodeRuntime : IDisposable
{
    /// <summary>How often the acceptor gets news of its disk, and the links learn to which cluster this process belongs.</summary>
    private const int ReportIntervalMilliseconds = 100;

    private const int SmallHeapBytes = 32 << 20;

    private readonly NodeOptions options;
    private readonly Inbox inbox;
    private readonly PeerLinks links;
    private readonly ClientRequests requests;
    private readonly ClientConnections connections;
    private readonly NodeMeters meters;
    private readonly LeadershipTransfer leadership;
    private readonly RoleReader reader;
    private readonly LeaderRequirement leaders;
    private readonly PeerEvents peerEvents;
    private readonly ClusterIdFilter clusterIdFilter;
    private readonly FormerCluster former;
    private readonly ArchiveThread archive;
    private readonly EventLog eventLog;
    private readonly AuditLog audit;
    private readonly NodeFailure failure;
    private readonly ILogger<NodeRuntime> logger;
    private readonly IReadOnlyList<HostedRole> roles;
    private readonly Membership membership;
    private readonly CapacityFeed capacity;
    private readonly StatusReporter reporter;
    private readonly NodeHost host;
    private readonly Thread thread;
    private readonly CancellationTokenSource stopping = new();
    private bool hasSpace = true;
    private ulong reportedPosition;
    private Instant reportedAt;

    /// <summary>Opens the disks and creates the roles; nothing runs yet.</summary>
    /// <exception cref="Disk.DataFolderException">A data folder cannot be this node's.</exception>
    /// <exception cref="Disk.DiskException">A disk fails.</exception>
    public NodeRuntime(
        NodeOptions options,
        RoleFactory factory,
        Inbox inbox,
        PeerLinks links,
        AddressBook addresses,
        ClientRequests requests,
        ClientConnections connections,
        NodeMeters meters,
        AcceptorsRequests acceptors,
        LeadershipTransfer leadership,
        RoleReader reader,
        LeaderRequirement leaders,
        PeerEvents peerEvents,
        ClusterIdFilter clusterIdFilter,
        FormerCluster former,
        OriginLoader origin,
        ArchiveThread archive,
        EventLog eventLog,
        AuditLog audit,
        SecurityReporter security,
        NodeFailure failure,
        TimeProvider timeProvider,
        ILogger<NodeRuntime> logger)
    {
        this.options = options;
        this.inbox = inbox;
        this.links = links;
        this.requests = requests;
        this.connections = connections;
        this.meters = meters;
        this.leadership = leadership;
        this.reader = reader;
        this.leaders = leaders;
        this.peerEvents = peerEvents;
        this.clusterIdFilter = clusterIdFilter;
        this.former = former;
        this.archive = archive;
        (this.eventLog, this.audit) = (eventLog, audit);
        this.failure = failure;
        this.logger = logger;
        var router = new MessageRouter(options.Name, inbox, links, requests.Complete)
        {
            OnAcceptorsResponse = acceptors.Complete,
            OnLoadOrigin = origin.Enqueue,
            OnViewWork = new ViewThread(inbox, Guard).Enqueue,
        };
        links.LimitQueues(options.Memory.MessageBytes);
        (membership, factory.HasOrigin) = (factory.Membership, origin.HasSource);
        roles = factory.Create(router, failure.EndForDisk);
        ReadJournals(router);
        ReturnFreeMemory();
        requests.OnDisksRead();
        capacity = new CapacityFeed(options, roles, membership, requests.Writes);
        capacity.Observe();
        reporter = new StatusReporter(
            options, roles, membership, addresses, peerEvents, former, requests, meters, eventLog, Complete, timeProvider);
        var heartbeat = TimeSpan.FromMilliseconds(options.Protocol.HeartbeatMilliseconds);
        host = new NodeHost(roles, inbox, router, OnEvent, heartbeat, timeProvider) { AfterTick = AfterTick };
        thread = new Thread(Run) { Name = "node", IsBackground = true };

        NodeStatus Complete(NodeStatus status) => origin.AddTo(archive.AddTo(security.AddTo(status)));
    }

    public INodeStatusSource Status => reporter;

    /// <summary>Starts the disks' threads and the node's own.</summary>
    public void Start()
    {
        foreach (var hosted in roles)
        {
            hosted.Disk?.Start(hosted.Role is Acceptor ? meters.AddAcceptorWrite : meters.LearnerWrites.Add);
        }

        archive.Start(roles);
        eventLog.History.AddStart();
        Action runPending = host.RunPending;
        inbox.OnArrival = () => Guard(runPending);
        thread.Start();
        LogStarted(options.Name, string.Join(',', options.Roles), ProgramVersion.Text);
    }

    /// <summary>
    /// Stops in order: sends applications away, answers the requests under way, transfers the leadership, uploads the rest of the log,
    /// announces by gossip that the node leaves, and seals the journals. Each step has a time limit, because the cluster can do without it.
    /// </summary>
    public async Task StopAsync(CancellationToken cancellationToken)
    {
        LogStopping(options.Name);
        reporter.IsStopping = true;
        await connections.BeginCloseAsync(cancellationToken);
        await leaders.StopAsync();
        await connections.WaitForCloseAsync(cancellationToken);
        await requests.DrainAsync(requests.DrainTimeout, cancellationToken);
        await leadership.StepDownAsync(cancellationToken);
        await archive.FinishAsync();
        await stopping.CancelAsync();
        thread.Join();
        foreach (var hosted in roles)
        {
            hosted.Disk?.Dispose();
        }

        await links.FlushAsync(cancellationToken);
        connections.Abort();
        LogStopped(options.Name);
    }

    public void Dispose() => stopping.Dispose();

    // Reading the journals has left much garbage, and an idle node would never collect that. Nobody waits for the node yet.
    private static void ReturnFreeMemory()
    {
        if (GC.GetTotalMemory(forceFullCollection: false) > SmallHeapBytes)
        {
            GC.Collect(GC.MaxGeneration, GCCollectionMode.Aggressive, blocking: true, compacting: true);
        }
    }

    private void ReadJournals(MessageRouter router)
    {
        foreach (var (role, _, disk) in roles)
        {
            JournalReplay.Run(role, disk?.JournalRecords ?? []);
            if (role is Acceptor && disk is not null)
            {
                disk.Votes = new VoteReaderThread(disk.Files, disk.Index, read => router.PostFromDisk(role.Id, read), failure.EndForDisk);
                router.OnJournalRead = disk.Votes.Enqueue;
            }
        }
    }

    private void Run() => Guard(() =>
    {
        host.Run(stopping.Token);
        membership.Leave();
        host.HandleEffects();
    });

    /// <summary>Ends the process when a step throws anything, on any thread: the roles' state can no longer be trusted then.</summary>
    private void Guard(Action step)
    {
        try
        {
            step();
        }
#pragma warning disable CA1031 // Ends the process.
        catch (Exception bug)
#pragma warning restore CA1031
        {
            failure.EndForBug(bug);
        }
    }

    private void AfterTick(Instant now)
    {
        archive.AfterTick(membership);
        capacity.AfterTick(now);
        reporter.AfterTick(now);
        reader.RunReads(roles);
        foreach (var hosted in roles)
        {
            if (hosted.Role is Proposer proposer)
            {
                leadership.Observe(proposer.Activity == ProposerActivity.Leading);
            }
            else if (hosted.Role is Acceptor acceptor)
            {
                former.SetRecorded(acceptor.Disk.Identity?.Configuration?.ClusterId ?? 0);
            }
            else if (hosted.Role is Client client)
            {
                leaders.Observe(client.Leader.Length > 0);
                if (client.NotReadyReason.Length == 0)
                {
                    requests.Open();
                }
            }
        }

        if (now.Since(reportedAt) >= ReportIntervalMilliseconds)
        {
            reportedAt = now;
            ReportDisk();
            clusterIdFilter.SetClusterId(CommonCluster());
        }
    }

    private ulong CommonCluster()
    {
        var known = roles.Select(hosted => hosted.Role.Configuration?.ClusterId ?? 0).Distinct().ToList();
        return known.Count == 1 ? known[0] : 0;
    }

    /// <summary>Tells the acceptor whether its disk has room, and which of its groups are durable.</summary>
    private void ReportDisk()
    {
        if (roles.FirstOrDefault(hosted => hosted.Role is Acceptor) is not { Role: Acceptor acceptor, Disk: { } disk })
        {
            return;
        }

        var statistics = disk.Statistics;
        if (hasSpace != (statistics.SpaceError.Length == 0))
        {
            hasSpace = !hasSpace;
            LogSpace(acceptor.Id, hasSpace
                ? "has space again."
                : $"is full: the acceptor votes no more and goes on promising. {statistics.SpaceError}");
            inbox.PostFromHost(acceptor.Id, new DiskSpaceChanged(hasSpace));
        }

        if (statistics.JournalPosition > Math.Max(reportedPosition, acceptor.Disk.NewestGroup))
        {
            reportedPosition = statistics.JournalPosition;
            inbox.PostFromHost(acceptor.Id, new GroupsDurable(reportedPosition));
        }
    }

    private void OnEvent(NodeId role, Event fact)
    {
        eventLog.Write(role, fact);
        leadership.Observe(fact);
        foreach (var (key, revision) in (fact as ValuesLost)?.Names ?? [])
        {
            // In the audit, because the rest of the log names no keys.
            audit.Write(options.Name, "disk", "value", $"lost at revision {revision}", AuditLog.Range(key.Span, default));
        }

        if (fact is NameConflict conflict && conflict.Name == options.Name)
        {
            var other = conflict.Older.PeerAddress == options.PeerAddress ? conflict.Newer : conflict.Older;
            peerEvents.OnDuplicateName(other.PeerAddress);
        }
    }

    [LoggerMessage(3101, LogLevel.Information, "{Name} starts as {Roles}, version {Version}.")]
    private partial void LogStarted(string name, string roles, string version);

    [LoggerMessage(3102, LogLevel.Information, "{Name} stops.")]
    private partial void LogStopping(string name);

    [LoggerMessage(3103, LogLevel.Information, "{Name} has stopped.")]
    private partial void LogStopped(string name);

    [LoggerMessage(3104, LogLevel.Warning, "{Role}: the disk {Change}")]
    private partial void LogSpace(NodeId role, string change);
}
