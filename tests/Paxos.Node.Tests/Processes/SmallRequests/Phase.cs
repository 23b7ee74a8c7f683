namespace Paxos.Node.Tests.Processes.SmallRequests;

/// <summary>How callers reach the nodes.</summary>
internal enum Transport
{
    /// <summary>By gRPC, with one connection to each client node for all of them.</summary>
    Streams,

    /// <summary>By gRPC, with a connection each.</summary>
    Grpc,

    /// <summary>By the JSON gateway, with a connection each; by gRPC what that lacks.</summary>
    Json,

    /// <summary>A third of them in each way.</summary>
    Any,
}

/// <summary>What the callers do for some seconds. It follows from the seed and its name, whatever ran before.</summary>
/// <param name="Name">That of a kind; <c>mix</c> for all that can be mixed; or <c>mix</c> and a number for a few of those.</param>
/// <param name="HasRudeCallers">Whether a tenth of the callers leave early, and a tenth never read.</param>
internal sealed record Phase(string Name, int Seed, IReadOnlyList<Kind> Kinds, Transport Transport, bool HasRudeCallers)
{
    /// <summary>Names the phases, with commas between them, in the place of a test's own.</summary>
    public const string Variable = "PAXOS_PHASES";

    private const string Mix = "mix";
    private const int UsualCallers = 1_000;

    public int Callers { get; init; } = UsualCallers;

    /// <summary>Its name with all choices, as <see cref="Parse"/> takes it.</summary>
    public override string ToString() =>
        $"{Name}:{Transport}:{(HasRudeCallers ? "rude" : "polite")}{(Callers == UsualCallers ? "" : $":{Callers}")}".ToLowerInvariant();

    /// <param name="text">
    /// A name, and after colons optionally a transport, <c>rude</c> or <c>polite</c>, and a number of callers. The seed draws the rest.
    /// </param>
    public static Phase Parse(string text, int seed)
    {
        var words = text.Split(':');
        var name = words[0];

        // A string's own hash code differs between processes.
        var own = name.Aggregate(seed, (hash, letter) => unchecked((hash * 31) + letter));
        var random = new Random(own);
        var phase = new Phase(name, own, DrawKinds(name, random), (Transport)random.Next(4), HasRudeCallers: random.Next(3) == 0);
        return words.Skip(1).Aggregate(phase, (chosen, word) => word switch
        {
            "rude" or "polite" => chosen with { HasRudeCallers = word == "rude" },
            _ when int.TryParse(word, out var callers) => chosen with { Callers = callers },
            _ => chosen with { Transport = Enum.Parse<Transport>(word, ignoreCase: true) },
        });
    }

    /// <summary>Deals the kinds into so many hands, so that all hands together have each one. A hand ends with two mixes.</summary>
    public static IReadOnlyList<string> Deal(int seed, int hand, int hands)
    {
        var names = Kind.All.Select(kind => kind.Name).ToArray();
        new Random(seed).Shuffle(names);
        return [.. names.Where((_, index) => index % hands == hand), $"{Mix}{hand}", Mix];
    }

    private static Kind[] DrawKinds(string name, Random random)
    {
        if (!name.StartsWith(Mix, StringComparison.Ordinal))
        {
            return Kind.All.Where(kind => kind.Name == name).ToArray() is [_] found
                ? found
                : throw new FormatException($"'{name}' is no phase. Name {Mix}, or {string.Join(", ", Kind.All.Select(it => it.Name))}.");
        }

        var kinds = Kind.All.Where(kind => kind.Consumes == Parts.None).ToArray();
        random.Shuffle(kinds);
        return name == Mix ? kinds : kinds[..random.Next(2, 8)];
    }
}
