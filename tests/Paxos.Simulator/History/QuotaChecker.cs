using Paxos.Linearizability;
using Paxos.Serving.Messages;
using Paxos.Serving.Roles;
using Paxos.Store;
using Paxos.Testing.Store;
using static Paxos.Testing.Store.ModelStore;

namespace Paxos.Simulator.History;

/// <summary>A write is refused exactly if it would make a prefix larger, and larger than its quota (rule M5).</summary>
internal sealed class QuotaChecker(Counters counters)
{
    private const string Name = "quotas";

    private readonly HashSet<HistoryEntry> settled = [];

    /// <summary>Checks a run, and takes refused writes and changes of quotas out of <paramref name="replay"/>.</summary>
    /// <returns>The other requests, which must make a history as of a store without quotas.</returns>
    /// <exception cref="ViolationException">A write was refused or allowed wrongly, or a learner counts otherwise.</exception>
    public IReadOnlyList<HistoryEntry> Check(IReadOnlyList<HistoryEntry> entries, LogReplay replay, IEnumerable<Learner> learners)
    {
        var store = new ModelStore();
        var quotas = new ModelQuotas(store);
        var writes = entries.Where(entry => entry.Kind == RequestKind.Write).ToDictionary(entry => Text(entry.Bytes));
        foreach (var execution in replay.Executions)
        {
            store.PassTime(execution.Time);
            CheckWrite(quotas, writes.GetValueOrDefault(Text(execution.Bytes)) is { } entry && !settled.Contains(entry)
                ? entry
                : throw new ViolationException(Rule.ExactlyOnce, $"{execution.Key} is executed, and no open request is like it"));
        }

        store.PassTime(replay.ClusterTime);
        var expected = quotas.ToString();
        foreach (var learner in learners)
        {
            var found = string.Join(' ', learner.Store.Quotas.Select(use => $"{Text(use.Quota.Prefix)}={use.Bytes}/{use.Quota.BytesMax}"));
            if (found != expected)
            {
                throw new ViolationException(Name, $"{learner.Id} has the quotas [{found}], and the log gives [{expected}]");
            }
        }

        replay.Remove(execution => settled.Contains(writes[Text(execution.Bytes)]));
        return [.. entries.Where(entry => !settled.Contains(entry) && (entry.IsDone || entry.Operation is not SetQuotaOperation))];
    }

    private void CheckWrite(ModelQuotas quotas, HistoryEntry entry)
    {
        var isRefused = !quotas.TryExecute(entry.Operation);
        if (isRefused || entry.Operation is SetQuotaOperation)
        {
            settled.Add(entry);
            counters.QuotaRefusals += isRefused ? 1 : 0;
            counters.QuotaChanges += isRefused ? 0 : 1;
        }

        if (entry.IsDone && isRefused != (entry.Result is FailedResult { Error: StoreError.PrefixFull }))
        {
            throw new ViolationException(Name, $"{entry} is answered {entry.Result}, and it {(isRefused ? "does not fit" : "fits")}");
        }
    }
}
