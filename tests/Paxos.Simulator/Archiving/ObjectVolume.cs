namespace Paxos.Simulator.Archiving;

/// <summary>The objects under one prefix or in one folder.</summary>
internal sealed class ObjectVolume
{
    private const int PageNames = 25;

    public List<string> Names { get; } = [];

    public Dictionary<string, byte[]> Contents { get; } = [];

    /// <summary>Lists page by page, each when it is needed.</summary>
    public static IEnumerable<string> List(string after, Func<string, List<string>> listPage)
    {
        for (var isFull = true; isFull;)
        {
            var page = listPage(after);
            isFull = page.Count == PageNames;
            foreach (var name in page)
            {
                after = name;
                yield return name;
            }
        }
    }

    public void Write(string name, byte[] content)
    {
        if (!Contents.ContainsKey(name))
        {
            Names.Insert(IndexAfter(name), name);
        }

        Contents[name] = content;
    }

    public void Delete(string name)
    {
        if (Contents.Remove(name))
        {
            Names.RemoveAt(IndexAfter(name) - 1);
        }
    }

    public List<string> ListPage(string folder, string after)
    {
        var page = new List<string>();
        while (page.Count < PageNames
            && Names.ElementAtOrDefault(IndexAfter(folder + after + (after.EndsWith('/') ? "~" : ""))) is { } next
            && next.StartsWith(folder, StringComparison.Ordinal))
        {
            after = next.IndexOf('/', folder.Length) is >= 0 and var slash ? next[folder.Length..(slash + 1)] : next[folder.Length..];
            page.Add(after);
        }

        return page;
    }

    private int IndexAfter(string name) => Names.BinarySearch(name, StringComparer.Ordinal) is var at && at >= 0 ? at + 1 : ~at;
}
