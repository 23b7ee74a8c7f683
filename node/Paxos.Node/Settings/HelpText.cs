namespace Paxos.Node.Settings;

/// <summary>The text of <c>--help</c>; its settings come from <see cref="SettingTable"/>.</summary>
internal static class HelpText
{
    public static string Write()
    {
        var text = new StringWriter { NewLine = "\n" };
        text.WriteLine("paxos-node: one node of a strongly consistent store replicated by Multi-Paxos.");
        text.WriteLine();
        text.WriteLine("Usage: paxos-node --name NAME --role ROLE[,ROLE…] --acceptors NAME=HOST:PORT,… [settings]");
        text.WriteLine("       paxos-node etcd [etcd's flags]; see 'paxos-node etcd --help'");
        text.WriteLine();
        text.WriteLine("A setting can be given on the command line, as an environment variable, or in a YAML file;");
        text.WriteLine("the first of these that has it wins.");
        text.WriteLine();
        foreach (var setting in SettingTable.All)
        {
            WriteSetting(text, setting);
        }

        text.WriteLine("  --check-live    Checks whether the local node with the same settings is alive (/healthz): exit code");
        text.WriteLine("                  0 yes, 1 no, with the reason. For a container's health check.");
        text.WriteLine("  --check-ready   The same with /readyz: whether it can do its role's work.");
        text.WriteLine(
            "  --verify-archive  Verifies the archive of these settings, as 'paxosctl backup verify' does, and exits: 0 if intact.");
        text.WriteLine("  --dial-stdio    With HOST:PORT, joins standard input and output to that port. For 'paxosctl swarm'.");
        text.WriteLine("  --help          Prints this text.");
        text.WriteLine("  --version       Prints the version.");
        text.WriteLine();
        text.WriteLine("Exit codes: 0 stopped on request, 1 failed, for example out of disk space, descriptors or memory (restart it once");
        text.WriteLine("that is fixed), 2 invalid settings or data folder, 70 the node detected a bug and stopped to protect the data,");
        text.WriteLine("86 its disk failed and must be replaced. The last line on standard error says why.");
        return text.ToString();
    }

    private static void WriteSetting(StringWriter text, Setting setting)
    {
        text.WriteLine($"  {setting.OptionName} <{setting.Unit}>");
        text.WriteLine($"      {setting.Help}.");
        text.WriteLine($"      Must be {setting.Rule.Requirement}{(setting.IsList ? "; several with commas between them" : "")}.");
        var fallback = setting.DefaultText ?? setting.Default;
        var names = setting.IsInFile ? $"{setting.EnvironmentName}, {setting.FileKey}" : setting.EnvironmentName;
        text.WriteLine($"      {(fallback is null ? "No default" : $"Default: {fallback}")}. Also: {names}.");
        text.WriteLine();
    }
}
