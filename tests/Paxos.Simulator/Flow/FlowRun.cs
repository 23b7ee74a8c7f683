using Paxos.Primitives;
using Paxos.Simulator.Running;

namespace Paxos.Simulator.Flow;

/// <summary>Flow control meets greedy, slow and vanishing callers: in a store that fills, a node's memory and a learner's time.</summary>
internal sealed class FlowRun(ulong seed, Trace trace) : ISeededRun
{
    public Prng Random { get; } = new(seed);

    public Agenda Agenda { get; } = new();

    public TimeSpan Now => TimeSpan.FromMilliseconds(Agenda.Now);

    public Counters Counters { get; } = new();

    public string Layout { get; private set; } = "";

    public int Operations => 0;

    public static void Expect(bool holds, string checker, Func<string> otherwise)
    {
        if (!holds)
        {
            throw new ViolationException(checker, otherwise());
        }
    }

    public void Run()
    {
        var store = new FillingStore(this);
        Layout = store.ToString();
        store.Run();
        new CrowdedNode(this).Run();
        new CostlyWrites(this).Run();
    }

    public void Note(string subject, string text) =>
        trace.Note(Agenda.Now, TraceKind.Event, new NodeId(subject, Role.Client), default, System.Text.Encoding.UTF8.GetBytes(text), text);

    public void RunUntil(string checker, string what, int seconds, Func<bool> holds)
    {
        for (var end = Agenda.Now + (seconds * 1_000); !holds(); Agenda.Run(100))
        {
            Expect(Agenda.Now < end, checker, () => $"not within {seconds} s: {what}.");
        }
    }
}
