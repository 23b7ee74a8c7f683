using Paxos.Store;

namespace Paxos.Replication;

/// <summary>Makes a standby known to its primary, and copies the source's history of promotions.</summary>
internal sealed class HistoryCopy(FeederContext context) : FeederWorker(context, FeederTask.History)
{
    // A source that runs 0.8 at the initial cluster version ignores the introduction while a member is absent.
    private const long IntroductionPauseMilliseconds = 2_000;

    private protected override IEnumerable<FeederCall> Work()
    {
        if (FindNewHistory() is { } history)
        {
            yield return new StoreCall(new CopyHistory(history) { Epoch = Tenure.Epoch });
        }
        else if (FindIntroduction() is { } introduction)
        {
            yield return new CommandSource(introduction);
            ClearProblem();
            yield return Wait(IntroductionPauseMilliseconds, () => FindNewHistory() is not null);
        }
        else
        {
            ClearProblem();
            yield return Wait(IdleMilliseconds, () => FindNewHistory() is not null || FindIntroduction() is not null);
        }
    }

    private RecordStandby? FindIntroduction() => Tenure.IsInContact
        ? PartnerRules.FindIntroduction(State, Context.ClusterId, Tenure.Probe!, Context.Date)
        : null;

    // A history describes the data, so a promotion is copied when its revision is reached, and never unlearned.
    private PromotionHistory? FindNewHistory() =>
        Tenure.MayFollow && State.SourceId == Tenure.Probe!.ClusterId
        && Tenure.Probe.Replica.History is { Last: { } theirs } history && history != State.History
        && (theirs.Kind == PromotionKind.Start || Context.Revision >= theirs.FirstRevision - 1)
        && State.History.Last?.Outranks(theirs) != true
            ? history
            : null;
}
