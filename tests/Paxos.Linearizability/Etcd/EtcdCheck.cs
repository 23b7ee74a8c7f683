using Paxos.Linearizability.ByRevision;
using Paxos.Linearizability.Models;

namespace Paxos.Linearizability.Etcd;

/// <summary>
/// Judges a history of etcd's API: linearizability, what etcd promises of watches, and that no lease ends early. Times are microseconds.
/// </summary>
/// <remarks>
/// The history's keys must not exist before it and have no other writer, every value is written by one call only, and some watch has seen
/// each change whose call has no answer. Others may make revisions with other keys, unless a watch covers all keys.
/// </remarks>
internal static class EtcdCheck
{
    /// <param name="history">Calls of the store and watches, in any order.</param>
    public static Verdict Check(IReadOnlyCollection<Call> history, WatchPromise promise = WatchPromise.Basic)
    {
        StoreCall[] calls = [.. history.OfType<StoreCall>().OrderBy(call => call.InvokedAt)];
        WatchCall[] watches = [.. history.OfType<WatchCall>()];
        var log = new ChangeLog(calls, watches);
        var rules = new WatchRules(log, calls, promise);
        return log.Run()
            ?? watches.Select(rules.Check).FirstOrDefault(verdict => verdict is not null)
            ?? LeaseRule.Check(calls, log.LeaseEnds)
            ?? RevisionCheck.CheckOrder(calls, log.Placed, isDecided: false);
    }
}
