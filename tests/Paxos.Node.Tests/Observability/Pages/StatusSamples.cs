using Paxos.Api.Status;
using Paxos.Consensus.Reports;
using Paxos.Node.Telemetry;
using Paxos.Serving.Health;

namespace Paxos.Node.Tests.Observability.Pages;

/// <summary>Statuses of nodes in the ten-node cluster of the documentation.</summary>
internal static class StatusSamples
{
    public static readonly DateTimeOffset Start = new(2026, 1, 2, 3, 4, 5, TimeSpan.Zero);

    private const string Ballot = "1.42.9f3c0a1b2c3d4e5f";

    public static Assessment Ready { get; } = new(
        NodeCondition.Ready,
        Reason: "",
        new(ClusterHealthState.ServesWithoutSpare, 0, "serves, none may fail: 2 of 3 acceptors, 2 needed; start acceptor2"))
    {
        HasLeader = true,
    };

    /// <summary>A node that holds all four roles and leads, so that every field has a value.</summary>
    public static NodeStatus Everything => new()
    {
        Name = "proposer1",
        Roles = ["proposer", "acceptor", "learner", "client"],
        Version = "0.1.0",
        ClusterId = "00c0ffee12345678",
        Epoch = 1,
        Replica = new()
        {
            ReadOnly = true,
            State = "Streaming",
            Healthy = true,
            Sentence = "replicating https://etcd1:2379",
            Source = "https://etcd1:2379",
            Revision = 41,
            SourceRevision = 42,
            LagMilliseconds = 20,
            ComparedAt = Start,
            ComparedRevision = 40,
            Feeder = "client1",
        },
        Archive = new()
        {
            Url = "s3://backups/orders/",
            Uploads = true,
            Healthy = true,
            Sentence = "The archive reaches to 2026-12-18T14:05:00Z; its newest backup is 20261218-060000-90.",
            ArchivedSlot = 97,
            LagMilliseconds = 1_500,
            BackupAt = new DateTimeOffset(2026, 12, 18, 6, 0, 0, TimeSpan.Zero),
            VerifiedAt = null,
            Damaged = false,
            UploadedBytes = 4_096,
            Gaps = 1,
            Timeline = "00000000",
            OtherClusters = "",
            Verification = "None",
            VerificationSentence = "The archive has not been verified yet.",
        },
        Acceptors =
        [
            new("acceptor1", "5b1de9a2c7340f6688e1d2c3b4a59687"),
            new("acceptor2", "a41c07d3e98b5f2610c4d7e8f9a0b1c2"),
            new("acceptor3", "3e6f90b1d2c4a5871f0e9d8c7b6a5948"),
        ],
        Leader = "proposer1",
        Tls = Tls,
        AdmitsAnybody = false,
        QuotaUses = [new(new("app/"u8.ToArray(), 1 << 20) { IsManaged = true }, 1 << 18)],
        Ballot = Ballot,
        ChosenSlot = 1_234_567,
        AppliedSlot = 1_234_560,
        Assessment = Ready,
        StartedAt = Start,
        ReportedAt = Start.AddHours(5),
        UptimeMilliseconds = 5 * 3_600_000,
        ResidentBytes = 93_400_000,
        Memory = new MemoryStatus(1L << 30, "Container", 912 << 20, 41_000_000, 350 << 20)
        {
            Callers = new CallerMemory(3 << 20, 600 << 20, 2),
        },
        Members = Members,
        Proposer = new ProposerStatus
        {
            State = "Leading",
            Ballot = Ballot,
            InFlightSlots = 7,
            QueuedCommands = 31,
            NextSlot = 1_234_575,
            LastElectionMs = 184,
            TrimTo = 1_190_000,
            TrimBlockedBy = "learner2",
        },
        Acceptor = new AcceptorStatus
        {
            DiskId = "5b1de9a2c7340f6688e1d2c3b4a59687",
            DiskState = "Active",
            PromisedBallot = Ballot,
            Votes = 41_208,
            ChosenTo = 1_234_567,
            TrimmedTo = 1_190_000,
            JournalBytes = 134_217_728,
            DiskFullInSeconds = 7_200,
            JournalGroups = 88_412,
            FsyncLastMs = 1.24,
            FsyncMaxMs = 48.5,
            FaultySlots = 0,
            SpaceState = "Ok",
        },
        Learner = new LearnerStatus
        {
            DiskId = "0d9f7be1a2b3c4d5e6f708192a3b4c5d",
            AppliedTo = 1_234_560,
            ChosenTo = 1_234_567,
            Revision = 2_450_118,
            CompactRevision = 2_400_000,
            Keys = 10_000,
            Sessions = 4,
            StoreBytes = 48_300_000,
            ChainHash = "7c1e44d09b3fa2e6",
            SnapshotSlot = 1_200_000,
            SnapshotBytes = 47_100_000,
            Quotas = new(Managed: 1, Fullest: 0.25),
            SnapshotState = "Writing",
        },
        Client = new ClientStatus
        {
            Learner = "learner1",
            Sessions = 4,
            Pending = 12,
            RequestsTotal = 2_451_003,
            FailuresTotal = 2,
        },
    };

