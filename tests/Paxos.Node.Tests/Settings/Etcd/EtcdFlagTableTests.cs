using Paxos.Node.Settings.Etcd;

namespace Paxos.Node.Tests.Settings.Etcd;

public sealed class EtcdFlagTableTests
{
    [Fact]
    public void The_page_ends_with_the_table()
    {
        var rows = EtcdFlagTable.All.GroupBy(flag => (flag.Support, flag.Note)).Select(group =>
        {
            var names = group.Select(flag => $"`{$"--{flag.Name}={flag.Default}".TrimEnd('=')}`");
            var support = group.Key.Support == EtcdFlagSupport.NoEffect ? "no effect" : $"{group.Key.Support}".ToLowerInvariant();
            return new[] { string.Join(", ", names), support, group.Key.Note };
        });

        GeneratedPage.Check("etcd-command-line.md", GeneratedPage.Table(["flags", "here", "notes"], rows));
    }

    [Fact]
    public void Help_names_every_flag_once()
    {
        var listed = EtcdHelpText.Write().Split('\n').Where(line => line.StartsWith("  --", StringComparison.Ordinal))
            .SelectMany(line => line.Split("  --")[1..]).Select(word => word.Split('=')[0]);

        Assert.Equal(EtcdFlagTable.All.Select(flag => flag.Name).Distinct(), listed);
    }
}
