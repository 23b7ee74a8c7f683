using Paxos.Api.Status;

namespace Paxos.Testing;

/// <summary>Whole statuses and sections for nodes that a test imitates. What a method does not ask for is that of an idle node.</summary>
internal static class SampleReports
{
    public static NodeReport Node(string name) => new()
    {
        Name = name,
        Roles = [],
        Version = "0.8.0",
        ClusterId = "00c0ffee00c0ffee",
        Epoch = 0,
        Leader = null,
        Ballot = "0.0.0",
        ChosenSlot = 0,
        AppliedSlot = 0,
        Condition = "Ready",
        Ready = true,
        StartedAt = DateTimeOffset.UnixEpoch,
        ReportedAt = DateTimeOffset.UnixEpoch,
        UptimeMilliseconds = 0,
        Members = [],
    };

    public static ClusterMember Member(string name, string state) => new()
    {
        Name = name,
        Roles = [],
        State = state,
        Incarnation = 0,
        WebAddress = "",
        PeerAddress = "",
        ClientAddress = "",
        Leader = false,
        Applied = 0,
        Version = "0.8.0",
        AgeMilliseconds = 0,
    };

    public static ProposerStatus Proposer(bool leads, string ballot) => new()
    {
        State = leads ? "Leading" : "Standby",
        Ballot = ballot,
        InFlightSlots = 0,
        QueuedCommands = 0,
        NextSlot = 0,
        LastElectionMs = 0,
        TrimTo = 0,
        TrimBlockedBy = "",
    };

    public static AcceptorStatus Acceptor(string diskId, string diskState, long trimmedTo) => new()
    {
        DiskId = diskId,
        DiskState = diskState,
        PromisedBallot = "0.0.0",
        Votes = 0,
        ChosenTo = trimmedTo,
        TrimmedTo = trimmedTo,
        JournalBytes = 0,
        JournalGroups = 0,
        FsyncLastMs = 0,
        FsyncMaxMs = 0,
        FaultySlots = 0,
        SpaceState = "Ok",
    };

    public static LearnerStatus Learner(string diskId, long appliedTo, long snapshotSlot) => new()
    {
        DiskId = diskId,
        AppliedTo = appliedTo,
        ChosenTo = appliedTo,
        Revision = 0,
        CompactRevision = 0,
        Keys = 0,
        Sessions = 0,
        StoreBytes = 0,
        ChainHash = "",
        SnapshotSlot = snapshotSlot,
        SnapshotBytes = 0,
        SnapshotState = "Idle",
    };

    public static ArchiveStatus Archive(bool uploads, bool healthy, string sentence) => new()
    {
        Url = "s3://backups/",
        Uploads = uploads,
        Healthy = healthy,
        Sentence = sentence,
        ArchivedSlot = 0,
        LagMilliseconds = 0,
        BackupAt = null,
        VerifiedAt = null,
        Damaged = false,
        UploadedBytes = 0,
        Gaps = 0,
        Timeline = "",
        OtherClusters = "",
        Verification = "None",
        VerificationSentence = "",
    };

    /// <summary>A replica that follows its source, two revisions behind.</summary>
    public static ReplicaStatus Streaming(string source) => new()
    {
        ReadOnly = true,
        State = "Streaming",
        Healthy = true,
        Sentence = "It follows.",
        Source = source,
        Revision = 90,
        SourceRevision = 92,
        LagMilliseconds = 15,
        ComparedAt = null,
        ComparedRevision = 0,
        Feeder = "client1",
    };

    public static TlsStatus Tls(IReadOnlyList<CertificateStatus> certificates, int plainPeerConnections) => new()
    {
        AllowPlain = [],
        Certificates = certificates,
        CertificatesValid = true,
        PlainConnections = new Dictionary<string, int> { ["client"] = 0, ["peer"] = plainPeerConnections, ["web"] = 0 },
        TlsConnections = new Dictionary<string, int>(),
        RefusedConnections = [],
    };
}
