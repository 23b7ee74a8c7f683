using System.CommandLine;
using Paxos.Cli.CommandLine;
using Paxos.Cli.Commands;

namespace Paxos.Cli.Etcdctl.Snapshots;

/// <summary><c>snapshot save|status|copy</c>, and etcdctl's <c>snapshot restore</c>.</summary>
internal static class SnapshotCommand
{
    /// <param name="restore">What makes a data folder, if the program was called as etcdctl, from which scripts expect one.</param>
    public static Command Create(CommandBinder binder, Command? restore) =>
        new("snapshot", "Saves the store to a file, and checks such files.")
    {
        SnapshotSave.Create(binder),
        SnapshotStatus.Create(binder),
        SnapshotCopy.Create(binder.Offline),
        restore ?? new Signpost(
            "restore",
            "A running cluster takes no snapshot, so nothing was done. Start a new cluster with empty data folders, and give its "
            + "learners --restore-from FILE. On Swarm, run 'paxosctl swarm recover --snapshot FILE'. With etcd's flags, make each "
            + "member's folder by 'etcdutl snapshot restore FILE'. To leave out the users, see 'paxosctl snapshot copy --help'."),
    };
}
