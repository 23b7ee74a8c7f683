using System.CommandLine;
using System.Text.Json.Nodes;
using Google.Protobuf;
using Paxos.Administration.Connections;
using Paxos.Administration.Failures;
using Paxos.Cli.CommandLine;
using Paxos.Cli.Output;
using Paxos.Node.Protos;

namespace Paxos.Cli.Commands;

/// <summary>
/// <c>read</c>: prints one key, a prefix or all keys, ordered by mod revision. Unlike <c>get</c>, it uses this store's own API
/// (client.proto) instead of etcd's.
/// </summary>
internal static class ReadCommand
{
    public static Command Create(CommandBinder binder)
    {
        var key = StoreKey.Option("Reads only this key.");
        var prefix = new Option<bool>("--prefix") { Description = "Reads the values of all keys that start with the key." };
        var limit = TypedOptions.Number("--limit", "Prints only the N oldest values; 0 for all.", 0, int.MaxValue, fallback: 0);
        var from = TypedOptions.Number(
            "--from", "Prints only values written at this revision or later.", 0, long.MaxValue, fallback: 0);
        var consistency = TypedOptions.Choice<Consistency>(
            "--consistency", [], "serializable reads from the learner's own state, which may be behind.");
        var command = new Command(
            "read", "Prints one line per value, oldest first: revision, key and value, separated by tabs.")
        {
            key, prefix, limit, from, consistency,
        };
        return binder.Bind(command, async (parsed, context, cancellationToken) =>
        {
            var request = new RangeRequest
            {
                Consistency = parsed.GetValue(consistency),
                MinModRevision = parsed.GetValue(from),
            };
            SetRange(request, parsed.GetValue(key), parsed.GetValue(prefix));
            var reader = new PagedRangeReader(context);
            var (revision, pairs) = await reader.ReadOldestFirstAsync(
                request, (int)parsed.GetValue(limit), cancellationToken);
            Print(context, revision, pairs);
        });
    }

    /// <exception cref="CommandFailure">Usage: the key is invalid, or there is a prefix without a key.</exception>
    private static void SetRange(RangeRequest request, string? key, bool prefix)
    {
        if (key is null)
        {
            request.Key = prefix ? throw CommandFailure.Usage("--prefix needs a --key.") : StoreKey.Smallest;
            request.RangeEnd = StoreKey.NoEnd;
            return;
        }

        request.Key = StoreKey.Encode(key);
        request.RangeEnd = prefix ? StoreKey.EndOfPrefix(request.Key) : ByteString.Empty;
    }

    private static void Print(CommandContext context, long revision, IReadOnlyList<KeyValue> pairs)
    {
        var printer = context.Printer;
        var document = new JsonObject
        {
            ["revision"] = revision,
            ["values"] = new JsonArray([.. pairs.Select(KeyValueOutput.KeyValue)]),
        };
        printer.Print(document, output =>
        {
            foreach (var pair in pairs)
            {
                output.WriteLine(KeyValueOutput.Line(pair, printer.Wide));
            }
        });
    }
}

/// <summary>Reads a whole range page by page, all at one revision.</summary>
internal sealed class PagedRangeReader(CommandContext context)
{
    /// <summary>Returns the pairs ordered by the revision that wrote them.</summary>
    /// <param name="request">The range; its key and revision change from page to page.</param>
    /// <param name="limit">The number of oldest pairs to keep; 0 keeps all of them in memory.</param>
    /// <exception cref="CommandFailure">The request was rejected, or no endpoint responded.</exception>
    public async Task<(long Revision, IReadOnlyList<KeyValue> Pairs)> ReadOldestFirstAsync(
        RangeRequest request, int limit, CancellationToken cancellationToken)
    {
        var pairs = new List<KeyValue>();
        var revision = 0L;
        while (true)
        {
            var page = await context.CallAsync(
                Effect.None, (channel, options) => channel.Store.RangeAsync(request, options), cancellationToken);
            revision = Math.Max(revision, request.Revision == 0 ? page.Revision : 0);
            pairs.AddRange(page.Kvs);
            KeepOldest(pairs, limit);
            if (!page.More || page.Kvs.Count == 0)
            {
                break;
            }

            // Later pages use the first page's revision, so that they leave out newer writes.
            request.Revision = revision;
            request.Key = StoreKey.After(page.Kvs[^1].Key);
        }

        Sort(pairs);
        return (revision, pairs);
    }

    // Pages are ordered by key, so the oldest pairs are known only at the end. Until then at most one page more than the limit is kept.
    private static void KeepOldest(List<KeyValue> pairs, int limit)
    {
        if (limit > 0 && pairs.Count > limit)
        {
            Sort(pairs);
            pairs.RemoveRange(limit, pairs.Count - limit);
        }
    }

    private static void Sort(List<KeyValue> pairs) => pairs.Sort((left, right) => left.ModRevision != right.ModRevision
        ? left.ModRevision.CompareTo(right.ModRevision)
        : left.Key.Span.SequenceCompareTo(right.Key.Span));
}
