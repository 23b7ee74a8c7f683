using System.Diagnostics.CodeAnalysis;
using System.Globalization;
using System.Text.RegularExpressions;

namespace Paxos.Deployment;

/// <summary>
/// A quantity as in Kubernetes: a number with one of the suffixes m, k, M, G, T (powers of 1,000) or Ki, Mi, Gi, Ti (powers of 1,024).
/// </summary>
public sealed record Quantity
{
    public const string Pattern = "^[0-9]{1,12}(\\.[0-9]{1,9})?(m|k|M|G|T|Ki|Mi|Gi|Ti)?$";

    /// <summary>The pattern in words, as the end of "it must be …".</summary>
    public const string PatternText = "an amount such as 250m, 2, 512Mi or 10Gi";

    private static readonly Regex PatternRegex = TextPatterns.ToRegex(Pattern);

    private static readonly Dictionary<string, decimal> Units = new(StringComparer.Ordinal)
    {
        [""] = 1,
        ["m"] = 0.001m,
        ["k"] = 1e3m,
        ["M"] = 1e6m,
        ["G"] = 1e9m,
        ["T"] = 1e12m,
        ["Ki"] = 1L << 10,
        ["Mi"] = 1L << 20,
        ["Gi"] = 1L << 30,
        ["Ti"] = 1L << 40,
    };

    private Quantity(string text, decimal value)
    {
        Text = text;
        Value = value;
    }

    /// <summary>The original text.</summary>
    public string Text { get; }

    public decimal Value { get; }

    /// <summary>The value, rounded up.</summary>
    public long Whole => (long)decimal.Ceiling(Value);

    /// <exception cref="FormatException">The text does not match <see cref="Pattern"/>.</exception>
    public static Quantity Parse(string text) =>
        TryParse(text, out var quantity) ? quantity : throw new FormatException($"'{text}' is not {PatternText}.");

    public static bool TryParse(string text, [NotNullWhen(true)] out Quantity? quantity)
    {
        quantity = null;
        if (!PatternRegex.IsMatch(text))
        {
            return false;
        }

        // Kubernetes stores quantities in 64 bits.
        var suffix = text.TrimStart("0123456789.".ToCharArray());
        var number = decimal.Parse(text[..^suffix.Length], NumberStyles.AllowDecimalPoint, CultureInfo.InvariantCulture);
        var value = number * Units[suffix];
        if (value <= long.MaxValue)
        {
            quantity = new Quantity(text, value);
        }

        return quantity is not null;
    }

    public override string ToString() => Text;
}
