namespace Paxos.Store.Codecs;

/// <summary>The first byte of an encoded result.</summary>
internal enum ResultKind : byte
{
    Written = 1,
    Deleted = 2,
    CompareAndSet = 3,
    Compacted = 4,
    Range = 5,
    Failed = 6,
    WrittenWithPrevious = 7,
    DeletedWithPrevious = 8,
    Transaction = 9,
    Lease = 10,
    Revoked = 11,
    TimeToLive = 12,
    Leases = 13,
    Alarm = 14,
    Changes = 15,
    Hash = 16,
    Statistics = 17,
    ChangesWithAccessVersion = 18,
    Access = 19,
    View = 20,
    Slice = 21,
    Quotas = 22,
    Survey = 23,
    Versions = 24,
    StatisticsWithSeparatedBytes = 25,
    Replica = 26,
    ReplicaWithSummaries = 27,
    LeaseSurvey = 28,

    /// <summary>The cluster version, and then a replica's result with numbered fields.</summary>
    ReplicaAtVersion = 29,
    Outline = 30,
    Weights = 31,
}
