using System.CommandLine;
using Paxos.Administration.Failures;
using Paxos.Cli.Failures;

namespace Paxos.Cli.Etcdctl;

/// <summary>etcdctl's <c>--consistency</c>.</summary>
internal sealed class ConsistencyOption : Option<string?>
{
    public ConsistencyOption()
        : base("--consistency")
    {
        HelpName = "l|s";
        Description = "l: linearizable; s: serializable, from one node's state. [default: l]";
    }

    /// <exception cref="CommandFailure">The value is neither.</exception>
    public bool IsSerializable(ParseResult parsed) => parsed.GetValue(this) switch
    {
        null or "l" => false,
        "s" => true,
        var level => throw EtcdctlFailure.BadFeature($"unknown consistency flag \"{level}\""),
    };
}
