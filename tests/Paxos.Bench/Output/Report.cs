using Paxos.Bench.Goals;
using Paxos.Processes.Plotting;

namespace Paxos.Bench.Output;

/// <summary>What one part has measured.</summary>
/// <param name="Samples">Every sample, for programs.</param>
internal sealed record Report(object Samples, params IReadOnlyList<Table> Tables)
{
    /// <summary>The panels of its picture; none if it has no picture.</summary>
    public IReadOnlyList<Panel> Panels { get; init; } = [];

    /// <summary>The README's figures, if they are this part's.</summary>
    public Headline? Headline { get; init; }

    /// <summary>What is held against goals.</summary>
    public IReadOnlyList<Figure> Figures { get; init; } = Samples as IReadOnlyList<Figure> ?? [];

    public IEnumerable<Figure> Missed => Figures.Where(figure => !figure.IsMet);
}
