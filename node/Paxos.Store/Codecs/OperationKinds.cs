namespace Paxos.Store.Codecs;

/// <summary>The first byte of an encoded operation.</summary>
internal enum OperationKind : byte
{
    Append = 1,
    Put = 2,
    DeleteRange = 3,
    CompareAndSet = 4,
    Compact = 5,
    Range = 6,
    PutWithOptions = 7,
    DeleteRangeWithPrevious = 8,
    RangeWithOptions = 9,
    Transaction = 10,
    GrantLease = 11,
    RenewLease = 12,
    RevokeLease = 13,
    TimeToLive = 14,
    Leases = 15,
    Alarm = 16,
    Changes = 17,
    Hash = 18,
    Statistics = 19,
    Advance = 20,
    LoadBackup = 21,
    WithCaller = 22,
    ChangesWithAccessVersion = 23,
    Access = 24,
    LoadBackupWithAccess = 25,
    StatisticsWithoutHistory = 26,
    View = 27,
    LoadBackupWithSecondsLeft = 28,
    SetQuota = 29,
    Quotas = 30,
    Replica = 31,

    /// <summary>A cluster version, and then an operation in the encoding of that version.</summary>
    AtVersion = 32,
}

/// <summary>The byte after <see cref="OperationKind.Access"/>.</summary>
internal enum AccessOperationKind : byte
{
    EnableAuth = 1,
    DisableAuth = 2,
    AddUser = 3,
    DeleteUser = 4,
    ChangePassword = 5,
    GrantRole = 6,
    RevokeRole = 7,
    AddRole = 8,
    DeleteRole = 9,
    GrantPermission = 10,
    RevokePermission = 11,
    GetUser = 12,
    GetRole = 13,
    ListUsers = 14,
    ListRoles = 15,
    Secrets = 16,
    Authorize = 17,
    ExportAccess = 18,
}

/// <summary>The byte after <see cref="OperationKind.View"/>.</summary>
internal enum ViewOperationKind : byte
{
    BoundedRead = 1,
    OpenView = 2,
    MeasureView = 3,
    ReadSlice = 4,
    CloseView = 5,
    Survey = 6,
    Versions = 7,
    RetainedChanges = 8,
    LeaseSurvey = 9,
    OpenViewWithinRevision = 10,
    Weigh = 11,
    OpenLeaseView = 12,
}

/// <summary>The byte after <see cref="OperationKind.Replica"/>.</summary>
internal enum ReplicaOperationKind : byte
{
    ReadReplicaState = 1,
    ReadLeaseGrants = 2,
    ReadKeyDigest = 3,
    StartReplica = 4,
    ClaimFeeder = 5,
    RequestFence = 6,
    RequestUnfence = 7,
    ReinitializeReplica = 8,
    PromoteReplica = 9,
    ForcePromotion = 10,
    DemoteSource = 11,
    ResumeSource = 12,
    FeederCommand = 13,
    ReadKeySummaries = 14,
    ReadRecentKeys = 15,
    ReadExistingKeys = 16,
    RequestResync = 17,
    RecordStandby = 18,
    SetPartnerWait = 19,
    SetPartner = 20,
    RaiseRevision = 21,
    RetireStore = 22,
    EndRetirement = 23,
}

/// <summary>The byte after <see cref="ReplicaOperationKind.FeederCommand"/>.</summary>
internal enum FeederCommandKind : byte
{
    ReportProgress = 1,
    ChangeStage = 2,
    StopReplication = 3,
    BeginCopy = 4,
    CopyKeys = 5,
    ApplyChanges = 6,
    CopyLeases = 7,
    CopyUsers = 8,
    CopyQuotas = 9,
    CopyCompaction = 10,
    StageDifference = 11,
    ApplyDifference = 12,
    CopyHistory = 13,
}
