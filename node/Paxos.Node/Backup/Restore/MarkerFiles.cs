using Paxos.Disk;

namespace Paxos.Node.Backup.Restore;

/// <summary>Files in the data folder whose existence records a fact across restarts.</summary>
internal static class MarkerFiles
{
    /// <summary>Writes a marker file. Its text only explains it to whoever finds it.</summary>
    /// <exception cref="DataFolderException">It cannot be written.</exception>
    public static void Write(string dataFolder, string name, string explanation)
    {
        try
        {
            File.WriteAllText($"{dataFolder}/{name}", $"{explanation}\n");
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            // On a full disk the file may have been created without its text, which is enough for a marker.
            if (!File.Exists($"{dataFolder}/{name}"))
            {
                throw new DataFolderException(
                    $"{dataFolder}/{name} cannot be written: {failure.Message} Let the node's user write there.", failure);
            }
        }
    }
}
