using Paxos.Store.Tree;
using Paxos.Store.Versions;
using Paxos.Store.Work;

namespace Paxos.Store.Engine;

/// <summary>Evaluates the comparisons of a transaction with etcd's rules.</summary>
internal static class ComparisonEvaluator
{
    public static async Resumable<bool> AllHold(IReadOnlyList<Comparison> comparisons, KeyTree keys, WorkBudget budget)
    {
        for (var index = 0; index < comparisons.Count; index++)
        {
            await budget.PauseIfSpent(1);
            var comparison = comparisons[index];
            var holds = comparison.RangeEnd.IsEmpty
                ? Holds(comparison, keys.Find(comparison.Key.Span)?.Newest ?? default)
                : await HoldsInRange(comparison, keys, budget);
            if (!holds)
            {
                return false;
            }
        }

        return true;
    }

    private static async Resumable<bool> HoldsInRange(Comparison comparison, KeyTree keys, WorkBudget budget)
    {
        var range = new KeyRange(comparison.Key, comparison.RangeEnd);
        var isEmpty = true;
        foreach (var history in keys.Within(range))
        {
            await budget.PauseIfSpent();
            if (history.IsLive)
            {
                isEmpty = false;
                if (!Holds(comparison, history.Newest))
                {
                    return false;
                }
            }
        }

        // A range without keys is compared like a key that does not exist.
        return !isEmpty || Holds(comparison, default(KeyVersion));
    }

    private static bool Holds(Comparison comparison, in KeyVersion version)
    {
        if (comparison.Field == KeyField.Value)
        {
            return !version.IsTombstone && Holds(comparison.Relation, version.Value.Read().Span.SequenceCompareTo(comparison.Value.Span));
        }

        var number = version.IsTombstone ? 0 : comparison.Field switch
        {
            KeyField.Version => version.Version,
            KeyField.CreateRevision => version.CreateRevision,
            KeyField.ModRevision => version.ModRevision,
            _ => version.Lease,
        };
        return Holds(comparison.Relation, number.CompareTo(comparison.Number));
    }

    private static bool Holds(Relation relation, int order) => relation switch
    {
        Relation.Equal => order == 0,
        Relation.Greater => order > 0,
        Relation.Less => order < 0,
        _ => order != 0,
    };
}
