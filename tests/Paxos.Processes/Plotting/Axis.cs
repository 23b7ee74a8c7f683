using System.Globalization;

namespace Paxos.Processes.Plotting;

/// <summary>Where values stand on one side of a panel.</summary>
/// <param name="Marks">Places with what is written there.</param>
/// <param name="At">The place of a value.</param>
internal sealed record Axis(IReadOnlyList<(double Place, string Text)> Marks, Func<double, double> At)
{
    /// <summary>A logarithmic one, with a mark at each power of two that stands in it, or at each fourth one.</summary>
    public static Axis Doubling(IEnumerable<double> values, double from, double to)
    {
        var positive = values.Where(value => value > 0).DefaultIfEmpty(1).ToArray();
        var low = (int)Math.Floor(Math.Log2(positive.Min()));
        var high = (int)Math.Ceiling(Math.Log2(positive.Max()) + 0.01);
        var step = high - low > 6 ? 2 : 1;
        var marks = Enumerable.Range(low, high - low + 1).Where(power => (power - low) % step == 0).Select(power => Math.Pow(2, power));
        return new Axis([.. marks.Select(mark => (At(mark), mark.ToString("#,0.###", CultureInfo.InvariantCulture)))], At);

        double At(double value) => from + ((to - from) * (Math.Log2(Math.Max(value, Math.Pow(2, low))) - low) / (high - low));
    }

    /// <summary>One of named steps, each in the middle of an equal share; their values are 0, 1 and so on.</summary>
    public static Axis Of(IReadOnlyList<string> steps, double from, double to)
    {
        return new Axis([.. steps.Select((step, index) => (At(index), step))], At);

        double At(double value) => from + ((to - from) * (value + 0.5) / steps.Count);
    }
}
