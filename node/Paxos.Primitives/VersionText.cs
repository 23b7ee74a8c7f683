namespace Paxos.Primitives;

/// <summary>Reads the versions of programs, of images and of clusters.</summary>
public static class VersionText
{
    /// <summary>
    /// The major and the minor number, which alone decide what a program can do: 0.8 for <c>0.8.1-rc.1</c>. Null if the text is no version,
    /// such as the tag <c>latest</c>.
    /// </summary>
    public static Version? ParseMinor(string? text) =>
        Version.TryParse(text?.Split('-', '+')[0], out var version) ? new(version.Major, version.Minor) : null;
}
