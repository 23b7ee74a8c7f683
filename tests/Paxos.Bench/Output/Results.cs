using Paxos.Bench.Changing;
using Paxos.Bench.Growing;
using Paxos.Bench.Overload;
using Paxos.Bench.Rounds;
using Paxos.Bench.Stages;

namespace Paxos.Bench.Output;

/// <summary>All that was measured.</summary>
/// <param name="Machine">On what.</param>
/// <param name="Systems">The systems, in the order of the columns.</param>
internal sealed record Results(string Machine, IReadOnlyList<string> Systems)
{
    /// <summary>Which etcd and which client.</summary>
    public string Versions { get; set; } = string.Empty;

    /// <summary>The samples of each system, run by run.</summary>
    public IReadOnlyDictionary<Run, IReadOnlyDictionary<string, IReadOnlyList<Sample>>> Requests { get; set; } =
        new Dictionary<Run, IReadOnlyDictionary<string, IReadOnlyList<Sample>>>();

    /// <summary>The rates in short turns, by run and then by system.</summary>
    public IReadOnlyList<PairedResult> Paired { get; set; } = [];

    /// <summary>The curves, step by step.</summary>
    public IReadOnlyList<Point> Growth { get; set; } = [];

    /// <summary>By system, how long writes stood still at each kill of a leader, shortest first.</summary>
    public Dictionary<string, IReadOnlyList<TimeSpan>> Failovers { get; } = [];

    /// <summary>What changes of the acceptors cost; null if that was not measured.</summary>
    public ChangeResults? Acceptors { get; set; }

    /// <summary>What TLS, users and logins cost; null if that was not measured.</summary>
    public SecurityResults? Security { get; set; }

    /// <summary>By system, what many puts leave behind.</summary>
    public Dictionary<string, MemoryResult> Memory { get; } = [];

    /// <summary>What was measured under memory limits; null if nothing was.</summary>
    public OverloadResults? Overload { get; set; }

    /// <summary>The parts of a request alone.</summary>
    public IReadOnlyList<Stage> Stages { get; set; } = [];
}
