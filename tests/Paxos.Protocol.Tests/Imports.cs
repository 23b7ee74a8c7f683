using Paxos.Primitives.Encoding;
using Paxos.Serving.Sessions;
using Paxos.Store;
using Paxos.Store.Engine;

namespace Paxos.Protocol.Tests;

/// <summary>Imports a whole export at once; a learner does it item by item, as a snapshot arrives.</summary>
internal static class Imports
{
    /// <summary>
    /// Builds the store from an export. The entries come from a disk or another node; they are checked and copied.
    /// </summary>
    /// <param name="metadata">From <see cref="StoreView.Metadata"/>.</param>
    /// <param name="leases">From <see cref="StoreView.Leases"/>.</param>
    /// <param name="entries">From <see cref="StoreView.ExportAll"/> or <see cref="StoreView.Export"/>, in its order.</param>
    /// <exception cref="EncodingException">No store could have been exported like this.</exception>
    public static KeyValueStore ToStore(StoreMetadata metadata, IEnumerable<Lease> leases, IEnumerable<KeyValue> entries)
    {
        var importer = new StoreImporter(metadata);
        foreach (var lease in leases)
        {
            importer.Add(lease);
        }

        foreach (var entry in entries)
        {
            importer.Add(entry);
        }

        return importer.Finish();
    }

    /// <summary>
    /// Builds the table from an export. The entries come from a disk or another node and are checked.
    /// </summary>
    /// <exception cref="EncodingException">No table could have been exported like this.</exception>
    public static SessionTable ToSessions(IEnumerable<SessionSnapshot> entries)
    {
        var imported = new SessionTable();
        foreach (var entry in entries)
        {
            imported.Import(entry);
        }

        return imported;
    }
}
