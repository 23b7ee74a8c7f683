namespace Paxos.Node.Tests.Disk;

/// <summary>An empty folder that is gone after the test.</summary>
internal sealed class ScratchFolder : IDisposable
{
    // Not named "paxos": in a container, another test's node would take a disk that is mounted here for its unused volume.
    public string Path { get; } = Directory.CreateTempSubdirectory("scratch-").FullName;

    public string Sub(string name) => System.IO.Path.Combine(Path, name);

    public void Dispose() => Directory.Delete(Path, recursive: true);
}
