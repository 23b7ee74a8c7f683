using System.Threading.Channels;
using Paxos.Operator.Runtime.Controllers;

namespace Paxos.Operator.Runtime.Tests;

/// <summary>A controller that reports every call to the test and returns what the test sets.</summary>
internal sealed class ProbeController(ProbeScript script) : IEntityController<Widget>
{
    public Task<ReconciliationResult> ReconcileAsync(Widget entity, CancellationToken cancellationToken) =>
        CallAsync(entity, isDeleted: false, cancellationToken);

    public Task<ReconciliationResult> DeletedAsync(Widget entity, CancellationToken cancellationToken) =>
        CallAsync(entity, isDeleted: true, cancellationToken);

    private async Task<ReconciliationResult> CallAsync(Widget entity, bool isDeleted, CancellationToken cancellationToken)
    {
        var call = new ProbeCall(entity.Metadata.Name, (int?)entity.Spec?["size"] ?? 0, isDeleted, entity);

        // A test that has seen this call may set what the next one does.
        var act = script.Act;
        script.Enter(call);
        try
        {
            await script.Calls.Writer.WriteAsync(call, cancellationToken);
            return await act(call, cancellationToken);
        }
        finally
        {
            script.Leave(call);
        }
    }
}

/// <summary>One call of the controller.</summary>
internal sealed record ProbeCall(string Name, int Size, bool IsDeleted, Widget Entity);

/// <summary>What the controller does, and its calls.</summary>
internal sealed class ProbeScript
{
    private readonly Lock _gate = new();
    private readonly HashSet<string> _running = [];

    public Channel<ProbeCall> Calls { get; } = Channel.CreateUnbounded<ProbeCall>();

    public Func<ProbeCall, CancellationToken, Task<ReconciliationResult>> Act { get; set; } =
        (call, _) => Task.FromResult(ReconciliationResult.Success());

    /// <summary>Calls for a name that began before another one for it had ended.</summary>
    public int Overlaps { get; private set; }

    /// <summary>The most calls at a time.</summary>
    public int MostAtOnce { get; private set; }

    public void Enter(ProbeCall call)
    {
        lock (_gate)
        {
            Overlaps += _running.Add(call.Name) ? 0 : 1;
            MostAtOnce = Math.Max(MostAtOnce, _running.Count);
        }
    }

    public void Leave(ProbeCall call)
    {
        lock (_gate)
        {
            _running.Remove(call.Name);
        }
    }

    /// <summary>The next call.</summary>
    public Task<ProbeCall> NextAsync() => Calls.Reader.ReadAsync().AsTask().WaitAsync(TimeLimits.Kubernetes);

    /// <summary>The next call that fits.</summary>
    public async Task<ProbeCall> NextAsync(Func<ProbeCall, bool> fits)
    {
        while (true)
        {
            var call = await NextAsync();
            if (fits(call))
            {
                return call;
            }
        }
    }
}
