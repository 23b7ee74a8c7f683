using Paxos.Backup.Storage;
using Paxos.Node.Tests.Disk;

namespace Paxos.Node.Tests.Archiving;

public sealed class FolderListingTests
{
    [Fact]
    public void A_folder_with_more_names_than_a_page_lists_each_once_and_in_order()
    {
        using var folder = new ScratchFolder();
        using var store = new FolderStore(folder.Path);
        var names = Enumerable.Range(0, 10_050).Select(number => $"{number:D6}").ToList();
        names.ForEach(name => File.WriteAllBytes(folder.Sub(name), []));
        Directory.CreateDirectory(folder.Sub("z"));

        Assert.Equal([.. names, "z/"], store.List(""));
        Assert.Equal([.. names[51..], "z/"], store.List("", after: names[50]));
    }
}
