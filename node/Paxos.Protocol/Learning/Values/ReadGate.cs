using Paxos.Protocol.Store;
using Paxos.Protocol.Store.Values;

namespace Paxos.Protocol.Learning.Values;

/// <summary>Delays a read or a watch until the "cold" values that it needs (those only on disk) are loaded into the cache.</summary>
/// <param name="mayServe">Whether the learner still serves reads; checked again after the values are loaded.</param>
internal sealed class ReadGate(AppliedState state, ValueStorage values, Func<bool> mayServe)
{
    /// <summary>Whether every read can be served at once, because all values are in memory.</summary>
    public bool IsOpen => !state.Machine.Store.Values.HasCold;

    /// <summary>Whether a read needs values that are not cached.</summary>
    public bool MustWait(Operation read) => !IsOpen && state.Machine.Store.FindUncached([read], long.MaxValue).Count > 0;

    /// <summary>Serves a read, at once or when its values are cached. Exactly one of the two callbacks runs to completion.</summary>
    /// <param name="respond">Receives the revision at which the read arrived. It must read all values before it has side effects.</param>
    /// <param name="fail">Receives the error for a lost value, or null if the read is dropped.</param>
    public void Execute(Operation read, Action<long> respond, Action<FailedResult?> fail)
    {
        var until = state.Machine.Store.Revision;
        if (FindUncached() is { Count: > 0 } needs)
        {
            Wait(needs);
        }
        else
        {
            Run();
        }

        List<ColdValue> FindUncached() => mayServe() ? state.Machine.Store.FindUncached([read], until) : [];

        void Wait(List<ColdValue> wanted)
        {
            if (values.Prefetcher.HasCapacity)
            {
                values.Prefetcher.Add(new PrefetchRequest(FindUncached, Run, name => fail(values.DescribeLoss(name))), wanted);
            }
            else
            {
                fail(null);
            }
        }

        void Run()
        {
            try
            {
                if (mayServe())
                {
                    respond(until);
                }
                else
                {
                    fail(null);
                }
            }
            catch (ValueUnreadableException failure)
            {
                values.Reads.MarkDamaged(failure.Value.Name, failure.Value.Place);
                fail(values.Recheck(failure.Value.Name) ? values.DescribeLoss(failure.Value.Name) : null);
            }
        }
    }
}
