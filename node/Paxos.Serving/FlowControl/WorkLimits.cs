using Paxos.Store;
using Paxos.Store.Engine;
using Paxos.Store.Work;

namespace Paxos.Serving.FlowControl;

/// <summary>
/// How the work of a write decides its way (rule S7 in protocol.md). A <em>light</em> write is queued by its bytes alone. A <em>heavy</em>
/// one waits in a lane that counts work, and a <em>costly</em> one fills that lane's window by itself.
/// </summary>
public static class WorkLimits
{
    /// <summary>What queues charge for a visit. The smallest window then holds 4 ms of a learner's time.</summary>
    public const long BytesPerVisit = 4;

    /// <summary>The work that any write may take. A smallest window of small requests then holds less than 0.1 s.</summary>
    public const long LightVisits = WorkBudget.UsualVisits / 8;

    /// <summary>So much work fills the smallest window. Such a write is sent alone.</summary>
    public const long CostlyVisits = InFlightWindow.BytesMin / BytesPerVisit;

    /// <summary>Whether an operation is a write that is heavy in some store. Any other is never weighed.</summary>
    public static bool MayBeHeavy(Operation operation) =>
        operation is not RangeOperation && WriteWork.Estimate(operation, StoreTotals.Largest) > LightVisits;

    /// <summary>
    /// The most work that a write may take without being queued again. Its bytes have paid for some. A heavy write may have doubled, so
    /// that one whose range grows steadily is sent in the end.
    /// </summary>
    /// <param name="queuedVisits">The work that it was queued with; 0 in the lanes of light writes.</param>
    public static long FindAllowance(long bytes, long queuedVisits) => LightVisits + (bytes / BytesPerVisit) + (2 * queuedVisits);

    /// <summary>
    /// How long a write is awaited at least. If a costly one left the window at its caller's deadline, impatient callers could send writes
    /// faster than learners apply them.
    /// </summary>
    public static long FindPatienceMilliseconds(long visits) => visits < CostlyVisits ? 0 : 5_000 + (8 * visits / WorkBudget.UsualVisits);
}
