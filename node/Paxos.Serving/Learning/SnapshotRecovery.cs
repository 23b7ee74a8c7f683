using Paxos.Consensus.Messages;
using Paxos.Primitives.Encoding;
using Paxos.Serving.Learning.Values;
using Paxos.Serving.Messages;
using Paxos.Serving.Snapshots;
using Paxos.Store.Values;

namespace Paxos.Serving.Learning;

/// <summary>Loads a snapshot from the learner's own disk at startup.</summary>
internal sealed class SnapshotRecovery(ServingNode node, AppliedState state, ValueStorage values)
{
    private SnapshotDecoder? decoder;
    private int nextAddressIndex;

    /// <summary>Where the large values of the current or last loaded snapshot are in the value files.</summary>
    public SnapshotAddresses? Addresses { get; set; }

    /// <summary>Handles a recovered manifest, chunk or read error. Returns the state after the last chunk of an intact snapshot.</summary>
    public RestoredState? Add(DurableRecord record)
    {
        try
        {
            switch (record)
            {
                case SnapshotRecord { Manifest: var manifest } snapshot:
                    Addresses = snapshot.Addresses;
                    nextAddressIndex = 0;
                    if (Addresses is not null)
                    {
                        // Keep the value files that this snapshot references from being deleted.
                        values.Retention.Recover(Addresses);
                    }

                    decoder = node.Configuration is { } configuration && manifest.Slot > state.AppliedTo
                        ? new SnapshotDecoder(manifest, configuration.ClusterId, node.Options.SessionTimeToLiveMilliseconds)
                        {
                            Locate = Locate,
                        }
                        : null;
                    return null;
                case UnusableSnapshotRecord unusable:
                    Reject(unusable.Reason);
                    return null;
                case SnapshotChunkRecord chunk:
                    decoder?.Add(chunk.Chunk);
                    break;
            }

            var restored = decoder is { IsComplete: true } ? decoder.Finish() : null;
            decoder = restored is null ? decoder : null;
            return restored;
        }
        catch (EncodingException failure)
        {
            Reject(failure.Message);
            return null;
        }
    }

    // The decoder calls this for each large value, in the order of Addresses. A value is missing if no value file covers its location.
    private (long Address, bool IsMissing) Locate(ValueName name, ValuePlace fileLocation)
    {
        var address = Addresses?.Addresses.ElementAtOrDefault(nextAddressIndex++) ?? 0;
        return (address, !values.Log.Covers(fileLocation with { Address = address }));
    }

    private void Reject(string reason)
    {
        decoder = null;
        node.Report(new SnapshotRefused("its own disk", reason));
    }
}
