using Paxos.Primitives;
using Paxos.Store;

namespace Paxos.Replication;

/// <summary>What one feeder has itself done and seen of a fence. Its successor inherits none of it (rule Y7 in protocol.md).</summary>
internal sealed class FenceProgress(FeederContext context, Tenure tenure)
{
    private (long Term, Instant At) deadline;

    /// <summary>The term whose checks this feeder has made.</summary>
    public long BegunTerm { get; set; }

    /// <summary>The term for which it has sent the request that stops the source's writes.</summary>
    public long RaisedTerm { get; set; }

    /// <summary>The term whose fence it has seen at the source.</summary>
    public long SeenTerm { get; set; }

    public string[] Members => EtcdMembers.Split(State.Report.Members);

    // A heartbeat that the start of the fence has overtaken puts an older report into the store, until the next one.
    private ReplicaState State => context.State with { Report = tenure.Report };

    /// <summary>The milliseconds to the deadline. The date covers an outage, and the node's own clock a date that is set back.</summary>
    public long FindTimeLeft()
    {
        var byDate = State.FindFenceTimeLeft(context.Date);
        if (deadline.Term != context.State.Term)
        {
            deadline = (context.State.Term, context.Now.Plus(byDate));
        }

        return context.Now.HasReached(deadline.At) ? 0 : Math.Min(byDate, deadline.At.Since(context.Now));
    }
}
