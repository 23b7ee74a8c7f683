namespace Paxos.Swarm;

/// <summary>Parses and compares image references, which may have a tag, a digest, or only an image ID.</summary>
internal static class ImageName
{
    private const string IdPrefix = "sha256:";
    private const string DefaultTag = "latest";

    /// <summary>Prefixes that Docker adds to names without a registry.</summary>
    private static readonly string[] DefaultPrefixes = ["docker.io/library/", "index.docker.io/library/", "docker.io/", "index.docker.io/"];

    public static bool IsId(string image) => image.StartsWith(IdPrefix, StringComparison.Ordinal);

    /// <summary>Whether the name always means the same build.</summary>
    public static bool IsPinned(string image) => IsId(image) || Digest(image) is not null;

    public static string? Digest(string image) => image.Split('@') is [_, var digest] ? digest : null;

    public static string WithoutDigest(string image) => image.Split('@')[0];

    public static string? Tag(string image)
    {
        var name = WithoutDigest(image);
        var colon = name.LastIndexOf(':');

        // A colon before a slash belongs to a registry's port.
        return colon > name.LastIndexOf('/') && !IsId(image) ? name[(colon + 1)..] : null;
    }

    /// <summary>The name without its tag, as people write it.</summary>
    public static string Repository(string image)
    {
        var name = WithoutDigest(image);
        name = Tag(image) is { } tag ? name[..^(tag.Length + 1)] : name;
        var prefix = DefaultPrefixes.FirstOrDefault(prefix => name.StartsWith(prefix, StringComparison.Ordinal));
        return name[(prefix?.Length ?? 0)..];
    }

    /// <summary>
    /// Whether a running image is the desired one. A digest counts only where it is desired, because Docker and deployments add one.
    /// </summary>
    public static bool IsSame(string running, string wanted)
    {
        if (IsId(running) || IsId(wanted))
        {
            return running == wanted;
        }

        var digest = Digest(wanted);
        return Repository(running) == Repository(wanted)
            && (Tag(running) ?? DefaultTag) == (Tag(wanted) ?? DefaultTag)
            && (digest is null || digest == Digest(running));
    }
}
