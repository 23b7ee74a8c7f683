using Paxos.Protocol.Store;
using Paxos.Protocol.Store.Values;

namespace Paxos.Protocol.Learning.Values;

/// <summary>Holds a read or a watch back until the values of its answer are cached.</summary>
/// <param name="mayAnswer">Whether the learner still answers, when the values have come.</param>
internal sealed class ReadGate(AppliedState state, ValueKeeper values, Func<bool> mayAnswer)
{
    /// <summary>Whether every read may be answered at once, because all values are in memory.</summary>
    public bool IsOpen => !state.Machine.Store.Values.HasCold;

    /// <summary>Whether a read needs values that are not cached.</summary>
    public bool MustWait(Operation read) => !IsOpen && state.Machine.Store.FindNeeds([read], long.MaxValue).Count > 0;

    /// <summary>Answers a read, at once or when its values are cached. Exactly one of the two actions is completed.</summary>
    /// <param name="answer">Gets the revision at which the read arrived. It must have changed nothing when it needs a value.</param>
    /// <param name="fail">Gets the answer for a lost value, or null if the read is dropped.</param>
    public void Answer(Operation read, Action<long> answer, Action<FailedResult?> fail)
    {
        var until = state.Machine.Store.Revision;
        if (FindNeeds() is { Count: > 0 } needs)
        {
            Wait(needs);
        }
        else
        {
            Run();
        }

        List<ColdValue> FindNeeds() => mayAnswer() ? state.Machine.Store.FindNeeds([read], until) : [];

        void Wait(List<ColdValue> wanted)
        {
            if (values.Waits.HasRoom)
            {
                values.Waits.Add(new ValueWait(FindNeeds, Run, name => fail(values.DescribeLoss(name))), wanted);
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
                (mayAnswer() ? answer : _ => fail(null))(until);
            }
            catch (ValueUnreadableException failure)
            {
                values.Reads.Lose(failure.Value.Name, failure.Value.Place);
                fail(values.Suspect(failure.Value.Name) ? values.DescribeLoss(failure.Value.Name) : null);
            }
        }
    }
}
