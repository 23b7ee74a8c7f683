using System.Globalization;
using Google.Protobuf;
using Paxos.Backup.Format;
using Paxos.Backup.Reading;
using Paxos.Backup.Storage;
using Paxos.Consensus.Log;
using Paxos.Node.Protos;

namespace Paxos.Backup.Secrets;

/// <summary>
/// A cluster's CA and passwords in an archive. They lie in the folder of its first timeline and hold for all of them. Each change is a new
/// object, because a locked bucket refuses to overwrite. Every call may throw <see cref="BackupException"/>.
/// </summary>
public sealed class CredentialObjects(Archive archive, ulong clusterId)
{
    public const string FolderName = "credentials/";

    private readonly string folder = new HistoryId(clusterId).Folder + FolderName;

    /// <summary>
    /// Reads those of the history that a restore point names, or of its nearest ancestor that has any. They are that cluster's newest also
    /// for an earlier point, because applications have the newest.
    /// </summary>
    /// <param name="clusterId">The restored cluster. Its own history may have superseded the source by now, and is ignored.</param>
    public static ClusterCredentials? ReadSource(Archive source, RestorePoint point, ulong clusterId)
    {
        var catalog = new HistoryCatalog(source, clusterId: null, ReadUnlessOwn);
        return catalog.Match(point).Any(history => history.Bases.Count > 0 && (point.NamesHistory || !history.IsAbandoned))
            ? catalog.ListLineage(catalog.Choose(point)).Select(history => history.Id.ClusterId).Distinct()
                .Select(id => new CredentialObjects(source, id).Read()).FirstOrDefault(found => found is not null)
            : null;

        // The catalog leaves out a history that has nothing.
        History ReadUnlessOwn(ClusterArchive history) =>
            history.ClusterId == clusterId ? new(history, Marker: null, Bases: [], Slot.None, LastWrite: null) : History.Read(history);
    }

    /// <returns>Null if the archive has none.</returns>
    public ClusterCredentials? Read() => ListNumbers() is [.., var newest] ? Read(newest, archive.Keys.Keys) : null;

    /// <returns>False if the archive has no key, and so holds none.</returns>
    public bool Save(ClusterCredentials credentials)
    {
        var outdated = ListNumbers();
        var isEncrypted = archive.Keys.Keys[0] is not null;
        if (isEncrypted && outdated is [.., var newest] && Has(newest, credentials))
        {
            outdated.Remove(newest);
        }
        else if (isEncrypted)
        {
            archive.Write(PathOf(outdated.LastOrDefault() + 1), credentials.ToByteArray());
        }

        try
        {
            outdated.ForEach(number => archive.Delete(PathOf(number)));
        }
        catch (BackupException) when (isEncrypted)
        {
            // A bucket may forbid deletions. Only the newest object is ever read.
        }

        return isEncrypted;
    }

    // Only the first key counts, because the owner removes the others once the backups that need them have expired.
    private bool Has(ulong number, ClusterCredentials credentials)
    {
        try
        {
            return Read(number, archive.Keys.Keys.Take(1)).Equals(credentials);
        }
        catch (BackupException failure) when (failure is DamagedArchiveException || failure.MissingKey is not null)
        {
            return false;
        }
    }

    // An unencrypted object is never accepted: whoever can write to the bucket could give the cluster a CA.
    private ClusterCredentials Read(ulong number, IEnumerable<byte[]?> keys)
    {
        var path = PathOf(number);
        try
        {
            return ClusterCredentials.Parser.ParseFrom(archive.WithKeys(new([.. keys.Where(key => key is not null)])).Read(path));
        }
        catch (Exception failure) when (failure is InvalidProtocolBufferException or BackupException { MissingKey.Id: 0 })
        {
            throw new DamagedArchiveException($"{path} was not written by a learner with the archive's key. Delete it.");
        }
    }

    private List<ulong> ListNumbers() =>
        [.. archive.List(folder).Select(NameFields.Parse).Where(fields => fields.Length == 1).Select(fields => fields[0]).Order()];

    private string PathOf(ulong number) => folder + number.ToString("D20", CultureInfo.InvariantCulture);
}
