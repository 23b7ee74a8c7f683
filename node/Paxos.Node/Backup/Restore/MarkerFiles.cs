using Paxos.Node.Disk;
using Paxos.Node.Settings.Etcd;

namespace Paxos.Node.Backup.Restore;

/// <summary>Files in the data folder whose existence records a fact across restarts.</summary>
internal static class MarkerFiles
{
    /// <summary>
    /// Puts a file at the path of etcd's folder. Otherwise an etcd that is started here by mistake serves an empty store.
    /// </summary>
    /// <exception cref="DataFolderException">It cannot be written.</exception>
    public static void BlockEtcd(string data)
    {
        if (!Path.Exists($"{data}/{EtcdFolder.Name}"))
        {
            Write(
                data,
                EtcdFolder.Name,
                "This folder has the data of paxos-node, which etcd cannot read. This file keeps etcd from starting here.");
        }
    }

    /// <summary>Writes a marker file. Its text only explains it to whoever finds it.</summary>
    /// <exception cref="DataFolderException">It cannot be written.</exception>
    public static void Write(string data, string name, string sentence)
    {
        try
        {
            File.WriteAllText($"{data}/{name}", $"{sentence}\n");
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            // On a full disk the file is there, though empty.
            if (!File.Exists($"{data}/{name}"))
            {
                throw new DataFolderException(
                    $"{data}/{name} cannot be written: {failure.Message} Let the node's user write there.", failure);
            }
        }
    }
}
