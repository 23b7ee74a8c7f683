using System.Globalization;
using System.Text;

namespace Paxos.Processes.Plotting;

/// <summary>A picture (SVG) of panels, two or three in a row. Scales double from mark to mark, so that equal ratios look equal.</summary>
internal sealed class Plot(IReadOnlyList<Panel> panels)
{
    private const int PanelWidth = 420;
    private const int PanelHeight = 300;
    private const int Margin = 60;
    private const string Halo = "paint-order='stroke' stroke='white' stroke-width='4'";
    private static readonly string[] Colours = ["#8a8f98", "#0b6bcb", "#e07b00", "#2a9d4a", "#9b4dca", "#c2255c"];

    private readonly StringBuilder text = new();

    private int Columns => panels.Count == 3 ? 3 : 2;

    /// <summary>Draws it.</summary>
    public string Draw()
    {
        var width = Columns * PanelWidth;
        var height = (panels.Count + Columns - 1) / Columns * PanelHeight;
        Add($"<svg xmlns='http://www.w3.org/2000/svg' viewBox='0 0 {width} {height}' font-family='sans-serif' font-size='12'>");
        Add($"<rect width='{width}' height='{height}' fill='white'/>");
        foreach (var (index, panel) in panels.Index())
        {
            DrawPanel(index % Columns, index / Columns, panel);
        }

        Add($"</svg>");
        return text.ToString();
    }

    private void DrawPanel(int column, int row, Panel panel)
    {
        var left = (column * PanelWidth) + Margin;
        var top = (row * PanelHeight) + (Margin / 2);
        var right = ((column + 1) * PanelWidth) - 20;
        var bottom = ((row + 1) * PanelHeight) - (Margin / 2);
        var all = panel.Lines.SelectMany(line => line.Points).ToArray();
        var across = panel.Steps is { } steps ? Axis.Of(steps, left, right) : Axis.Doubling(all.Select(point => point.X), left, right);
        var up = Axis.Doubling(all.Select(point => point.Y), bottom, top);
        Add($"<text x='{left}' y='{top - 10}' font-weight='bold'>{panel.Title}</text>");
        foreach (var (place, mark) in across.Marks)
        {
            Add($"<path d='M{place:0.#} {top}V{bottom}' stroke='#eee'/>");
            Add($"<text x='{place:0.#}' y='{bottom + 15}' text-anchor='middle'>{mark}</text>");
        }

        foreach (var (place, mark) in up.Marks)
        {
            Add($"<path d='M{left} {place:0.#}H{right}' stroke='#eee'/>");
            Add($"<text x='{left - 6}' y='{place + 4:0.#}' text-anchor='end'>{mark}</text>");
        }

        foreach (var (name, line) in panel.Lines)
        {
            var points = string.Join(' ', line.Select(point => Text($"{across.At(point.X):0.#},{up.At(point.Y):0.#}")));
            Add($"<polyline points='{points}' fill='none' stroke='{ColourOf(name)}' stroke-width='2'/>");
            foreach (var (x, y) in line)
            {
                Add($"<circle cx='{across.At(x):0.#}' cy='{up.At(y):0.#}' r='4' fill='{ColourOf(name)}'/>");
            }
        }

        // Above the lines, and white around, so that they can be read where a line passes.
        foreach (var (index, (name, _)) in panel.Lines.Index())
        {
            Add($"<text x='{left + 8}' y='{top + 16 + (15 * index)}' fill='{ColourOf(name)}' {Halo}>{name}</text>");
        }
    }

    // A line keeps its colour in a panel that lacks another line.
    private string ColourOf(string name) =>
        Colours[panels.SelectMany(panel => panel.Lines, (_, line) => line.Name).Distinct().ToList().IndexOf(name) % Colours.Length];

    private void Add(FormattableString line) => text.AppendLine(Text(line));

    private static string Text(FormattableString formatted) => formatted.ToString(CultureInfo.InvariantCulture);
}
