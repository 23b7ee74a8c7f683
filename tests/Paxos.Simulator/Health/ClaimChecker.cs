using System.Text.RegularExpressions;
using Paxos.Primitives;
using Paxos.Serving.Health;
using Paxos.Serving.Messages;
using Paxos.Simulator.Applications;
using Paxos.Store;

namespace Paxos.Simulator.Health;

/// <summary>Compares what nodes claim with the truth, which it finds by trying (rules J1 and J3).</summary>
internal sealed partial class ClaimChecker(World world, RequestBook book, Claims claims, LastingFaults faults)
{
    public const string Name = "claims";

    private const int Rounds = 3;
    private const long CallMilliseconds = 1_500;

    private static readonly byte[] Key = [.. "key"u8];
    private static readonly RequestKind[] Kinds = [RequestKind.LinearizableRead, RequestKind.Write];

    public IEnumerable<SimulatedProcess> Running => world.Processes.Where(process => process.IsUp);

    public IEnumerable<SimulatedProcess> Clients => Running.Where(process => process.Plan.Has(Role.Client));

    public Dictionary<SimulatedProcess, Assessment> ReadClaims() => Running.ToDictionary(process => process, claims.Of);

    public void Call(SimulatedProcess client, RequestKind kind, Action? whenDone = null, long milliseconds = CallMilliseconds)
    {
        Operation operation = kind == RequestKind.Write ? new PutOperation(Key, Key) : new RangeOperation(Key, default, 0, 0, 0);
        book.Send(client, caller: null, operation, kind, milliseconds, entry => (entry.IsDone ? whenDone : null)?.Invoke());
    }

    /// <summary>
    /// A node that says it serves does, and one that does says so. The claims are read first, because the calls are evidence too. Where
    /// only some calls succeed, either claim is right.
    /// </summary>
    /// <param name="early">The claims of 5 s after the fault, when failures must have shown already.</param>
    public void CheckService(Dictionary<SimulatedProcess, Assessment>? early = null)
    {
        var said = ReadClaims();
        var results = TryCalls();
        foreach (var ((client, kind), successes) in results)
        {
            // A node whose reads fail sends all its callers away.
            if (!said[client].ServesWrites && kind == RequestKind.Write && results[(client, RequestKind.LinearizableRead)] == 0)
            {
                continue;
            }

            world.Counters.ClaimsTried++;
            world.Counters.FailuresClaimed += Serves(said[client], kind) ? 0 : 1;
            Require(successes != (Serves(said[client], kind) ? 0 : Rounds), client, said, $"J1: {successes} of {Rounds} {kind}s succeed");
            Require(successes > 0 || early is null || !Serves(early[client], kind), client, early!, $"J1: {kind}s have failed for 5 s");
        }

        foreach (var client in Clients)
        {
            var (reads, writes) = (results[(client, RequestKind.LinearizableRead)], results[(client, RequestKind.Write)]);
            var isOtherBetter = writes == 0 && Clients.Any(other => results[(other, RequestKind.Write)] == Rounds);
            var isLeft = said[client] is { Failure: not CallFailure.None, IsReady: false, HasLeader: false, IsCutOff: true };
            Require(isLeft || (reads > 0 && !isOtherBetter), client, said, "J1: callers should leave it, and some probe passes");
            var isOnlyFull = Running.Count(faults.IsDiskFull) > 1 && said[client].Problems.Count == 0;
            Require(!isLeft || reads < Rounds || (writes < Rounds && !isOnlyFull), client, said, "J2: callers need it, and probes fail");
        }

        foreach (var kind in Kinds.Where(kind => Clients.All(client => results[(client, kind)] == 0)))
        {
            Running.ToList().ForEach(node => Require(!Serves(said[node], kind), node, said, $"J1: no client node serves a {kind}"));
        }
    }

    /// <summary>The node, disk or link that a summary names has a fault.</summary>
    public void CheckBlame()
    {
        var said = ReadClaims();
        foreach (var observer in Running)
        {
            foreach (Match advice in Advice().Matches(said[observer].Cluster.Sentence))
            {
                var named = advice.Groups["name"].Captures.Select(name => world.Find(name.Value)!).ToList();
                var isRight = advice.Groups["step"].Value switch
                {
                    "link between" => faults.IsCut(named[0], named[1]),
                    "stalled disk of" => named.TrueForAll(process => process.DiskOf(Role.Acceptor).IsHung),
                    "on the disk of" => named.TrueForAll(faults.IsDiskFull),

                    // Nobody can tell a dead node from one that is cut off.
                    _ => named.TrueForAll(process => !process.IsUp || HasCutLink(process)) || HasCutLink(observer),
                };
                world.Counters.BlamesChecked++;
                Require(isRight, observer, said, $"J3: there is no fault behind \"{advice.Value}\"");
            }
        }
    }

    /// <summary>After the boldest claim that N nodes may fail, N are killed, and some client node must still take writes.</summary>
    public void CheckTolerance()
    {
        var said = ReadClaims();
        var boldest = Running.Where(node => said[node].ServesWrites).MaxBy(node => said[node].Cluster.MayFail);
        if (boldest is null || said[boldest].Cluster.MayFail == 0)
        {
            return;
        }

        for (var count = 0; count < said[boldest].Cluster.MayFail; count++)
        {
            faults.Draw(_ => true).Crash();
        }

        world.Counters.TolerancesTried++;
        Require(TakesWrites(), boldest, said, $"J3: {string.Join(", ", Running.Select(it => it.Name))} alone take no writes");
    }

    /// <summary>Whether a write succeeds through some client node within a few elections.</summary>
    public bool TakesWrites()
    {
        var isDone = false;
        for (var round = 0; round < 10 && !isDone; round++)
        {
            Clients.ToList().ForEach(client => Call(client, RequestKind.Write, () => isDone = true));
            world.Agenda.Run(CallMilliseconds);
        }

        return isDone;
    }

    private static bool Serves(Assessment claim, RequestKind kind) => kind == RequestKind.Write ? claim.ServesWrites : claim.ServesReads;

    private static void Require(bool holds, SimulatedProcess node, Dictionary<SimulatedProcess, Assessment> said, string truth)
    {
        if (!holds)
        {
            throw new ViolationException(
                Name, $"{truth}, but {node.Name} says that it is {said[node].Condition}, and the cluster {said[node].Cluster.Sentence}");
        }
    }

    private bool HasCutLink(SimulatedProcess process) => world.Processes.Any(other => faults.IsCut(process, other));

    private Dictionary<(SimulatedProcess Client, RequestKind Kind), int> TryCalls()
    {
        var calls = Clients.SelectMany(client => Kinds.Select(kind => (Client: client, Kind: kind))).ToList();
        var successes = calls.ToDictionary(call => call, _ => 0);
        for (var round = 0; round < Rounds; round++)
        {
            calls.ForEach(call => Call(call.Client, call.Kind, () => successes[call]++));
            do
            {
                world.Agenda.Run(250);
            }
            while (book.Outstanding > 0);
        }

        return successes;
    }

    [GeneratedRegex(@"(?<step>start|link between|stalled disk of|on the disk of)((,| and| or)? (?<name>[a-z]+\d)( \(.*?\))?)+")]
    private static partial Regex Advice();
}
