using Paxos.Processes;

namespace Paxos.Node.Tests.Released;

/// <summary>
/// The versions that users have, each with a folder beside this file: <c>data.tar.gz</c> has what its nodes wrote, <c>data.txt</c> what
/// was stored, and the last one's <c>interface.txt</c> what it offered. <c>PAXOS_RELEASE=0.3.0</c> writes those of a version that is about
/// to be released.
/// </summary>
internal static class ReleasedVersion
{
    private static readonly string? BeingReleased = Environment.GetEnvironmentVariable("PAXOS_RELEASE");

    /// <summary>All of them.</summary>
    public static TheoryData<string> All
    {
        get
        {
            if (BeingReleased is not null)
            {
                Directory.CreateDirectory(Path.Combine(Releases.Folder, BeingReleased));
            }

            return [.. Releases.Versions];
        }
    }

    /// <summary>Whether its files are to be written before they are read.</summary>
    public static bool IsBeingReleased(string version) => version == BeingReleased;

    /// <summary>A file of a version.</summary>
    public static string PathOf(string version, string file) => Path.Combine(Releases.Folder, version, file);
}
