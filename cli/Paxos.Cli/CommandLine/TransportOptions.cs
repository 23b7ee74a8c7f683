using System.CommandLine;
using Paxos.Administration.Failures;
using Paxos.Administration.Security;

namespace Paxos.Cli.CommandLine;

/// <summary>etcdctl's rarely needed global options. The manual lists them, and the help of each command does not.</summary>
internal sealed class TransportOptions
{
    private readonly Option<TimeSpan?> dialTimeout = TypedOptions.DurationOrZero("--dial-timeout", "");
    private readonly Option<TimeSpan?> pingDelay = TypedOptions.DurationOrZero("--keepalive-time", "");
    private readonly Option<TimeSpan?> pingTimeout = TypedOptions.DurationOrZero("--keepalive-timeout", "");
    private readonly Option<int?> requestBytes = TypedOptions.OptionalNumber("--max-request-bytes", "", 0, int.MaxValue);
    private readonly Option<int?> responseBytes = TypedOptions.OptionalNumber("--max-recv-bytes", "", 0, int.MaxValue);
    private readonly Option<string?> discovery = new("--discovery-srv");

    public TransportOptions()
    {
        All =
        [
            dialTimeout, pingDelay, pingTimeout, requestBytes, responseBytes, Debug, Hexadecimal,
            discovery, new Option<string?>("--discovery-srv-name"), new Option<bool>("--insecure-discovery"),
        ];
        foreach (var option in All)
        {
            option.Hidden = true;
        }
    }

    public Option<bool> Debug { get; } = new("--debug");

    /// <summary>Accepts <c>--hex</c> before the command name. Commands that print keys also declare it as their own option.</summary>
    public Option<bool> Hexadecimal { get; } = new("--hex");

    public IReadOnlyList<Option> All { get; }

    /// <summary>Copies these options into the settings. As in etcdctl, 0 selects the default.</summary>
    public ClientSettings Apply(OptionValues values, ClientSettings settings) => values.Text(discovery) is { } domain
        ? throw CommandFailure.Usage(
            $"{values.SourceOf(discovery)} is '{domain}', but SRV records are not supported. Name the hosts with --endpoints.")
        : settings with
        {
            DialTimeout = NullIfZero(values.Value(dialTimeout)),
            KeepAliveTime = NullIfZero(values.Value(pingDelay)),
            KeepAliveTimeout = NullIfZero(values.Value(pingTimeout)),
            RequestBytesMax = NullIfZero(values.Value(requestBytes)),
            ResponseBytesMax = NullIfZero(values.Value(responseBytes)),
        };

    private static T? NullIfZero<T>(T? value)
        where T : struct => value.Equals(default(T)) ? null : value;
}
