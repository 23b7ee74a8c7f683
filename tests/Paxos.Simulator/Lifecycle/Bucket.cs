using Paxos.Backup.Format;
using Paxos.Backup.Storage;
using Paxos.Simulator.Archiving;

namespace Paxos.Simulator.Lifecycle;

/// <summary>The object store, with a prefix for each archive. A node's call may fail before or after its effect.</summary>
internal sealed class Bucket(Region region)
{
    private readonly Dictionary<string, ObjectVolume> prefixes = [];

    public bool IsCutOff { get; set; }

    public static ArchiveAccess AccessTo(string prefix) => new(new ArchiveLocation("bucket", prefix));

    /// <param name="isNode">False for the owner, who meets no faults.</param>
    public Archive Open(string prefix, IReadOnlyList<int> keys, bool isNode)
    {
        prefixes.TryAdd(prefix, new ObjectVolume());
        var lines = new ArchiveKeys([.. keys.Select(key => key == 0 ? null : Enumerable.Repeat((byte)key, 32).ToArray())]);
        return new Archive(new Connection(region, prefixes[prefix], isNode), lines, $"{AccessTo(prefix).Location}", CancellationToken.None);
    }

    private sealed class Connection(Region region, ObjectVolume volume, bool isNode) : IObjectStore
    {
        public bool IsFolder => false;

        public bool IsThreadSafe => false;

        public void Write(string name, ArraySegment<byte> content)
        {
            Reach().Write(name, [.. content]);
            region.Scenario.Trace.Note(region.Agenda.Now, TraceKind.Disk, default, default, [], name);
            Reach();
        }

        public byte[]? Read(string name) => Reach().Contents.GetValueOrDefault(name)?.ToArray();

        public IEnumerable<string> List(string folder, string after = "") => ObjectVolume.List(after, at => Reach().ListPage(folder, at));

        public void Delete(string name) => Reach().Delete(name);

        public void Dispose()
        {
        }

        private ObjectVolume Reach() => isNode && (region.Bucket.IsCutOff || region.Random.Chance(region.LossRate / 2))
            ? throw new BackupException("It does not respond.", new IOException())
            : volume;
    }
}
