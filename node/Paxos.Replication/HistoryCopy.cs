using Paxos.Store;

namespace Paxos.Replication;

/// <summary>Copies the source's name and its history of promotions, which a promotion of this cluster continues.</summary>
internal sealed class HistoryCopy(FeederContext context) : FeederWorker(context, FeederTask.History)
{
    /// <summary>The next command; null if nothing is to be copied now.</summary>
    public static ReplicaOperation? FindCommand(FeederContext context, Tenure tenure)
    {
        var state = context.State;
        if (!tenure.MayFollow || tenure.Probe is not { Kind: SourceKind.Paxos } source || source.ClusterId != state.SourceId)
        {
            return null;
        }

        if (PairRules.NamesPartner(context.Self) && PairRules.IsOutdated(state.Partner, source))
        {
            return new SetPartner(state.Sequence, new(source.Name, source.ClusterId));
        }

        // A history describes the data, so a promotion is copied when its revision is reached, and never unlearned.
        return source.Replica.History is { Last: { } theirs } history && history != state.History
            && (theirs.Kind == PromotionKind.Start || context.Revision >= theirs.FirstRevision - 1)
            && state.History.Last?.Outranks(theirs) != true
                ? new CopyHistory(history) { Epoch = tenure.Epoch }
                : null;
    }

    private protected override IEnumerable<FeederCall> Work()
    {
        if (FindCommand(Context, Tenure) is { } command)
        {
            yield return new StoreCall(command);
            yield break;
        }

        ClearProblem();
        yield return Wait(IdleMilliseconds, () => FindCommand(Context, Tenure) is not null);
    }
}
