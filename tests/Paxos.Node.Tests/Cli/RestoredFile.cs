using System.Text;
using Paxos.Backup.Etcd;
using Paxos.Backup.Format;
using Paxos.Backup.Origins;
using Paxos.Backup.Reading;
using Paxos.Serving.Messages;
using Paxos.Store;
using Paxos.Store.Engine;

namespace Paxos.Node.Tests.Cli;

/// <summary>What a learner loads from a snapshot file that its restore-from names.</summary>
internal sealed record RestoredFile(KeyValueStore Store, IReadOnlyList<string> Warnings)
{
    public IReadOnlyList<(string Key, KeyValue Pair)> Keys =>
        [.. Store.Snapshot().ListNewest().Select(it => it.Read()).Select(pair => (Encoding.UTF8.GetString(pair.Key.Span), pair))];

    public static RestoredFile Load(string path, RestoreLimits? limits = null)
    {
        var (location, point) = OriginSource.Parse(path);
        var source = new OriginSource(new ArchiveAccess(location, null, null, null), point, Bump: 0) { Limits = limits };
        var warnings = new List<string>();
        return new(source.Load(new LoadOrigin(null), _ => null, WorkProgress.None, warnings.Add, CancellationToken.None).Store, warnings);
    }
}
