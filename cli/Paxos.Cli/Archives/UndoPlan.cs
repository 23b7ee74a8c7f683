using System.Diagnostics;
using System.Text.Json.Nodes;
using Google.Protobuf;
using Paxos.Administration.Reporting;
using Paxos.Cli.Output;

namespace Paxos.Cli.Archives;

/// <summary>What an undo does with a key that differs from the earlier state.</summary>
internal enum UndoAction
{
    Delete,
    Change,
    BringBack,

    /// <summary>It was created since, and stays.</summary>
    KeepNew,

    /// <summary>It has changed again after the revision that is taken back, and stays.</summary>
    KeepChanged,

    /// <summary>Its earlier value was attached to a lease that has expired.</summary>
    SkipExpired,
}

/// <summary>Counts the keys of an undo by what happens to them, and names the first of each kind.</summary>
internal sealed class UndoPlan
{
    // Keys with a lease are a kind of their own, so that a lock is not hidden behind a thousand other keys.
    private const int NamedPerKindMax = 20;
    private const int ShownKeyBytes = 200;

    private readonly SortedDictionary<(UndoAction Action, bool HasNoLease), Kind> kinds = [];

    public long Writes => CountOf(UndoAction.BringBack) + CountOf(UndoAction.Change) + CountOf(UndoAction.Delete);

    private long LeasedWrites =>
        kinds.Where(it => it.Key is { Action: <= UndoAction.BringBack, HasNoLease: false }).Sum(it => it.Value.Count);

    /// <summary>A key as text of a bounded length.</summary>
    public static string Show(ByteString key) =>
        PrintableText.FromBytes(key.Span[..Math.Min(ShownKeyBytes, key.Length)]) + (key.Length > ShownKeyBytes ? "…" : "");

    public long CountOf(UndoAction action) => kinds.Where(it => it.Key.Action == action).Sum(it => it.Value.Count);

    /// <param name="lease">The live lease that the key has or gets; 0 for none.</param>
    public void Add(UndoAction action, ByteString key, long lease)
    {
        var kind = kinds.GetValueOrDefault((action, lease == 0)) ?? (kinds[(action, lease == 0)] = new());
        if (kind.Count++ < NamedPerKindMax)
        {
            kind.Named.Add((Show(key), lease == 0 ? null : $"{lease:x16}"));
        }
    }

    public JsonObject ToJson() => new()
    {
        ["comeBack"] = CountOf(UndoAction.BringBack),
        ["change"] = CountOf(UndoAction.Change),
        ["go"] = CountOf(UndoAction.Delete),
        ["expired"] = CountOf(UndoAction.SkipExpired),
        ["new"] = CountOf(UndoAction.KeepNew),
        ["changedAgain"] = CountOf(UndoAction.KeepChanged),
        ["leased"] = LeasedWrites,
        ["keys"] = new JsonArray([.. kinds.SelectMany(kind => kind.Value.Named.Select(
            it => new JsonObject { ["action"] = Describe(kind.Key.Action), ["key"] = it.Key, ["lease"] = it.Lease }))]),
    };

    public override string ToString()
    {
        using var text = new StringWriter { NewLine = "\n" };
        if (kinds.Count > 0)
        {
            var rows = kinds.SelectMany(it => ListRows(it.Key.Action, it.Key.HasNoLease, it.Value));
            Table.Write(text, ["ACTION", "LIVE LEASE", "KEY"], rows);
            text.WriteLine();
        }

        text.Write($"Keys to bring back: {CountOf(UndoAction.BringBack)}, to change: {CountOf(UndoAction.Change)}, "
            + $"to delete: {CountOf(UndoAction.Delete)}.");
        (long Count, string Subject, string Advice)[] notes =
        [
            (LeasedWrites, "Of these, with a live lease", ". Such a key may be a lock, a leader or a registration that is in use"),
            (CountOf(UndoAction.KeepNew), "Kept because they were created since", "; --delete-new-keys reverts them too"),
            (CountOf(UndoAction.KeepChanged), "Kept because they have changed again", ""),
            (CountOf(UndoAction.SkipExpired), "Skipped because their leases have expired", "; --without-leases brings them back too"),
        ];
        return text + string.Concat(notes.Where(it => it.Count > 0).Select(it => $"\n{it.Subject}: {it.Count}{it.Advice}."));
    }

    private static IEnumerable<IReadOnlyList<string>> ListRows(UndoAction action, bool hasNoLease, Kind kind)
    {
        var rows = kind.Named.Select(it => new[] { Describe(action), it.Lease ?? "", it.Key });
        var others = kind.Count - kind.Named.Count;
        return others > 0 ? rows.Append([Describe(action), hasNoLease ? "" : "yes", $"… and {others} more"]) : rows;
    }

    private static string Describe(UndoAction action) => action switch
    {
        UndoAction.Delete => "delete",
        UndoAction.Change => "change",
        UndoAction.BringBack => "bring back",
        UndoAction.KeepNew => "keep: new",
        UndoAction.KeepChanged => "keep: changed again",
        UndoAction.SkipExpired => "skip: lease expired",
        _ => throw new UnreachableException($"Unknown action {action}."),
    };

    private sealed class Kind
    {
        public long Count { get; set; }

        public List<(string Key, string? Lease)> Named { get; } = [];
    }
}
