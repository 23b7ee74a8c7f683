using System.IO.Enumeration;

namespace Paxos.Backup.Storage;

/// <summary>Sorted pages of a folder's names. A file system lists in no order, so each page takes a pass over the whole folder.</summary>
internal static class FolderListing
{
    private static readonly Comparer<string> Descending = Comparer<string>.Create((left, right) => string.CompareOrdinal(right, left));

    private static readonly EnumerationOptions Everything = new() { AttributesToSkip = 0, IgnoreInaccessible = false };

    /// <summary>
    /// The first names after a given one, in the format of <see cref="IObjectStore.List"/>. Only one page is held in memory.
    /// </summary>
    public static string[] ReadPage(string path, string after, int count)
    {
        var page = new PriorityQueue<string, string>(Descending);
        var candidates = new FileSystemEnumerable<string>(path, NameOf, Everything)
        {
            ShouldIncludePredicate = (ref entry) => BelongsInPage(entry.IsDirectory ? NameOf(ref entry) : entry.FileName),
        };
        foreach (var name in candidates)
        {
            page.Enqueue(name, name);
            if (page.Count > count)
            {
                page.Dequeue();
            }
        }

        string[] names = [.. page.UnorderedItems.Select(item => item.Element)];
        Array.Sort(names, StringComparer.Ordinal);
        return names;

        bool BelongsInPage(ReadOnlySpan<char> name) =>
            name.SequenceCompareTo(after) > 0 && (page.Count < count || name.SequenceCompareTo(page.Peek()) < 0);
    }

    private static string NameOf(ref FileSystemEntry entry) => entry.IsDirectory ? $"{entry.FileName}/" : entry.FileName.ToString();
}
