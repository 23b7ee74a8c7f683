using Paxos.Linearizability;
using Paxos.Serving.Messages;
using Paxos.Store;
using Paxos.Testing.Store;
using static Paxos.Testing.Store.ModelStore;

namespace Paxos.Simulator.History;

/// <summary>
/// Holds the history against <see cref="ModelAccess"/>. A write is refused exactly if its caller may not make it at its place in the log
/// (rule U2). A read is answered or refused as one of the states says that it can have been read from (rule U1).
/// </summary>
internal sealed class RightsChecker(Counters counters)
{
    private const string Name = "rights";

    private readonly ModelStore store = new();
    private readonly List<State> states = [new(new ModelAccess(), FirstRevision, 0, null)];
    private readonly HashSet<HistoryEntry> settled = [];

    /// <summary>Users and roles at the end of the log.</summary>
    public ModelAccess Access => states[^1].Access;

    /// <summary>Checks a run, and takes refused requests and those about users out of <paramref name="replay"/>.</summary>
    /// <returns>The other requests, which must make a history as of a store without users.</returns>
    /// <exception cref="ViolationException">Somebody was allowed too much, or too little.</exception>
    public IReadOnlyList<HistoryEntry> Check(IReadOnlyList<HistoryEntry> entries, LogReplay replay)
    {
        var quotas = new ModelQuotas(store);
        var writes = entries.Where(entry => entry.Kind == RequestKind.Write).ToDictionary(entry => Text(entry.Bytes));
        var open = writes.Values.Where(entry => !entry.IsDenied).ToHashSet();
        foreach (var execution in replay.Executions)
        {
            if (!writes.TryGetValue(Text(execution.Bytes), out var entry) || !open.Remove(entry))
            {
                throw new ViolationException(Rule.ExactlyOnce, $"{execution.Key} is executed, and no open request is like it");
            }

            Pass(execution.Time);
            CheckWrite(quotas, entry, execution.Time);
        }

        if (entries.FirstOrDefault(entry => entry.IsDone && open.Contains(entry)) is { } lost)
        {
            throw new ViolationException(Rule.ExactlyOnce, $"{lost} is not in the decided log");
        }

        Pass(replay.ClusterTime);
        foreach (var entry in entries.Where(entry => entry.IsDone && entry.Kind != RequestKind.Write))
        {
            CheckRead(entry);
        }

        replay.Remove(execution => settled.Contains(writes[Text(execution.Bytes)]));
        return [.. entries.Where(entry => !settled.Contains(entry) && entry.Operation is not AccessOperation)];
    }

    private static StoreError? RefusalOf(HistoryEntry entry) =>
        entry.Result is FailedResult { Error: StoreError.NoCaller or StoreError.InvalidToken or StoreError.PermissionDenied } refusal
            ? refusal.Error
            : null;

    private static bool IsOf(State state, HistoryEntry entry) => entry.Result switch
    {
        RangeResult it => it.Revision == state.Revision,
        TransactionResult it => it.Revision == state.Revision,
        ChangesResult it =>
            it.Revision == state.Revision && it.AccessVersion == (state.Access.EnabledAt == 0 ? 0 : (2 * state.Access.Revision) + 1),
        AccessResult it => it.Revision == state.Revision
            && (it.State.Revision, it.State.KeyRevision) == (state.Access.Revision, state.Access.EnabledAt)
            && Text(it.State.TokenKey) == (entry.Operation is SecretsOperation ? state.Access.TokenKey : string.Empty)
            && it.Users.Select(user => (user.Name, Text(user.PasswordHash), user.Stamp))
                .SequenceEqual(state.Access.Users.Where(user => user.Name == (entry.Operation as SecretsOperation)?.Name)),
        _ => true,
    };

    private static string Describe(HistoryEntry entry) => $"{entry} by {entry.Caller?.ToString() ?? "nobody"} is answered {entry.Result}";

    // Batches without commands lie in between, so each state counts with the earliest time that it can have had, and the last with both.
    private void Pass(long time)
    {
        foreach (var _ in store.Pass(time))
        {
            states.Add(states[^1] with { Revision = store.Revision, Maker = null });
        }

        states.Add(states[^1] with { Time = time, Maker = null });
    }

    private void CheckWrite(ModelQuotas quotas, HistoryEntry entry, long time)
    {
        var change = entry.Operation as AccessOperation;
        var expected = Access.FindRefusal(entry.Caller, entry.Operation, time, store.NamesOf)
            ?? (change is null ? null : Access.FindFailure(change));
        if (expected is null && change is null)
        {
            // Whether the response agrees with the quotas is for their own checker to say.
            quotas.TryExecute(entry.Operation);
        }
        else
        {
            settled.Add(entry);
        }

        states.Add(new State(expected is null && change is not null ? Access.After(change) : Access, store.Revision, time, entry));
        var reported = change is null ? RefusalOf(entry) : (entry.Result as FailedResult)?.Error;
        if (entry.IsDone && (reported != expected || (change is not null && !IsOf(states[^1], entry))))
        {
            throw new ViolationException(
                Name, $"{Describe(entry)}; at auth revision {Access.Revision} it is {expected?.ToString() ?? "allowed"}");
        }

        Count(entry, Access);
    }

    private void CheckRead(HistoryEntry entry)
    {
        var isFresh = entry is { Kind: RequestKind.LinearizableRead }
            or { Kind: RequestKind.SerializableRead, Caller.Kind: CallerKind.Token or CallerKind.Name };
        var first = isFresh ? states.FindLastIndex(state => state.Maker?.RepliedAt < entry.InvokedAt) : 0;
        var refusal = RefusalOf(entry);

        // A serializable read needs the current rights, but may have older keys.
        while (entry.Kind == RequestKind.SerializableRead && first > 0 && ReferenceEquals(states[first - 1].Access, states[first].Access))
        {
            first--;
        }

        // No read of the applications is about leases.
        var source = states.Skip(first).TakeWhile(state => state.Maker is null || state.Maker.InvokedAt < entry.RepliedAt)
            .Where(state => IsOf(state, entry))
            .FirstOrDefault(state => state.Access.FindRefusal(entry.Caller, entry.Operation, state.Time, _ => []) == refusal)
            ?? throw new ViolationException(Name, $"{Describe(entry)}, as in no state that it may be read from");
        if (refusal is not null)
        {
            settled.Add(entry);
        }

        Count(entry, source.Access);
    }

    private void Count(HistoryEntry entry, ModelAccess access)
    {
        var refusal = RefusalOf(entry);
        var isChecked = access.EnabledAt > 0 && entry is { IsDone: true, Caller.Name: not ("" or AccessTable.Root) };
        counters.AccessChanges += entry is { Kind: RequestKind.Write, Result: AccessResult } ? 1 : 0;
        counters.UsersAllowed += isChecked && refusal is null ? 1 : 0;
        counters.UsersDenied += isChecked && refusal == StoreError.PermissionDenied ? 1 : 0;
        counters.TokensRefused += refusal == StoreError.InvalidToken ? 1 : 0;
        counters.WatchesRefused += entry.Kind == RequestKind.Watch && refusal is not null ? 1 : 0;
    }

    // The maker is the write that led to it; null where time has passed.
    private sealed record State(ModelAccess Access, long Revision, long Time, HistoryEntry? Maker);
}
