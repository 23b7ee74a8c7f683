using Paxos.Administration.Reporting;
using Paxos.Cli.Commands;

namespace Paxos.Cli.Local;

/// <summary>
/// The commands that messages suggest for managing a local cluster: <c>run.sh</c> in a source checkout, otherwise <c>paxosctl local</c>.
/// </summary>
/// <param name="directory">The cluster's folder, as the user gave it.</param>
internal sealed class LocalHints(string directory)
{
    private const string Script = "run.sh";

    private string DirectoryOption => directory == DefaultDirectory.InWorkingFolder ? "" : $" --directory {ShellWord.Quote(directory)}";

    public string Status => $"{ShellCommands.Program} local status{DirectoryOption}";

    public string Up => File.Exists(Script) ? $"./{Script}{DirectoryOption}" : $"{ShellCommands.Program} local up{DirectoryOption}";

    public string Down =>
        File.Exists(Script) ? $"./{Script} stop{DirectoryOption}" : $"{ShellCommands.Program} local down{DirectoryOption}";
}
