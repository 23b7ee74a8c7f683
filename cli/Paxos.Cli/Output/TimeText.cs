using System.Globalization;

namespace Paxos.Cli.Output;

/// <summary>Times that nodes report, in UTC and to the millisecond.</summary>
internal static class TimeText
{
    public static string Of(long unixMilliseconds) =>
        DateTimeOffset.FromUnixTimeMilliseconds(unixMilliseconds).ToString("yyyy-MM-dd'T'HH:mm:ss.fff'Z'", CultureInfo.InvariantCulture);
}
