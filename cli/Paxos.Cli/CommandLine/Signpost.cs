using System.CommandLine;
using Paxos.Administration.Failures;

namespace Paxos.Cli.CommandLine;

/// <summary>A command that people expect and paxosctl lacks. Whatever follows it on the command line, it fails with the way on.</summary>
internal sealed class Signpost : Command
{
    public Signpost(string name, string advice)
        : base(name, advice) => Hidden = true;

    public CommandFailure Refuse() => CommandFailure.Rejected(Description!);
}
