using System.Globalization;

namespace Paxos.Node.Settings;

/// <summary>Normalizes numbers and booleans as YAML and templating tools write them.</summary>
internal static class Spellings
{
    /// <summary>The digits of a whole number with a point or an exponent, as Helm prints large ones; else the text.</summary>
    public static string ToWholeNumber(string text) => text.AsSpan().ContainsAny(".eE")
        && decimal.TryParse(text, NumberStyles.Float, CultureInfo.InvariantCulture, out var number) && decimal.IsInteger(number)
            ? number.ToString("0", CultureInfo.InvariantCulture)
            : text;

    /// <summary>"true" or "false" for the words that YAML 1.1 has for them; else the text.</summary>
    public static string ToBoolean(string text) => text.ToLowerInvariant() switch
    {
        "true" or "y" or "yes" or "on" => "true",
        "false" or "n" or "no" or "off" => "false",
        _ => text,
    };
}
