using Paxos.Store;
using Paxos.Store.Values;

namespace Paxos.Serving.Learning.Values;

/// <summary>Delays a read or a watch until the "cold" values that it needs (those only on disk) are loaded into the cache.</summary>
/// <param name="mayServe">Whether the learner still serves reads; checked again after the values are loaded.</param>
internal sealed class ReadGate(AppliedState state, ValueStorage values, Func<bool> mayServe)
{
    /// <summary>Whether every read can be served at once, because all values are in memory.</summary>
    public bool IsOpen => !state.Machine.Store.Values.HasUncached;

    /// <summary>Reads from memory. The read is its own dry run, whose result counts if it has met no uncached value.</summary>
    /// <param name="result">Null if the read takes more than one step.</param>
    /// <returns>False if values must be loaded first.</returns>
    public bool TryRead(Operation read, out OperationResult? result)
    {
        OperationResult? attempt = null;
        var isCached = state.Machine.Store.Values.FindUncached(_ => attempt = state.Machine.Store.TryReadInOneStep(read)).Count == 0;
        result = isCached ? attempt : null;
        return isCached;
    }

    /// <summary>Serves a read, at once or when its values are cached. Exactly one of the two callbacks runs to completion.</summary>
    /// <param name="respond">Receives the revision at which the read arrived. It must read all values before it has side effects.</param>
    /// <param name="fail">Receives the error for a lost value, or null if the read is dropped.</param>
    public void Execute(Operation read, Action<long> respond, Action<FailedResult?> fail)
    {
        var arrivalRevision = state.Machine.Store.Revision;
        if (FindUncached() is { Count: > 0 } uncached)
        {
            Prefetch(uncached);
        }
        else
        {
            Serve();
        }

        List<ColdValue> FindUncached() => mayServe() ? state.Machine.Store.FindUncached([read], arrivalRevision) : [];

        void Prefetch(List<ColdValue> toLoad)
        {
            if (values.Prefetcher.HasCapacity)
            {
                values.Prefetcher.Add(new PrefetchRequest(FindUncached, Serve, name => fail(values.DescribeLoss(name))), toLoad);
            }
            else
            {
                fail(null);
            }
        }

        void Serve()
        {
            try
            {
                if (mayServe())
                {
                    respond(arrivalRevision);
                }
                else
                {
                    fail(null);
                }
            }
            catch (ValueUnreadableException failure)
            {
                // Schedule a repair. Recheck returns true only if no running learner has the value; otherwise the read is dropped.
                values.Reads.MarkDamaged(failure.Value.Name, failure.Value.Place);
                fail(values.Recheck(failure.Value.Name) ? values.DescribeLoss(failure.Value.Name) : null);
            }
        }
    }
}
