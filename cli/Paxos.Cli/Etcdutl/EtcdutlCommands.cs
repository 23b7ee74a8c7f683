using System.CommandLine;
using Paxos.Administration.Failures;
using Paxos.Cli.CommandLine;
using Paxos.Cli.Commands;
using Paxos.Cli.Etcdctl.Snapshots;

namespace Paxos.Cli.Etcdutl;

/// <summary>The commands of the program when it is called through a link named <c>etcdutl</c>. None of them calls a cluster.</summary>
internal static class EtcdutlCommands
{
    public const string Description = "etcdutl works on snapshot files and on the data folders of paxos-node.";

    public static Command[] Create(CommandBinder offline) =>
    [
        new("snapshot", "Checks a snapshot, or makes a data folder from it.")
        {
            new FolderRestore().Create(offline), SnapshotStatus.Create(offline),
        },
        CreateDefrag(offline),
    ];

    // Init containers and cron jobs run it before etcd starts, and would stop at an unknown command.
    private static Command CreateDefrag(CommandBinder offline)
    {
        var data = new Option<string>("--data-dir") { Description = "The data folder.", HelpName = "FOLDER", Required = true };
        var command = new EtcdctlCommand("defrag", "Changes nothing: the node frees space by compaction.") { data };
        return offline.Bind(command, (parsed, _, printer, _) =>
        {
            var folder = parsed.GetRequiredValue(data);
            if (!Directory.Exists($"{folder}/member/learner") && !Directory.Exists($"{folder}/learner"))
            {
                throw CommandFailure.Rejected($"'{folder}' is not a data folder of paxos-node. For etcd's files use etcd's own etcdutl.");
            }

            printer.WriteLine($"{folder} needs no defragmentation.");
            return Task.CompletedTask;
        });
    }
}
