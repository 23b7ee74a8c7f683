namespace Paxos.Linearizability;

/// <summary>Which promise of the store a history breaks; the texts are the names by which checkers are known.</summary>
internal static class Rule
{
    /// <summary>A call took effect twice, or in spite of a promise that it would not, or not although it was answered.</summary>
    public const string ExactlyOnce = "exactly-once";

    /// <summary>An answer is not what the order of writes makes it.</summary>
    public const string Answers = "answers";

    /// <summary>The order contradicts real time, or there is none.</summary>
    public const string Linearizability = "linearizability";

    /// <summary>A watch got an event after one of a later revision, or one from before its start.</summary>
    public const string OrderedEvents = "ordered-events";

    /// <summary>A watch got an event twice.</summary>
    public const string UniqueEvents = "unique-events";

    /// <summary>A watch missed a revision, or was ended by a compaction that does not concern it.</summary>
    public const string NoGap = "no-gap";

    /// <summary>A response has only some of the events of a revision.</summary>
    public const string WholeRevisions = "whole-revisions";

    /// <summary>A watch was told of progress to a revision before it had all events up to it.</summary>
    public const string Progress = "progress";

    /// <summary>A watch was told of progress to a revision before its start, its last event or an earlier progress.</summary>
    public const string MonotonicProgress = "monotonic-progress";

    /// <summary>A compaction ended a watch that began at the present, in a run without faults.</summary>
    public const string UninterruptedWatch = "uninterrupted-watch";

    /// <summary>An event has another previous value than its key had.</summary>
    public const string PreviousValue = "previous-value";

    /// <summary>A lease ended before its time.</summary>
    public const string LeaseTime = "lease-time";
}
