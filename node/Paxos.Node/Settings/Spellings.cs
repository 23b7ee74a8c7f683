using System.Globalization;

namespace Paxos.Node.Settings;

/// <summary>Normalizes numbers and booleans as YAML and templating tools write them.</summary>
internal static class Spellings
{
    /// <summary>
    /// Converts an integer written like <c>1e+06</c>, as Helm prints large ones, to plain digits. Other text is returned unchanged.
    /// </summary>
    public static string ToWholeNumber(string text) => text.AsSpan().ContainsAny(".eE")
        && decimal.TryParse(text, NumberStyles.Float, CultureInfo.InvariantCulture, out var number) && decimal.IsInteger(number)
            ? number.ToString("0", CultureInfo.InvariantCulture)
            : text;

    /// <summary>Converts a YAML 1.1 boolean to "true" or "false". Other text is returned unchanged.</summary>
    public static string ToBoolean(string text) => text.ToLowerInvariant() switch
    {
        "true" or "y" or "yes" or "on" => "true",
        "false" or "n" or "no" or "off" => "false",
        _ => text,
    };
}
