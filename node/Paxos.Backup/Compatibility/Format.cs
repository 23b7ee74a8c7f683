using System.Runtime.CompilerServices;
using Paxos.Backup.Storage;
using Paxos.Backup.Writing;
using Paxos.Protocol.Log;

namespace Paxos.Backup.Format;

public sealed partial record ArchiveAccess
{
    [Obsolete("Use the constructor with CaFile.")]
    [OverloadResolutionPriority(-1)]
    public ArchiveAccess(ArchiveLocation Location, string? KeyFile = null, string? Credentials = null)
        : this(Location, KeyFile, Credentials, CaFile: null)
    {
    }

    [Obsolete("Use the properties.")]
    [OverloadResolutionPriority(-1)]
    public void Deconstruct(out ArchiveLocation Location, out string? KeyFile, out string? Credentials)
    {
        Location = this.Location;
        KeyFile = this.KeyFile;
        Credentials = this.Credentials;
    }
}

public sealed partial class Archive
{
    [Obsolete("Use Of(HistoryId). This gives only the first timeline of the cluster.")]
    [OverloadResolutionPriority(-1)]
    public ClusterArchive Of(ulong clusterId) => Of(new HistoryId(clusterId));
}

public sealed partial class ClusterArchive
{
    [Obsolete("Use Archive.Of.")]
    public ClusterArchive(Archive archive, ulong clusterId, string folder)
        : this(archive, new HistoryId(clusterId)) => this.folder = folder;

    [Obsolete("Use Retention, which also deletes abandoned uploads.")]
    public IEnumerable<string> DeleteBefore(BaseName oldest, IReadOnlyList<BaseName> bases)
    {
        var checks = ListChecks().SkipLast(1).Where(check => check.To < oldest.Slot).Select(PathOf);
        foreach (var path in Retention.ListBefore(this, oldest.Slot, clockJumpsKept: int.MaxValue).Concat(checks))
        {
            archive.Delete(path);
            yield return path;
        }
    }
}

public sealed partial class ObjectCodec
{
    [Obsolete("Use the parameter name 'stored'.")]
    public byte[] Decode(string name, Span<byte> whole, bool unused = false) => Decode(name, whole);
}

public sealed partial record CheckName
{
    [Obsolete("Use the constructor with a CheckKind.")]
    [OverloadResolutionPriority(-1)]
    public CheckName(Slot From, Slot To, DateTimeOffset Date, bool IsGood)
        : this(From, To, Date, IsGood ? CheckKind.Good : CheckKind.Bad)
    {
    }

    [Obsolete("Use the properties.")]
    [OverloadResolutionPriority(-1)]
    public void Deconstruct(out Slot From, out Slot To, out DateTimeOffset Date, out bool IsGood)
    {
        From = this.From;
        To = this.To;
        Date = this.Date;
        IsGood = this.IsGood;
    }
}
