using Paxos.Serving.Roles;
using Paxos.Store.Work;

namespace Paxos.Simulator.Checkers;

/// <summary>
/// Checks rule M6: what a learner's store visits in one run of the event loop stays within the budgets of the steps that it began. So a
/// loop that never pauses is found, and so is work outside of any budget.
/// </summary>
internal sealed class WorkChecker(Learner learner, int visitsPerStep)
{
    // Work pauses only between keys. One key may take searches in the index and the change log, and the split of a leaf.
    private const int OvershootMax = 160;

    private (WorkMeter Meter, long Visits, long Steps) start;

    public void Begin()
    {
        var meter = learner.Store.Budget.Meter;
        start = (meter, meter.Visits, meter.Steps);
    }

    /// <exception cref="ViolationException">The learner has visited too much since <see cref="Begin"/>.</exception>
    public void End()
    {
        var visits = start.Meter.Visits - start.Visits;

        // A run may also spend what the run before it has left.
        var steps = start.Meter.Steps - start.Steps + 1;
        if (visits > steps * (visitsPerStep + OvershootMax))
        {
            throw new ViolationException("work", $"M6: {learner.Id} made {visits} visits in {steps} steps of {visitsPerStep}");
        }
    }
}
