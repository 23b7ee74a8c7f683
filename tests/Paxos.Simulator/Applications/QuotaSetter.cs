using System.Text;
using Paxos.Primitives;
using Paxos.Serving.Messages;
using Paxos.Simulator.Faults;
using Paxos.Store;

namespace Paxos.Simulator.Applications;

/// <summary>An administrator at each client node who sets, changes and removes quotas under the applications.</summary>
internal sealed class QuotaSetter(World world, WorkloadRates rates, RequestBook book)
{
    // They are nested, and lie around the keys of the applications.
    private static readonly string[] Prefixes = ["k", "key", "key1", "key2", "kez", "values/"];

    private readonly long thinkMilliseconds = world.Random.Next(100, 1_000);

    /// <summary>Whether the administrators have stopped.</summary>
    public bool IsOver { get; set; }

    /// <summary>Lets the administrators begin.</summary>
    public void Begin()
    {
        foreach (var client in world.Topology.NamesOf(Role.Client))
        {
            PlanNext(world.Find(client)!);
        }
    }

    private void PlanNext(SimulatedProcess client) =>
        world.Agenda.After(1 + FaultRates.Exponential(world.Random, thinkMilliseconds), () => Send(client));

    private void Send(SimulatedProcess client)
    {
        if (IsOver || book.Entries.Count >= rates.OperationsMax)
        {
            return;
        }

        if (!client.IsUp)
        {
            PlanNext(client);
            return;
        }

        // The stamp makes the bytes of this request unlike those of any other.
        var random = world.Random;
        var caller = new Caller(CallerKind.Name, AccessTable.Root) { Stamp = book.Entries.Count };
        var prefix = Encoding.Latin1.GetBytes(Prefixes[random.Next(0, Prefixes.Length - 1)]);
        var change = new SetQuotaOperation(new(prefix, random.Chance(0.3) ? 0 : random.Next(200, prefix[0] == 'v' ? 20_000 : 1_100)));
        book.Send(client, caller, change, RequestKind.Write, deadlineMilliseconds: 2_000, _ => PlanNext(client));
    }
}
