using Paxos.Consensus.Log;
using Paxos.Serving.Sessions;
using Paxos.Simulator.Checkers;
using Paxos.Store;
using Paxos.Store.Codecs;
using Paxos.Testing.Store;

namespace Paxos.Simulator.History;

/// <summary>
/// What the chosen log executes, with the sessions' rules written again: a command counts once, under the session it names, unless the
/// client has said that it waits for it no longer, and a session ends when nothing was heard of it for long enough in cluster time.
/// </summary>
internal sealed class LogReplay
{
    private readonly Dictionary<SessionId, SessionState> sessions = [];
    private readonly List<Execution> executions = [];
    private readonly long timeToLive;

    /// <summary>Replays the prefix of a log.</summary>
    public LogReplay(ChosenBatches log, long timeToLive)
    {
        this.timeToLive = timeToLive;
        for (var slot = Slot.First; slot <= log.Prefix; slot = slot.Next)
        {
            Apply(slot, log.Find(slot)!);
        }
    }

    /// <summary>Replays batches from slot 1 on.</summary>
    public LogReplay(IEnumerable<Batch> batches, long timeToLive = 60_000)
    {
        this.timeToLive = timeToLive;
        var slot = Slot.First;
        foreach (var batch in batches)
        {
            Apply(slot, batch);
            slot = slot.Next;
        }
    }

    /// <summary>Cluster time at its end, in milliseconds.</summary>
    public long ClusterTime { get; private set; }

    /// <summary>Leases that ran out in the store that <see cref="Store"/> made.</summary>
    public long LeasesEnded { get; private set; }

    /// <summary>What was executed, in order.</summary>
    public IReadOnlyList<Execution> Executions => executions;

    /// <summary>Forgets commands that have no effect on keys and leases.</summary>
    public void Remove(Predicate<Execution> match) => executions.RemoveAll(match);

    /// <summary>What the store should hold in the end.</summary>
    public ModelStore Store()
    {
        var model = new ModelStore();
        foreach (var execution in executions)
        {
            LeasesEnded += model.PassTime(execution.Time);
            model.Execute(Caller.Unwrap(OperationCodec.Decode(execution.Bytes)).Inner);
        }

        LeasesEnded += model.PassTime(ClusterTime);
        return model;
    }

    private void Apply(Slot slot, Batch batch)
    {
        ClusterTime = Math.Max(ClusterTime, batch.ClusterTime);
        foreach (var (expired, _) in sessions.Where(entry => ClusterTime - entry.Value.LastActive > timeToLive).ToArray())
        {
            sessions.Remove(expired);
        }

        for (var index = 0; index < batch.Commands.Count; index++)
        {
            switch (batch.Commands[index])
            {
                case OpenSession:
                    sessions.Add(SessionId.Of(slot, index), new SessionState { LastActive = ClusterTime });
                    break;
                case KeepAlive keepAlive when sessions.TryGetValue(keepAlive.Session, out var kept):
                    kept.LastActive = ClusterTime;
                    break;
                case Execute execute when sessions.TryGetValue(execute.Session, out var session) && session.Admit(execute, ClusterTime):
                    executions.Add(new Execution(new CommandKey(execute.Session, execute.Sequence), execute.Payload, ClusterTime));
                    break;
            }
        }
    }

    private sealed class SessionState
    {
        private readonly HashSet<ulong> executed = [];
        private ulong ackedBelow;

        /// <summary>Cluster time of its last command or keep-alive.</summary>
        public long LastActive { get; set; }

        /// <summary>Whether this copy of the command is the one that counts.</summary>
        public bool Admit(Execute execute, long clusterTime)
        {
            var floor = Math.Max(ackedBelow, execute.AckedBelow);
            if (execute.Sequence < floor || execute.Sequence - floor >= SessionTable.WindowMax)
            {
                return false;
            }

            LastActive = clusterTime;
            ackedBelow = floor;
            return executed.Add(execute.Sequence);
        }
    }
}
