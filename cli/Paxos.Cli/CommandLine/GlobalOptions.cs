using System.CommandLine;
using Paxos.Administration.Connections;
using Paxos.Cli.Output;

namespace Paxos.Cli.CommandLine;

/// <summary>Options of every command.</summary>
internal sealed class GlobalOptions
{
    /// <summary>The environment variable that replaces <c>--endpoints</c>.</summary>
    public const string EndpointsVariable = "PAXOS_ENDPOINTS";

    /// <summary>The one option whose values add up if it is repeated.</summary>
    public const string EndpointsName = "--endpoints";

    public Option<string?> Endpoints { get; } = new(EndpointsName)
    {
        Description = $"Client nodes to try, in this order. [{EndpointsVariable}; default: {string.Join(',', Endpoint.Defaults)}]",
        HelpName = "HOST:PORT,…",
    };

    /// <summary><c>-o</c>, which etcdctl calls <c>-w</c>. Its default depends on the command.</summary>
    public Option<OutputFormat?> Output { get; } = TypedOptions.OptionalChoice<OutputFormat>(
        "--output",
        ["-o", "-w", "--write-out"],
        "FORMAT",
        "table, wide, json or yaml; etcdctl's commands: simple, table, json, fields or protobuf.");

    /// <summary><c>--timeout</c>. Its default depends on the command.</summary>
    public Option<TimeSpan?> Timeout { get; } = TypedOptions.Duration(
        "--timeout", "How long one request may take, such as 500ms, 5s or 1m30s. [default: 5s; local: 60s]");

    public SecurityOptions Security { get; } = SecurityOptions.Global();

    public TransportOptions Transport { get; } = new();

    public GlobalOptions()
    {
        foreach (var option in All)
        {
            option.Recursive = true;
        }

        // This is etcdctl's name for it.
        Timeout.Aliases.Add("--command-timeout");
    }

    public IReadOnlyList<Option> All => [Endpoints, Output, Timeout, .. Security.All, .. Transport.All];
}
