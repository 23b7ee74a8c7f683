namespace Paxos.Node.Settings.Etcd;

/// <summary>The text of <c>paxos-node etcd --help</c>.</summary>
internal static class EtcdHelpText
{
    private const int FlagsPerLine = 3;

    public static string Write()
    {
        var text = new StringWriter { NewLine = "\n" };
        text.WriteLine("paxos-node etcd: a node with all four roles, started with etcd's flags. It cannot share a cluster with etcd.");
        text.WriteLine();
        text.WriteLine("Usage: paxos-node etcd [flags], or etcd [flags] through a link of that name");
        text.WriteLine();
        text.WriteLine("Each flag is also a variable (--data-dir: ETCD_DATA_DIR) and a key of the configuration file, with or without");
        text.WriteLine("'experimental-' as a prefix. Settings that etcd does not have are PAXOS_ variables; see 'paxos-node --help'.");
        WriteSection(text, "Honoured", EtcdFlagSupport.Honoured);
        WriteSection(text, "Accepted without effect", EtcdFlagSupport.NoEffect);
        WriteSection(text, "Refused where etcd would act on them", EtcdFlagSupport.Refused);
        return text.ToString();
    }

    private static void WriteSection(StringWriter text, string title, EtcdFlagSupport support)
    {
        text.WriteLine($"\n{title}:");
        foreach (var group in EtcdFlagTable.All.Where(flag => flag.Support == support).GroupBy(flag => flag.Note))
        {
            foreach (var line in group.Select(flag => $"--{flag.Name}={flag.Default}".TrimEnd('=')).Chunk(FlagsPerLine))
            {
                text.WriteLine($"  {string.Join("  ", line)}");
            }

            text.WriteLine($"      {group.Key}.");
        }
    }
}