    /// <summary>An acceptor that must not vote, of a cluster that it only half sees.</summary>
    public static NodeStatus Blank => Everything with
    {
        Name = "acceptor2",
        Tls = null,
        Archive = null,
        Replica = null,
        PageIsOpen = true,
        Roles = ["acceptor"],
        Leader = null,
        ChosenSlot = 0,
        AppliedSlot = 0,
        Assessment = NotReady(NodeCondition.Blank, "The disk is blank, but its cluster knows acceptor2 by another disk. It must not vote."),
        Proposer = null,
        Learner = null,
        QuotaUses = [],
        Client = null,
        Acceptor = Everything.Acceptor! with
        {
            DiskState = "Blank",
            DiskId = "",
            Votes = 0,
            FaultySlots = 3,
            SpaceState = "NoSpace",
        },
    };

    private static TlsStatus Tls => new()
    {
        AllowPlain = ["client"],
        Certificates = [new("server", "4F1A", DateTimeOffset.UnixEpoch, DateTimeOffset.UnixEpoch.AddYears(60), "9c0d", ["71be"], null)],
        CertificatesValid = true,
        PlainConnections = new Dictionary<string, int> { ["client"] = 2, ["peer"] = 0, ["web"] = 0 },
        TlsConnections = new Dictionary<string, int> { ["client"] = 40, ["peer"] = 18, ["web"] = 1 },
        RefusedConnections = [new("client", "expired", 3)],
    };

    private static IReadOnlyList<ClusterMember> Members =>
    [
        Member("acceptor1", "acceptor", 3, 1_234_567),
        Member("acceptor2", "acceptor", 4, 1_198_020) with { State = "Dead", Incarnation = 3, AwayMilliseconds = 26_000 },
        Member("acceptor3", "acceptor", 5, 1_234_567),
        Member("client1", "client", 9, 0) with { ClientAddress = "127.0.0.1:6001" },
        Member("client2", "client", 10, 0) with { ClientAddress = "127.0.0.1:6002", State = "Suspect" },
        Member("learner1", "learner", 6, 1_234_560),
        Member("learner2", "learner", 7, 1_200_001) with { BehindMilliseconds = 41_000, RoundTripMilliseconds = 0.35 },
        Member("learner3", "learner", 8, 1_234_561) with { WebAddress = "" },
        Member("proposer1", "proposer", 1, 1_234_567) with
        {
            Leader = true,
            Roles = ["proposer", "acceptor", "learner", "client"],
        },
        Member("proposer2", "proposer", 2, 0),
    ];

    public static Assessment NotReady(NodeCondition condition, string reason) => new(condition, reason, Ready.Cluster);

    public static ClusterMember Member(string name, string role, int number, long applied) => new()
    {
        Name = name,
        Roles = [role],
        State = "Alive",
        Incarnation = 0,
        WebAddress = $"127.0.0.1:{8000 + number}",
        PeerAddress = $"127.0.0.1:{7000 + number}",
        ClientAddress = "",
        Leader = false,
        Applied = applied,
        Version = "0.1.0",
        AgeMilliseconds = 5 * 3_600_000,
    };
}
