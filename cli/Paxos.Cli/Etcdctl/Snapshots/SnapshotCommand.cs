using System.CommandLine;
using Paxos.Cli.CommandLine;
using Paxos.Cli.Commands;
using Paxos.Cli.Etcdutl;

namespace Paxos.Cli.Etcdctl.Snapshots;

/// <summary><c>snapshot save|status|copy</c>, and etcdctl's <c>snapshot restore</c>.</summary>
internal static class SnapshotCommand
{
    /// <param name="isEtcdctl">Whether the program was called as etcdctl, from which scripts expect a data folder.</param>
    public static Command Create(CommandBinder binder, bool isEtcdctl) =>
        new("snapshot", "Saves the store to a file, and checks such files.")
    {
        SnapshotSave.Create(binder),
        SnapshotStatus.Create(binder),
        SnapshotCopy.Create(binder.Offline),
        isEtcdctl ? new FolderRestore().Create(binder.Offline) : new Signpost(
            "restore",
            "A running cluster takes no snapshot, so nothing was done. Start a new cluster with empty data folders, and give its "
            + "learners --restore-from FILE. On Swarm, run 'paxosctl swarm recover --snapshot FILE'. With etcd's flags, make each "
            + "member's folder by 'etcdutl snapshot restore FILE'. To leave out the users, see 'paxosctl snapshot copy --help'."),
    };
}
