using System.Globalization;
using Paxos.Administration.Failures;
using Paxos.Deployment;
using Paxos.Store;

namespace Paxos.Cli.Inspecting;

/// <summary>Parses and formats sizes such as <c>256MiB</c>.</summary>
internal static class ByteSize
{
    private static readonly string[] Units = ["B", "KiB", "MiB", "GiB", "TiB"];

    /// <exception cref="CommandFailure">Usage: it is not a size, or out of range.</exception>
    public static long Parse(string text)
    {
        // Convert to a Kubernetes quantity, which has no "B" suffix. Reject the suffix "m", which would mean milli rather than mega.
        var quantity = text.Replace(" ", "", StringComparison.Ordinal).Replace("KB", "k", StringComparison.Ordinal);
        quantity = quantity.EndsWith('B') ? quantity[..^1] : quantity;
        return !quantity.EndsWith('m') && Quantity.TryParse(quantity, out var size) && size.Whole is > 0 and <= PrefixQuota.LimitMax
            ? size.Whole
            : throw CommandFailure.Usage(
                $"SIZE must be from 1 byte to 1024TiB, such as 256MiB, 2GiB or 500MB. It is '{text}'. 'quota remove' removes a quota.");
    }

    public static string Format(double bytes)
    {
        var unit = (int)Math.Clamp(Math.Log(Math.Max(1, bytes), 1_024), 0, Units.Length - 1);
        var amount = bytes / Math.Pow(1_024, unit);
        return $"{amount.ToString(unit == 0 || amount >= 100 ? "0" : "0.0", CultureInfo.InvariantCulture)} {Units[unit]}";
    }
}
