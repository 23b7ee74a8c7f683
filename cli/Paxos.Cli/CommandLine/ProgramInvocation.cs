namespace Paxos.Cli.CommandLine;

/// <summary>
/// The name that the program was called by. For <c>kubectl paxos</c> kubectl runs a program <c>kubectl-paxos</c> from the PATH: a link of
/// that name makes paxosctl a plugin, whose commands are those of <c>paxosctl operator</c>.
/// </summary>
internal sealed record ProgramInvocation(string FileName)
{
    public const string PluginFile = "kubectl-paxos";

    /// <summary>The program that kubectl runs to complete the plugin's command line.</summary>
    public const string PluginCompletionFile = "kubectl_complete-paxos";

    /// <summary>The hidden command that completion scripts call.</summary>
    public const string CompleteCommand = "__complete";

    private const string ProgramName = "paxosctl";
    private const string OperatorCommand = "operator";

    public bool IsPlugin => FileName is PluginFile or PluginCompletionFile;

    /// <summary>Whether the program was invoked as <c>etcdctl</c>, through a link.</summary>
    public bool IsEtcdctl => FileName == "etcdctl";

    /// <summary>Whether the program was invoked as <c>etcdutl</c>, which has commands of its own.</summary>
    public bool IsEtcdutl => FileName == "etcdutl";

    /// <summary>The command as a user types it.</summary>
    public string CommandName => this switch
    {
        { IsPlugin: true } => "kubectl paxos",
        { IsEtcdutl: true } => FileName,
        _ => ProgramName,
    };

    public static ProgramInvocation FromPath(string path) => new(Path.GetFileName(path));

    /// <summary>Makes the commands in a text begin with <c>kubectl paxos</c> or <c>etcdutl</c>, when run as one of them.</summary>
    /// <param name="program">The name of paxosctl in the text.</param>
    public string AdaptCommands(string text, string program = ProgramName) => IsPlugin || IsEtcdutl
        ? text.Replace(IsPlugin ? $"{program} {OperatorCommand}" : program, CommandName, StringComparison.Ordinal)
        : text;

    /// <summary>Converts a plugin's command line to one of paxosctl.</summary>
    public IReadOnlyList<string> ToPaxosctlArguments(IReadOnlyList<string> arguments) => !IsPlugin ? arguments : arguments switch
    {
        _ when FileName == PluginCompletionFile => [CompleteCommand, OperatorCommand, .. arguments.DefaultIfEmpty("")],
        ["--version" or "version"] => arguments,
        ["help", ..] => ["help", OperatorCommand, .. arguments.Skip(1)],
        [] => [OperatorCommand, "--help"],
        _ => [OperatorCommand, .. arguments],
    };
}
