using Paxos.Store;

namespace Paxos.Replication;

/// <summary>
/// On every client node of a primary: begins the mode AwaitingPartner, by rules 3 and 4 of <see cref="PairRules"/>, and ends it where the
/// settings allow that. It calls no other cluster, so a silent one delays nothing.
/// </summary>
internal sealed class PartnerWait(FeederContext context) : FeederRoutine(context)
{
    // The partner may end the wait through another node.
    private const long HoldingPollMilliseconds = 50;
    private const long PollMilliseconds = 500;

    private protected override IEnumerable<FeederCall> Run()
    {
        if (FindChange() is { } waits)
        {
            yield return new StoreCall(new SetPartnerWait(State.Sequence, waits));
            Context.HasAskedPartner = true;
        }
        else if (State.AwaitsPartner)
        {
            yield return new Pause(Context.HoldsRequests ? HoldingPollMilliseconds : PollMilliseconds, () => !State.AwaitsPartner);
            yield return new StoreCall(new ReadReplicaState());
        }
        else
        {
            yield return new Pause(IdleMilliseconds, () => State.AwaitsPartner || FindChange() is not null);
        }
    }

    private protected override IEnumerable<FeederCall> Recover(FeederCall failed, ReplicaProblem problem) =>
        [new Pause(PollMilliseconds, () => false)];

    // A start is logged also during a wait, which voids what the partner has said before it.
    private bool? FindChange() => Context.Known switch
    {
        null or { IsBlank: true } or { State.IsReplica: true } or { State.IsRetired: true } => null,
        _ when Context.IsPaired && !Context.HasAskedPartner => true,
        { State.AwaitsPartner: false } own => Context.HasSetting && PairRules.MustYield(own, Context.Reached) ? true : null,
        _ => (Context.IsPaired ? IsTimeUp() : !Context.HasSetting) ? false : null,
    };

    private bool IsTimeUp() => Context.Now.Since(Context.WaitSeenAt) >= Context.Options.PartnerWaitMilliseconds
        && !Context.Reached.Any(PairRules.IsWriting);
}
