using Paxos.Primitives;
using Paxos.Serving.FlowControl;
using Paxos.Store.Capacity;

namespace Paxos.Simulator.Flow;

/// <summary>The shell around one client node's <see cref="WriteControl"/>: it sends writes, checks the size and raises the alarm.</summary>
internal sealed class ModelClient(string name, FillingStore store, FlowRun run)
{
    private long ended;
    private long checkedAt;
    private bool isChecking;

    public CapacityReport Own { get; } = new(name, RoleSet.Of(Role.Client));

    public WriteControl Control { get; } = new();

    /// <param name="done">Gets the refusal, <see cref="WriteVerdict.Taken"/>, or null if the caller has stopped waiting for credit.</param>
    public void Write(long bytes, long timeout, Action<WriteVerdict?> done)
    {
        if (Control.Credit.TryTake(bytes))
        {
            Send(bytes, done);
            return;
        }

        run.Counters.CreditWaits++;
        var write = Control.Credit.Wait(bytes, bytes, isTaken =>
        {
            var refusal = isTaken ? null : Control.Verdict;
            FlowRun.Expect(refusal is null or { RefusesAll: true }, "flow-verdict", () => $"{name} refuses a write without a reason.");
            run.Agenda.After(0, isTaken ? () => Send(bytes, done) : () => done(refusal));
        });
        run.Agenda.After(timeout, () =>
        {
            if (Control.Credit.TryWithdraw(write))
            {
                done(null);
            }
        });
    }

    public void Tick()
    {
        if (!isChecking && (Control.Credit.IsCheckDue || run.Agenda.Now - checkedAt >= 1_000))
        {
            Check(store.ReadTime, fails: false);
        }
    }

    public void Check(long milliseconds, bool fails)
    {
        isChecking = true;
        var check = Control.Credit.BeginCheck(ended);
        Call(milliseconds, () => store.Size, size =>
        {
            Control.Credit.EndCheck(check, fails ? null : size);
            checkedAt = run.Agenda.Now;
            isChecking = Control.Credit.NeedsAlarm;
            if (isChecking)
            {
                Call(store.WriteTime, store.RaiseAlarm, _ => Check(store.ReadTime, fails: false));
            }
        });
    }

    private void Send(long bytes, Action<WriteVerdict?> done) => Call(store.WriteTime, () => store.TryApply(bytes), isApplied =>
    {
        run.Note(name, $"a write of {bytes} bytes is {(isApplied ? "applied" : "refused")}");
        ended += bytes;
        done(isApplied ? WriteVerdict.Taken : Control.AlarmVerdict);
    });

    // The store acts at any moment between the request and the response.
    private void Call<T>(long milliseconds, Func<T> act, Action<T> respond)
    {
        var outward = run.Random.Next(0, milliseconds);
        run.Agenda.After(outward, () =>
        {
            var result = act();
            run.Agenda.After(milliseconds - outward, () => respond(result));
        });
    }
}
