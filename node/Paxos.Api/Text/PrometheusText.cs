using System.Globalization;
using System.Text;

namespace Paxos.Api.Text;

/// <summary>
/// Writes Prometheus' text exposition format 0.0.4: for each metric a HELP and a TYPE line, then its samples. A client library would keep
/// its own registry, a second copy of the status.
/// </summary>
public sealed class PrometheusText
{
    /// <summary>The media type of the text.</summary>
    public const string ContentType = "text/plain; version=0.0.4; charset=utf-8";

    private readonly StringBuilder text = new();
    private string family = "";

    /// <summary>Starts a metric that can go up and down; its samples follow.</summary>
    public PrometheusText Gauge(string name, string help) => Family(name, "gauge", help);

    /// <summary>Starts a metric that only grows while the process runs; its samples follow.</summary>
    public PrometheusText Counter(string name, string help) => Family(name, "counter", help);

    /// <summary>A metric that can go up and down, with one sample without labels.</summary>
    public PrometheusText Gauge(string name, string help, double value) => Gauge(name, help).Sample(value);

    /// <summary>A metric that only grows while the process runs, with one sample without labels.</summary>
    public PrometheusText Counter(string name, string help, double value) => Counter(name, help).Sample(value);

    /// <summary>Adds a sample to the metric that was started last.</summary>
    public PrometheusText Sample(double value, params ReadOnlySpan<(string Name, string Value)> labels) => Line("", value, labels);

    /// <summary>Starts a histogram; its <see cref="Samples"/> follow.</summary>
    public PrometheusText Histogram(string name, string help) => Family(name, "histogram", help);

    /// <summary>Adds buckets, sum and count to the histogram that was started last.</summary>
    /// <param name="histogram">For each bound, and last for infinity, the number of durations up to it; and the sum of all.</param>
    public void Samples(
        ((double Seconds, long Count)[] Buckets, TimeSpan Sum) histogram, params ReadOnlySpan<(string Name, string Value)> labels)
    {
        foreach (var (seconds, count) in histogram.Buckets)
        {
            Line("_bucket", count, [.. labels, ("le", Format(seconds))]);
        }

        Line("_sum", histogram.Sum.TotalSeconds, labels).Line("_count", histogram.Buckets[^1].Count, labels);
    }

    /// <summary>Adds a sample for each state: 1 for the current one, 0 for the others.</summary>
    public void StateSet<TState>(string label, IEnumerable<TState> states, TState current)
    {
        foreach (var state in states)
        {
            Sample(Equals(state, current) ? 1 : 0, (label, $"{state}"));
        }
    }

    /// <summary>All that was written.</summary>
    public override string ToString() => text.ToString();

    private static string Format(double value) => value switch
    {
        double.PositiveInfinity => "+Inf",
        double.NegativeInfinity => "-Inf",
        double.NaN => "NaN",
        _ => value.ToString("R", CultureInfo.InvariantCulture),
    };

    private PrometheusText Line(string suffix, double value, ReadOnlySpan<(string Name, string Value)> labels)
    {
        text.Append(family).Append(suffix);
        for (var index = 0; index < labels.Length; index++)
        {
            text.Append(index == 0 ? '{' : ',').Append(labels[index].Name).Append("=\"");
            text.Append(Escape(labels[index].Value).Replace("\"", "\\\"")).Append('"');
        }

        text.Append(labels.Length == 0 ? " " : "} ").Append(Format(value)).Append('\n');
        return this;
    }

    private PrometheusText Family(string name, string type, string help)
    {
        family = name;
        text.Append("# HELP ").Append(name).Append(' ').Append(Escape(help));
        text.Append("\n# TYPE ").Append(name).Append(' ').Append(type).Append('\n');
        return this;
    }

    private static string Escape(string value) => value.Replace("\\", "\\\\").Replace("\n", "\\n");
}
