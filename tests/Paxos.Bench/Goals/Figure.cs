using Paxos.Bench.Output;

namespace Paxos.Bench.Goals;

/// <summary>One measured number and the goal it is held against.</summary>
/// <param name="Name">What was measured.</param>
/// <param name="Value">The value.</param>
/// <param name="Unit">Its unit.</param>
/// <param name="AtLeast">The goal, if higher is better; otherwise null.</param>
/// <param name="AtMost">The goal, if lower is better; otherwise null.</param>
/// <param name="Details">Further observations, as text.</param>
internal sealed record Figure(
    string Name, double Value, string Unit, double? AtLeast = null, double? AtMost = null, string Details = "")
{
    /// <summary>Whether the goal is reached; a figure without one always is.</summary>
    public bool IsMet => !(Value < AtLeast) && !(Value > AtMost);

    /// <summary>The value with its unit, for people.</summary>
    public string Amount => (Value >= 100 ? Table.Text($"{Value:#,0} {Unit}") : Table.Text($"{Value:0.##} {Unit}")).TrimEnd();

    /// <summary>The goal, for people.</summary>
    public string Goal
    {
        get
        {
            if (AtLeast is { } least)
            {
                return Table.Text($"≥ {least:#,0.##} {Unit}").TrimEnd();
            }

            return AtMost is { } most ? Table.Text($"≤ {most:#,0.##} {Unit}").TrimEnd() : "";
        }
    }
}
