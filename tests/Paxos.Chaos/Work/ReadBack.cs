using Paxos.Linearizability.ByRevision;
using Paxos.Linearizability.Models;
using Paxos.Processes;
using Paxos.Processes.Load;
using Paxos.Protocol.Store;

namespace Paxos.Chaos.Work;

/// <summary>
/// Reads the store after a run: all keys, and the changes of each revision that belongs to no acknowledged write, so that the checker knows
/// which of the pending writes took effect.
/// </summary>
/// <param name="recorder">The history; the reads become part of it.</param>
/// <param name="client">The connection to read by.</param>
internal sealed class ReadBack(CallRecorder recorder, StoreClient client)
{
    private const string Auditor = "auditor";

    // A repaired cluster responds to the first read. More are for a machine that was paused.
    private const int AttemptsMax = 5;

    /// <summary>Reads it.</summary>
    /// <exception cref="InvalidOperationException">A read gets no response.</exception>
    public async Task RunAsync()
    {
        var claimed = recorder.Calls.Select(ReportedRevisions.Place).OfType<Placed>()
            .Where(place => place.IsMaker).Select(place => place.Revision).ToHashSet();
        var last = await ReadAsync(Applications.AllKeys);
        RangeOperation? next = StoreCalls.AllValues;
        while (next is not null)
        {
            next = StoreCalls.After(next, await ReadAsync(next));
        }

        for (var revision = ModelStore.FirstRevision + 1; revision <= last.Revision; revision++)
        {
            if (!claimed.Contains(revision))
            {
                await ReadChangeAsync(revision);
            }
        }
    }

    private async Task ReadChangeAsync(long revision)
    {
        var appended = System.Text.Encoding.Latin1.GetBytes(ModelStore.AppendedKey(revision));
        var changed = await ReadAsync(new RangeOperation(appended, default, 0, revision, 0));
        if (changed.KeyValues.Count == 0)
        {
            changed = await ReadAsync(Applications.AllKeys with { Revision = revision });
        }

        if (changed.KeyValues.All(pair => pair.ModRevision != revision))
        {
            await ReadAsync(new RangeOperation("large"u8.ToArray(), default, 0, revision, revision));
        }
    }

    private async Task<RangeResult> ReadAsync(RangeOperation range)
    {
        for (var attempt = 1; attempt <= AttemptsMax; attempt++)
        {
            if ((await recorder.CallAsync(Auditor, client, range)).Result is RangeResult result)
            {
                return result;
            }
        }

        throw new InvalidOperationException($"{AttemptsMax} reads after everything was healed were not answered.");
    }
}
