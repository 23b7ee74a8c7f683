using System.Runtime.CompilerServices;
using Grpc.Core;
using Paxos.Administration.Connections;
using Paxos.Cli.Commands;
using Paxos.Node.Protos.Etcd;

namespace Paxos.Cli.Archives;

/// <summary>Reads the keys of one revision a page at a time.</summary>
internal sealed class RangePages(CommandContext context, KeySelection keys)
{
    private const int PageKeysMax = 2_048;
    private const int PageBytes = 4 << 20;

    /// <summary>Whether the revision can still be read, that is, has not been compacted.</summary>
    public Task<bool> HasAsync(long revision, CancellationToken cancellationToken) => context.QueryAsync(
        async (channel, options) =>
        {
            try
            {
                await channel.Etcd.Keys.RangeAsync(new() { Key = keys.Key, Revision = revision, CountOnly = true }, options);
                return true;
            }
            catch (RpcException exception) when (exception.StatusCode == StatusCode.OutOfRange)
            {
                return false;
            }
        },
        cancellationToken);

    public async IAsyncEnumerable<KeyValue> ReadAsync(long revision, [EnumeratorCancellation] CancellationToken cancellationToken)
    {
        var request = new RangeRequest { Key = keys.Key, RangeEnd = keys.End, Revision = revision, Limit = 16 };
        while (true)
        {
            var page = await context.CallAsync(Effect.None, (channel, it) => channel.Etcd.Keys.RangeAsync(request, it), cancellationToken);
            foreach (var pair in page.Kvs)
            {
                yield return pair;
            }

            if (!page.More)
            {
                yield break;
            }

            request.Key = StoreKey.After(page.Kvs[^1].Key);

            // Aim at PageBytes per page, based on the size of the last page, but grow at most fourfold.
            request.Limit = Math.Clamp(request.Limit * PageBytes / page.CalculateSize(), 1, Math.Min(PageKeysMax, 4 * request.Limit));
        }
    }
}
