using System.Diagnostics;
using Paxos.Linearizability.Etcd;
using Paxos.Store;

namespace Paxos.Linearizability.Text;

// Transactions, leases and watches. The calls time-to-live and changes stand in verdicts only, and are not read.
internal static partial class StoreText
{
    /// <summary>A watch's line: its responses follow the call, each behind a bar and its time.</summary>
    public static string Format(WatchCall watch) =>
        Invariant($"watch {watch.Process} {watch.InvokedAt} {Quote(watch.Asked.Key)}{FormatEnd(watch.Asked.RangeEnd)}")
        + Invariant($" from {watch.Asked.From}{(watch.Asked.ReturnsPrevious ? " previous" : "")}")
        + Each("|", watch.Answers, answer => Invariant($"{answer.At}")
            + (answer.Progress > 0 ? Invariant($" progress {answer.Progress}") : "")
            + (answer.CompactRevision > 0 ? Invariant($" compacted {answer.CompactRevision}") : "")
            + Each(":", answer.Events, Format));

    /// <summary>An event. A deletion has the version 0.</summary>
    public static string Format(Change change) => Format(change.Current) + FormatPrevious(change.Previous);

    /// <summary>Reads a watch's line, behind its first word.</summary>
    /// <exception cref="HistoryFormatException">It is wrong.</exception>
    public static WatchCall ParseWatch(Words words, int number)
    {
        var process = words.Word("a process");
        var at = words.Number("the time of the call", 0);
        var key = Bytes(words, "the key");
        var end = ParseEnd(words);
        words.Expect("from");
        var asked = new ChangesOperation(key, end, words.Number("the revision", 1)) { ReturnsPrevious = words.Take("previous") };
        var answers = Each("|", words, _ => new WatchAnswer(words.Number("the time of the answer", at), [])
        {
            Progress = Option(words, "progress"),
            CompactRevision = Option(words, "compacted"),
            Events = Each(":", words, _ => new Change(ParseKeyValue(words), ParsePrevious(words))),
        });
        words.End();
        return new() { Number = number, Process = process, InvokedAt = at, Outcome = Outcome.Unknown, Asked = asked, Answers = answers };
    }

    private static string Each<T>(string word, IEnumerable<T> items, Func<T, string> format) =>
        string.Concat(items.Select(item => $" {word} {format(item)}"));

    private static List<T> Each<T>(string word, Words words, Func<Words, T> parse)
    {
        var items = new List<T>();
        while (words.Take(word))
        {
            items.Add(parse(words));
        }

        return items;
    }

    private static long Option(Words words, string word) => words.Take(word) ? words.Number($"the number after '{word}'", 1) : 0;

    private static string FormatPrevious(KeyValue? previous) => previous is null ? "" : $" was {Format(previous)}";

    private static KeyValue? ParsePrevious(Words words) => words.Take("was") ? ParseKeyValue(words) : null;

    private static string Format(Comparison comparison) =>
        $"{Quote(comparison.Key)}{FormatEnd(comparison.RangeEnd)} {comparison.Field} {comparison.Relation} "
        + (comparison.Field == KeyField.Value ? Quote(comparison.Value) : Invariant($"{comparison.Number}"));

    private static string FormatFurther(Operation operation) => operation switch
    {
        TransactionOperation transaction => $"txn{Each("if", transaction.Comparisons, Format)}"
            + $"{Each("then", transaction.Then, Format)}{Each("else", transaction.Else, Format)} end",
        GrantLeaseOperation grant => Invariant($"grant {grant.Lease} for {grant.TimeToLiveSeconds}"),
        RenewLeaseOperation renew => Invariant($"renew {renew.Lease}"),
        RevokeLeaseOperation revoke => Invariant($"revoke {revoke.Lease}"),
        TimeToLiveOperation asked => Invariant($"time-to-live {asked.Lease}"),
        ChangesOperation changes => Invariant($"changes {Quote(changes.Key)}{FormatEnd(changes.RangeEnd)} from {changes.From}"),
        _ => throw new UnreachableException($"An operation of an unknown type: {operation.GetType().Name}."),
    };

    private static string FormatFurther(OperationResult result) => result switch
    {
        TransactionResult transaction => Invariant($"{(transaction.Succeeded ? "held" : "missed")} {transaction.Revision}")
            + $"{Each("with", transaction.Results, Format)} end",
        LeaseResult lease => Invariant($"leased {lease.Revision} {lease.Lease} for {lease.TimeToLiveSeconds}"),
        RevokedResult revoked => Invariant($"revoked {revoked.Revision}"),
        TimeToLiveResult reported => Invariant(
            $"lives {reported.Revision} for {reported.RemainingSeconds} of {reported.GrantedSeconds} s with {reported.Keys.Count} keys"),
        ChangesResult changes => Invariant($"changed {changes.Revision} next {changes.Next}{Each(":", changes.Changes, Format)}"),
        _ => throw new UnreachableException($"A result of an unknown type: {result.GetType().Name}."),
    };

    private static Operation ParseFurtherOperation(Words words, string verb) => verb switch
    {
        "txn" => Ended(words, new TransactionOperation(
            Each("if", words, ParseComparison), Each("then", words, ParseOperation), Each("else", words, ParseOperation))),
        "grant" => new GrantLeaseOperation(words.Number("the lease", 1), ParseSeconds(words)),
        "renew" => new RenewLeaseOperation(words.Number("the lease", 1)),
        "revoke" => new RevokeLeaseOperation(words.Number("the lease", 1)),
        _ => throw words.Wrong(
            $"the store is called with append, put, delete, cas, compact, range, txn, grant, renew or revoke. It is '{verb}'"),
    };

    private static OperationResult ParseFurtherResult(Words words, string kind) => kind switch
    {
        "held" or "missed" =>
            Ended(words, new TransactionResult(kind == "held", words.Number("the revision", 1), Each("with", words, ParseResult))),
        "leased" => new LeaseResult(words.Number("the revision", 0), words.Number("the lease", 1), ParseSeconds(words)),
        "revoked" => new RevokedResult(words.Number("the revision", 1)),
        _ => throw words.Wrong(
            "an answer is written, deleted, swapped, differs, compacted, read, held, missed, leased, revoked, failed, refused or ?. "
            + $"It is '{kind}'"),
    };

    private static T Ended<T>(Words words, T parsed)
    {
        words.Expect("end");
        return parsed;
    }

    private static long ParseSeconds(Words words)
    {
        words.Expect("for");
        return words.Number("the seconds", 0);
    }

    private static Comparison ParseComparison(Words words)
    {
        var key = Bytes(words, "the key");
        var end = ParseEnd(words);
        var field = Name<KeyField>(words);
        var relation = Name<Relation>(words);
        return field == KeyField.Value
            ? new Comparison(key, end, field, relation, 0, Bytes(words, "the value"))
            : new Comparison(key, end, field, relation, words.Number("the number", 0), default);
    }

    private static T Name<T>(Words words)
        where T : struct, Enum
    {
        var word = words.Word($"a {typeof(T).Name}");
        return Enum.GetNames<T>().Contains(word)
            ? Enum.Parse<T>(word)
            : throw words.Wrong($"a {typeof(T).Name} is one of {string.Join(", ", Enum.GetNames<T>())}. It is '{word}'");
    }
}
