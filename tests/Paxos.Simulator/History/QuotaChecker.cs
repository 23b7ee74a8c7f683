using Paxos.Linearizability;
using Paxos.Linearizability.Models;
using Paxos.Protocol.Messages;
using Paxos.Protocol.Roles;
using Paxos.Protocol.Store;
using static Paxos.Linearizability.Models.ModelStore;

namespace Paxos.Simulator.History;

/// <summary>
/// A write is refused exactly if it would make a prefix larger, and larger than its quota (rule M5). Unlike the store, this executes the
/// write, adds up all keys, and takes the write back.
/// </summary>
internal sealed class QuotaChecker(Counters counters)
{
    private const string Name = "quotas";
    private const int OverheadBytes = 240;

    private readonly ModelStore store = new();
    private readonly SortedDictionary<string, long> quotas = new(StringComparer.Ordinal);
    private readonly HashSet<HistoryEntry> settled = [];

    /// <summary>Checks a run, and takes refused writes and changes of quotas out of <paramref name="replay"/>.</summary>
    /// <returns>The other requests, which must make a history as of a store without quotas.</returns>
    /// <exception cref="ViolationException">A write was refused or allowed wrongly, or a learner counts otherwise.</exception>
    public IReadOnlyList<HistoryEntry> Check(IReadOnlyList<HistoryEntry> entries, LogReplay replay, IEnumerable<Learner> learners)
    {
        var writes = entries.Where(entry => entry.Kind == RequestKind.Write).ToDictionary(entry => Text(entry.Bytes));
        foreach (var execution in replay.Executions)
        {
            _ = store.Pass(execution.Time).Count();
            CheckWrite(writes.GetValueOrDefault(Text(execution.Bytes)) is { } entry && !settled.Contains(entry)
                ? entry
                : throw new ViolationException(Rule.ExactlyOnce, $"{execution.Key} is executed, and no open request is like it"));
        }

        _ = store.Pass(replay.ClusterTime).Count();
        var expected = string.Join(' ', quotas.Zip(Measure(), (quota, bytes) => $"{quota.Key}={bytes}/{quota.Value}"));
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

    private void CheckWrite(HistoryEntry entry)
    {
        if (entry.Operation is SetQuotaOperation(var quota))
        {
            quotas.Remove(Text(quota.Prefix));
            _ = quota.BytesMax > 0 && quotas.TryAdd(Text(quota.Prefix), quota.BytesMax);
            settled.Add(entry);
            counters.QuotaChanges++;
            return;
        }

        var before = Measure();
        store.Execute(entry.Operation);
        var isRefused = quotas.Values.Zip(before, Measure()).Any(it => it.Third > Math.Max(it.First, it.Second));
        if (isRefused)
        {
            store.Undo();
            settled.Add(entry);
            counters.QuotaRefusals++;
        }

        if (entry.IsDone && isRefused != (entry.Result is FailedResult { Error: StoreError.PrefixFull }))
        {
            throw new ViolationException(Name, $"{entry} is answered {entry.Result}, and it {(isRefused ? "does not fit" : "fits")}");
        }
    }

    private long[] Measure() =>
    [
        .. quotas.Keys.Select(prefix => store.LivingKeys
            .Where(key => Text(key.Key).StartsWith(prefix, StringComparison.Ordinal))
            .Sum(key => (long)OverheadBytes + key.Key.Length + key.Value.Length)),
    ];
}
