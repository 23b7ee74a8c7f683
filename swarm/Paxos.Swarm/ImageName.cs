namespace Paxos.Swarm;

/// <summary>Parses and compares image references, which may have a tag, a digest, or only an image ID.</summary>
public static class ImageName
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

    /// <summary>The repository name, without tag, digest or Docker Hub prefix.</summary>
    public static string Repository(string image)
    {
        var name = WithoutDigest(image);
        name = Tag(image) is { } tag ? name[..^(tag.Length + 1)] : name;
        var prefix = DefaultPrefixes.FirstOrDefault(prefix => name.StartsWith(prefix, StringComparison.Ordinal));
        return name[(prefix?.Length ?? 0)..];
    }

    /// <summary>
    /// Whether a running image is the desired one. Digests are compared only if the desired reference has one, because Docker and
    /// deployments add a digest to running images.
    /// </summary>
    public static bool IsSame(string running, string desired)
    {
        if (IsId(running) || IsId(desired))
        {
            return running == desired;
        }

        var digest = Digest(desired);
        return Repository(running) == Repository(desired)
            && (Tag(running) ?? DefaultTag) == (Tag(desired) ?? DefaultTag)
            && (digest is null || digest == Digest(running));
    }
}
